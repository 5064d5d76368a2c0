import { START_EVENT } from "../envelope/event-names.ts";
import type { JsonObject } from "../kernel/json.ts";
import { compensationStates } from "./compensation-chart.ts";
import { choice, choiceState } from "./conditions.ts";
import { pendingMarksOf } from "./pending-options.ts";
import { followsPivot } from "./pivot.ts";
import { requestState } from "./request-chart.ts";
import type { SagaDeclaration } from "./saga-declaration.ts";
import { attemptField } from "./saga-names.ts";
import { compensationsOf, type SagaStage } from "./saga-stage.ts";
import { retryingState, retryPrefix, type SagaStep, type Targets } from "./saga-step.ts";
import { sleepState } from "./sleep-stage.ts";
import { announce } from "./step-events.ts";
import { type StepFacts, stepMeta } from "./step-facts.ts";
import { waitState } from "./wait-stage.ts";

/** Build a saga's chart as plain JSON. Returns a new object on each call. */
export function buildSagaChart(saga: SagaDeclaration): JsonObject {
  const compensable = compensationsOf(saga.stages).reverse();
  const awaited = saga.stages.flatMap((stage) =>
    stage.kind === "wait" ? [stage.events, stage.rejectEvent ?? []].flat() : [],
  );
  const { startEvent = START_EVENT, inputSchema } = saga;
  const meta = {
    ...(awaited.length > 0 && { defer: [...new Set(awaited)] }),
    ...(inputSchema && { schemas: { [startEvent]: structuredClone(inputSchema) } }),
  };
  return {
    id: saga.name,
    ...(saga.version === undefined ? {} : { version: saga.version }),
    initial: saga.startEvent === undefined ? "steps" : "idle",
    context: initialContext(saga),
    ...(Object.keys(meta).length === 0 ? {} : { meta }),
    states: {
      ...idleState(saga),
      steps: { initial: entryOf(saga, saga.stages[0]?.name ?? ""), states: stepStates(saga) },
      ...(compensable.length === 0
        ? {}
        : {
            compensating: {
              initial: compensable[0]?.name ?? "",
              states: compensationStates(saga, compensable),
            },
          }),
      completed: { type: "final", tags: ["publish"] },
      failed: {
        type: "final",
        tags: ["publish"],
        ...(saga.onFailure.length === 0 ? {} : { entry: [...saga.onFailure] }),
      },
      compensationFailed: { type: "final", tags: ["dead-letter", "publish"] },
    },
  };
}

function stepsOf(stages: readonly SagaStage[]): SagaStep[] {
  return stages.flatMap(({ steps }) => steps);
}

function initialContext({ stages }: SagaDeclaration): JsonObject {
  const counters = stepsOf(stages.filter((stage) => !followsPivot(stages, stage)))
    .filter(({ retry, pivot, pauseOn }) => retry !== undefined && !pivot && !pauseOn)
    .map((step) => [attemptField(step), 0]);
  return {
    results: {},
    compensated: [],
    error: null,
    input: null,
    ...Object.fromEntries(counters),
  };
}

function idleState({ startEvent }: SagaDeclaration): JsonObject {
  if (startEvent === undefined) return {};
  return { idle: { on: { [startEvent]: { target: "steps", actions: ["sagaStart"] } } } };
}

/** A step's state names and transition targets. */
interface StepPlace extends Targets {
  readonly state: string;
  readonly retryState: string;
  /** The target prefix of the parent of `state` and `retryState`, ending in a dot. */
  readonly within: string;
  /** The action that records a failure. */
  readonly failAction: "sagaFail" | "sagaFailBranch";
}

function stepStates(saga: SagaDeclaration): JsonObject {
  const states = saga.stages.map((stage, at) => {
    const { name } = stage;
    const own = stageStates(saga, stage, at);
    if (!saga.conditions.has(name)) return own;
    const decide = choice(saga, name, `#${saga.name}.steps.${name}`, nextTarget(saga, at));
    return { [choiceState(name)]: decide, ...own };
  });
  return Object.assign({}, ...states);
}

/** A stage's first state. */
function entryOf({ conditions }: SagaDeclaration, stage: string): string {
  return conditions.has(stage) ? choiceState(stage) : stage;
}

function nextTarget(saga: SagaDeclaration, at: number): string {
  const next = saga.stages[at + 1];
  return `#${saga.name}.${next === undefined ? "completed" : `steps.${entryOf(saga, next.name)}`}`;
}

function stageStates(saga: SagaDeclaration, stage: SagaStage, at: number): JsonObject {
  const within = `#${saga.name}.steps.`;
  const succeeded = nextTarget(saga, at);
  const undoesItself =
    stage.kind === "parallel" || compensationsOf([stage])[0]?.compensateOnFailure;
  const failed = followsPivot(saga.stages, stage)
    ? undefined
    : giveUpTarget(saga, undoesItself ? at + 1 : at);
  if (stage.kind === "wait") return { [stage.name]: waitState(saga, stage, { succeeded, failed }) };
  if (stage.kind === "sleep")
    return { [stage.name]: sleepState(saga, stage, { succeeded, failed }) };
  if (stage.kind === "request")
    return { [stage.name]: requestState(saga, stage, { succeeded, failed }) };
  if (stage.kind === "parallel")
    return { [stage.name]: parallelState(saga, stage, { succeeded, failed }) };
  const [step] = stage.steps;
  const names = { state: step.name, retryState: retryingState(step), within };
  return callStates(saga, step, { ...names, succeeded, failed, failAction: "sagaFail" });
}

/**
 * Build the state of a parallel stage. A failed step does not abort its siblings, because an aborted call might still
 * take effect and then could not be compensated.
 */
function parallelState(
  saga: SagaDeclaration,
  { name, steps }: SagaStage,
  { succeeded, failed }: Targets,
): JsonObject {
  const regions = steps.map((step) => {
    const within = `#${saga.name}.steps.${name}.${step.name}.`;
    const calling = callStates(saga, step, {
      state: "running",
      retryState: "retrying",
      within,
      failAction: "sagaFailBranch",
      succeeded: `${within}succeeded`,
      failed: failed && `${within}failed`,
    });
    const states = {
      ...calling,
      succeeded: { type: "final" },
      ...(failed && { failed: { type: "final" } }),
    };
    if (!saga.conditions.has(step.name)) return [step.name, { initial: "running", states }];
    const deciding = choice(saga, step.name, `${within}running`, `${within}skipped`);
    const all = { deciding, ...states, skipped: { type: "final" } };
    return [step.name, { initial: "deciding", states: all }];
  });
  const params = { steps: steps.map((step) => step.name) };
  const group = { type: "parallel", states: Object.fromEntries(regions) };
  if (failed === undefined)
    return { ...group, meta: { sagaGroup: params }, onDone: { target: succeeded } };
  return {
    ...group,
    onDone: [
      {
        guard: { type: "sagaAnyFailed", params },
        target: failed,
        actions: [{ type: "sagaFailJoin", params }],
      },
      { target: succeeded },
    ],
  };
}

type FailingPlace = StepPlace & { readonly failed: string };

/**
 * A step that can pause has no timeout or backoff in the chart. The engine applies both to its one call, so that the
 * call is still there to be replayed, with the evidence of all its attempts.
 */
function callStates(saga: SagaDeclaration, step: SagaStep, place: StepPlace): JsonObject {
  const { failed } = place;
  if (failed === undefined || step.pivot || step.pauseOn) {
    const { retry, timeoutMs, ...once } = step;
    const facts = { canPause: true, timeoutMs, isRetried: retry && true } as const;
    return { [place.state]: { ...metaOf(step, facts), ...stepState(saga, once, place) } };
  }
  return {
    [place.state]: { ...metaOf(step), ...stepState(saga, step, place) },
    ...(step.retry && { [place.retryState]: retryState(step, { ...place, failed }) }),
  };
}

function metaOf({ readOnly, pivot, child, tolerate }: SagaStep, more?: StepFacts): JsonObject {
  const meta = stepMeta(readOnly, { isPivot: pivot, child, tolerate, ...more });
  return Object.keys(meta).length === 0 ? {} : { meta };
}

function stepState(saga: SagaDeclaration, step: SagaStep, place: StepPlace): JsonObject {
  const { failed } = place;
  const failing = failed === undefined ? undefined : { ...place, failed };
  return {
    invoke: {
      id: step.name,
      src: step.invoke,
      onDone: {
        target: place.succeeded,
        actions: [
          { type: "sagaRecord", params: { step: step.name } },
          ...(step.retry === undefined ? [] : [`${retryPrefix(step)}Reset`]),
          ...pendingMarksOf(saga.keys, step.name),
        ],
        ...announce(saga, step.name, "completed"),
      },
      ...(failing && { onError: failure(saga, step, failing, "error") }),
    },
    ...(step.timeoutMs === undefined || failing === undefined
      ? {}
      : { after: { [String(step.timeoutMs)]: failure(saga, step, failing, "timeout") } }),
  };
}

function failure(
  saga: SagaDeclaration,
  step: SagaStep,
  place: FailingPlace,
  reason: string,
): JsonObject {
  const hasRetry = step.retry !== undefined;
  return {
    target: hasRetry ? place.within + place.retryState : place.failed,
    actions: [
      ...(hasRetry ? [`${retryPrefix(step)}Bump`] : []),
      { type: place.failAction, params: { step: step.name, reason } },
    ],
    ...announce(saga, step.name, "failed"),
  };
}

function retryState(step: SagaStep, { state, failed }: FailingPlace): JsonObject {
  const prefix = retryPrefix(step);
  return {
    after: {
      [`${prefix}Delay`]: [{ guard: `${prefix}CanRetry`, target: state }, { target: failed }],
    },
  };
}

/**
 * The transition target after the stage at index `at` fails: the compensation of the last compensable step before it,
 * or `failed` if there is none.
 */
function giveUpTarget(saga: SagaDeclaration, at: number): string {
  const latest = compensationsOf(saga.stages.slice(0, at)).at(-1);
  return `#${saga.name}.${latest === undefined ? "failed" : `compensating.${latest.name}`}`;
}
