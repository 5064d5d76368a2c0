import type { Chart } from "../charts/chart.ts";
import { stepsBetweenRounds } from "./round-standing.ts";
import { findStep, type ModelStep, type SagaModel, sagaModelOf } from "./saga-model.ts";
import type { OptionWith } from "./step-options.ts";

/** The builder method that declares each kind of step. */
const METHODS: Readonly<Record<ModelStep["kind"], string>> = {
  call: "step",
  forEach: "forEach",
  request: "request",
  wait: "waitFor",
  sleep: "sleep",
};

interface Removal {
  isRemoved(before: ModelStep, after: ModelStep): boolean | undefined;
  readonly problem: string;
}

const REMOVALS: Readonly<Record<OptionWith<"isCheckedWhenRemoved">, Removal>> = {
  readOnly: {
    isRemoved: (before, after) => before.isReadOnly && !after.isReadOnly,
    problem: "is no longer 'readOnly', but its instances would not report its unknown outcomes",
  },
  compensateOnFailure: {
    isRemoved: (before, after) =>
      before.compensation?.isOnFailure && after.compensation?.isOnFailure === false,
    problem:
      "no longer has 'compensateOnFailure', but its instances would call its compensation without a result",
  },
  pendingMs: {
    isRemoved: (before, after) => before.canPend && !after.canPend,
    problem: "no longer has 'pendingMs', but its instances may have pending calls",
  },
  compensatePendingMs: {
    isRemoved: (before, after) => before.compensation?.canPend && !after.compensation?.canPend,
    problem: "no longer has 'compensatePendingMs', but its instances may have pending calls",
  },
  continueOn: {
    isRemoved: (before, after) => before.continueOn && after.continueOn !== before.continueOn,
    problem:
      "no longer has the same 'continueOn', but its instances would go on without its result",
  },
  rounds: {
    isRemoved: (before, after) => before.rounds !== undefined && after.rounds === undefined,
    problem: "no longer has 'rounds', but its instances would repeat it",
  },
  pivot: {
    isRemoved: (before, after) => before.isPivot && !after.isPivot,
    problem: "is no longer the pivot, but its instances would not compensate after it",
  },
};

/**
 * Describe the first step that the stored chart would run differently from what the code of `chart` expects. Undefined
 * if there is none, or if either chart is not a saga.
 */
export function findChangedStep(stored: Chart, chart: Chart): string | undefined {
  const model = sagaModelOf(chart);
  const earlier = sagaModelOf(stored);
  for (const before of earlier?.steps ?? []) {
    const after = model && findStep(model, before.name);
    const change = after && changeOf(before, after);
    if (change !== undefined) return `step '${before.name}' ${change}`;
  }
  return earlier && model && changeOfBetween(earlier, model);
}

/** The event decides whether the code of a later round gets `received`. */
function changeOfBetween(stored: SagaModel, model: SagaModel): string | undefined {
  const lacks = (one: SagaModel, { name }: ModelStep): boolean =>
    stepsBetweenRounds(one, name).wait?.events[0] === undefined;
  const changed = stored.steps.find(
    (step) =>
      step.rounds && findStep(model, step.name) && lacks(stored, step) !== lacks(model, step),
  );
  return (
    changed &&
    `step '${changed.name}' has gained or lost 'between.event', which its instances would not follow`
  );
}

function changeOf(before: ModelStep, after: ModelStep): string | undefined {
  if (before.kind !== after.kind) return changeOfKind(before, after);
  const removal = Object.values(REMOVALS).find(({ isRemoved }) => isRemoved(before, after));
  if (removal !== undefined) return removal.problem;
  if (before.isAfterPivot && !after.isAfterPivot)
    return "no longer follows the pivot, but its instances would not compensate if it fails";
  return changeOfResult(before, after) ?? changeOfMessages(before, after);
}

/** Describe the change of the builder method that declares a step, if it has changed. */
export function changeOfKind(before: ModelStep, after: ModelStep): string | undefined {
  if (before.kind === after.kind) return undefined;
  return `has changed from ${METHODS[before.kind]}() to ${METHODS[after.kind]}()`;
}

/** Describe the first message type of a request that has changed, if any. */
export function changeOfMessages(before: ModelStep, after: ModelStep): string | undefined {
  const types = messageTypesOf(after);
  for (const [at, was] of messageTypesOf(before).entries()) {
    const now = types[at];
    if (was !== undefined && now !== undefined && was !== now)
      return `uses '${now}' where its instances use '${was}'`;
  }
  return undefined;
}

/** Describe how a step's stored results differ from those that code written for `after` expects, if they do. */
export function changeOfResult(before: ModelStep, after: ModelStep): string | undefined {
  const [was, now] = [resultShapeOf(before), resultShapeOf(after)];
  if (was !== now) return `returns ${now} where its instances get ${was}`;
  if (before.kind !== "wait" || after.kind !== "wait") return undefined;
  if (before.continuesOnTimeout && !after.continuesOnTimeout)
    return "no longer continues after its timeout, but its instances would";
  const quoted = (events: readonly string[]): string => `'${events.join("' or '")}'`;
  if (before.events.every((event) => after.events.includes(event))) return undefined;
  return `uses ${quoted(after.events)} where its instances use ${quoted(before.events)}`;
}

function resultShapeOf(step: ModelStep): string {
  if (step.kind === "wait") return step.namesEvent ? "{ event, data }" : "the event's data";
  if (step.kind !== "forEach") return "one result";
  return step.tolerate ? "each item's outcome ('tolerate')" : "each item's result";
}

/** The types of a request's messages whose data the saga's code writes or reads. */
function messageTypesOf(step: ModelStep): readonly (string | undefined)[] {
  if (step.kind !== "request") return [];
  return [step.request.command, step.request.success, step.compensation?.request?.command];
}
