import type { Chart } from "../charts/chart.ts";
import { indexStates } from "../charts/state-index.ts";
import type { ChartRequest } from "./chart-requests.ts";
import { omittedEventsOf } from "./omitted-events.ts";
import {
  findStep,
  type ModelCompensation,
  type ModelStep,
  namedStepsOf,
  sagaModelOf,
} from "./saga-model.ts";
import { hasOneCall } from "./step-facts.ts";
import type { OptionWith } from "./step-options.ts";

/** A step or compensation in the stored chart, and in the current one. */
interface Versions<Part, Before> {
  readonly stored: Chart;
  readonly before: Before;
  readonly chart: Chart;
  readonly now: Part;
}

/** Names what the stored chart lacks of an option. Returns a falsy value if it lacks nothing. */
type Rule<Part, Before = Part> = (
  versions: Versions<Part, Before>,
) => string | readonly string[] | false | undefined;

type Checked = OptionWith<"isCheckedWhenAdded">;
type OfCompensation = Extract<Checked, `compensate${string}`>;

const COMPENSATION_RULES: Readonly<
  Record<OfCompensation | "retry", Rule<ModelCompensation, ModelCompensation | undefined>>
> = {
  compensate: ({ before }) => before === undefined && "'compensate'",
  compensateOnFailure: ({ before, now }) =>
    now.isOnFailure && !before?.isOnFailure && "'compensateOnFailure'",
  compensatePendingMs: ({ before, now }) =>
    before && now.canPend && !before.canPend && "'compensatePendingMs'",
  retry: ({ stored, before, chart, now }) =>
    now.request &&
    before?.request &&
    isResent(chart, now.request) &&
    !isResent(stored, before.request) &&
    "'retry' in the compensation",
};

const STEP_RULES: Readonly<Record<Exclude<Checked, OfCompensation>, Rule<ModelStep>>> = {
  readOnly: ({ before, now }) => now.isReadOnly && !before.isReadOnly && "'readOnly'",
  when: ({ before, now }) => now.choiceState && !before.choiceState && "'when'",
  retry({ before, now }) {
    // The engine retries a step with one call by the policy of the current code.
    const hasRetry = isRetried(before) || (before.kind === "call" && hasOneCall(before));
    return isRetried(now) && !hasRetry && "'retry'";
  },
  pivot: ({ before, now }) => now.isPivot && !before.isPivot && "'pivot'",
  pendingMs: ({ before, now }) => now.canPend && !before.canPend && "'pendingMs'",
  onTimeout({ before, now }) {
    if (before.kind !== "wait" || now.kind !== "wait") return undefined;
    return now.continuesOnTimeout && !before.continuesOnTimeout && "'onTimeout'";
  },
  event({ before, now }) {
    if (before.kind !== "wait" || now.kind !== "wait" || !now.namesEvent) return undefined;
    return now.events
      .filter((one) => !before.events.includes(one))
      .map((one) => `the event '${one}'`);
  },
  pauseOn({ stored, before, chart, now }) {
    if (before.kind === "wait" && now.kind === "wait") return undefined;
    const isAddedByPivot =
      (now.isPivot && !before.isPivot) || (now.isAfterPivot && !before.isAfterPivot);
    if (isAddedByPivot) return undefined;
    // A call's `pauseOn` applies to its errors at once, but a timer in the stored chart still fails the step.
    if (before.kind !== "request" || now.kind !== "request")
      return now.canPause && before.timer && "'pauseOn' for the timeout";
    const hasChanged =
      before.canPause !== now.canPause ||
      pausesOnRefusal(stored, before.request) !== pausesOnRefusal(chart, now.request);
    return hasChanged && "the change to 'pauseOn'";
  },
  continueOn: ({ before, now }) =>
    now.continueOn && now.continueOn !== before.continueOn && "'continueOn'",
  rounds({ stored, before, chart, now }) {
    if (now.rounds === undefined) return undefined;
    if (before.rounds !== now.rounds) return before.rounds ? "the change to 'rounds'" : "'rounds'";
    return betweenOf(stored, now) !== betweenOf(chart, now) && "the change to 'between'";
  },
  tolerate: ({ before, now }) =>
    JSON.stringify(before.tolerate) !== JSON.stringify(now.tolerate) && "the change to 'tolerate'",
};

/**
 * The options that a saga's current chart has and its stored chart lacks. These options are compiled into the
 * chart, so they do not apply to instances that run on the stored chart. A step that it lacks altogether is not listed.
 */
export function addedOptionsOf(stored: Chart, chart: Chart): readonly string[] {
  const saga = sagaModelOf(stored);
  const { steps = [], compensations = [], publishResults, undoWithinMs } = sagaModelOf(chart) ?? {};
  const storedStep = (name: string) => saga && findStep(saga, name);
  const ofCompensations = compensations.flatMap((now) => {
    const step = storedStep(now.step);
    if (step === undefined) return [];
    return applyRules(COMPENSATION_RULES, now.step, {
      stored,
      before: step.compensation,
      chart,
      now,
    });
  });
  const ofSteps = namedStepsOf({ steps }).flatMap((now) => {
    const before = storedStep(now.name);
    return before ? applyRules(STEP_RULES, now.name, { stored, before, chart, now }) : [];
  });
  const addsEvents =
    saga && omittedEventsOf(stored).length > 0 && omittedEventsOf(chart).length === 0;
  const [was, now] = [saga?.publishResults, publishResults].map((names) =>
    JSON.stringify(names?.toSorted()),
  );
  const ofResults = was
    ? "the change to 'publishResults'"
    : "'publishResults' (their end events still have every result)";
  return [
    ...ofCompensations,
    ...ofSteps,
    ...(addsEvents ? ["'stepEvents'"] : []),
    ...(saga && was !== now ? [ofResults] : []),
    ...(saga && saga.undoWithinMs !== undoWithinMs ? ["the change to 'undoWithinMs'"] : []),
  ];
}

function applyRules<Part, Before>(
  rules: Readonly<Record<string, Rule<Part, Before>>>,
  step: string,
  versions: Versions<Part, Before>,
): readonly string[] {
  return Object.values(rules)
    .flatMap((rule) => rule(versions) || [])
    .map((name) => `${name} of step '${step}'`);
}

function betweenOf(chart: Chart, { name }: ModelStep): string {
  const steps = sagaModelOf(chart)?.steps.filter((one) => one.betweenRoundsOf === name);
  return `${steps?.map((one) => (one.kind === "wait" ? [one.events, one.continuesOnTimeout] : one.name))}`;
}

function isRetried(step: ModelStep): boolean {
  return step.retryState !== undefined || step.isRetried === true;
}

function isResent(chart: Chart, { waiting }: ChartRequest): boolean {
  const { after = {} } = indexStates(chart).byPath.get(waiting)?.state ?? {};
  return Object.values(after).some((transitions) => transitions.length > 1);
}

function pausesOnRefusal(chart: Chart, { waiting, failure = "" }: ChartRequest): boolean {
  return indexStates(chart).byPath.get(waiting)?.state.on?.[failure]?.[0]?.target?.[0] === "paused";
}
