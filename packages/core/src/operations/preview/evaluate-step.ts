import { asTreeSnapshot } from "../../instances/actors/tree-snapshot.ts";
import { serviceFailed } from "../../instances/machine-events.ts";
import { stepInstance } from "../../instances/step.ts";
import type { StepResult } from "../../instances/step-result.ts";
import { atEngineTime } from "../../kernel/engine-time.ts";
import { isJsonObject, type JsonObject } from "../../kernel/json.ts";
import { withoutParts } from "../../kernel/omit-masked.ts";
import type { Redactor } from "../../kernel/redaction/redactor.ts";
import { contextOf } from "../../ledger/entries/saga-progress.ts";
import { ItemsFailedError } from "../../planner/errors.ts";
import { isCallFailure } from "../../planner/recorded-cause.ts";
import { itemGroupOf } from "../../planner/saga/item-groups.ts";
import { matchesDeclaredPause } from "../../planner/saga/pause-saga.ts";
import { publicationsOfStep } from "../../planner/saga/saga-events.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { withoutAttemptFields } from "../../sagas/saga-step.ts";
import { type ChangedCalls, changedCallOf } from "./changed-call.ts";
import { DIFFERENCE_KINDS, type Difference, describeDifference } from "./describe-difference.ts";
import type { NotEvaluated } from "./history-report.ts";
import type { RecordedStep } from "./preview-source.ts";
import { errorFrom, readsUnrecorded } from "./recorded-error.ts";
import { type NewVersion, type Repeated, repeatStep } from "./repeat-step.ts";
import {
  type AfterTimers,
  differingDelays,
  itemsOf,
  outlineOf,
  type StepOutline,
} from "./step-outline.ts";

/**
 * The tolerance when comparing a timer's delay with the elapsed time, because the delay starts slightly before or after
 * the commit time that `atMs` records.
 */
const FIRED_TOLERANCE_MS = 1_000;

/** A machine's new version, with the data needed to compare its steps. */
export interface Comparison extends NewVersion {
  readonly redactor: Redactor;
  readonly states: ReadonlySet<string>;
  readonly afters: AfterTimers;
  /** The recorded versions, keyed by the id of the stored version. */
  readonly recorded: ReadonlyMap<number, RecordedVersion>;
  /**
   * Whether the machine's topic stores events under a key other than the subject, in which case a step's events cannot
   * be looked up.
   */
  readonly hasKeyedTopic: boolean;
}

export interface RecordedVersion extends ChangedCalls {
  readonly afters: AfterTimers;
  /** The initial values of the context fields that only the new version declares. */
  readonly addedFields: JsonObject;
}

/**
 * State carried from one evaluated step of an instance to the next: data that the new version produced, and that the
 * recorded snapshots lack.
 */
export interface Carried {
  addedFields: JsonObject;
  /** The timers that the new version set, keyed by timer ref. */
  readonly timers: Map<string, { readonly setAtMs: number; readonly delayMs: number }>;
}

export type Evaluation =
  | { readonly skipped: NotEvaluated }
  | { readonly difference: Difference | undefined; readonly step: StepResult | undefined };

/** Run one recorded step on the new version, from its recorded predecessor, and compare the results. Updates `carried`. */
export function evaluateStep(
  comparison: Comparison,
  recorded: RecordedStep,
  carried: Carried,
): Evaluation {
  const skipped = obstacleOf(comparison, recorded);
  if (skipped !== undefined) return { skipped };
  const early =
    earlyTimerOf(recorded, carried) ??
    changedCallOf(comparison.recorded.get(recorded.chartId), comparison.runtime.saga, recorded);
  if (early !== undefined) return { difference: early, step: undefined };
  const instance = predecessorOf(comparison, recorded, carried);
  const evaluation =
    recorded.effect !== undefined && isCallFailure(recorded.event)
      ? evaluateFailure(comparison, recorded, instance)
      : compare(comparison, recorded, repeatStep(comparison, recorded, instance));
  if ("step" in evaluation && evaluation.step !== undefined)
    carry(carried, recorded, evaluation.step);
  return evaluation;
}

function obstacleOf(
  { runtime, states, recorded }: Comparison,
  step: RecordedStep,
): NotEvaluated | undefined {
  const { causeKind, before } = step;
  if (causeKind === "command") return "operator_action";
  if (!recorded.has(step.chartId)) return "chart_unreadable";
  const cause = causeKind === "event" ? step.envelope : step.effect;
  if ((causeKind !== "timer" && cause === undefined) || step.sent === undefined)
    return "cause_missing";
  const isTree = asTreeSnapshot(step.snapshot) !== undefined;
  if (isTree !== (runtime.compiled.internals.tree !== undefined)) return "other_machine_type";
  return before?.states.some((state) => !states.has(state)) ? "state_removed" : undefined;
}

/**
 * The difference if a recorded timer fired earlier than the new version would allow. A computed delay is not recorded,
 * but for a timer that fired, the elapsed time is an upper bound on the delay.
 */
function earlyTimerOf(step: RecordedStep, { timers }: Carried): Difference | undefined {
  const timer = step.causeKind === "timer" ? timers.get(step.causeId) : undefined;
  if (timer === undefined) return undefined;
  timers.delete(step.causeId);
  const elapsedMs = Math.round(step.atMs - timer.setAtMs);
  if (timer.delayMs <= elapsedMs + FIRED_TOLERANCE_MS) return undefined;
  return {
    kind: "timers",
    title: `would wait longer for the timer '${step.event}'`,
    changes: [{ path: "waitedMs", kind: "changed", before: elapsedMs, after: timer.delayMs }],
  };
}

function predecessorOf(
  { runtime, recorded }: Comparison,
  { before, subject, revision }: RecordedStep,
  carried: Carried,
): InstanceRecord | undefined {
  if (before === undefined) return undefined;
  const added = { ...recorded.get(before.chartId)?.addedFields, ...carried.addedFields };
  const context = contextOf(before.snapshot);
  const missing = fieldsMissingIn(context, added);
  const snapshot =
    Object.keys(missing).length === 0
      ? before.snapshot
      : { ...(before.snapshot as JsonObject), context: { ...context, ...missing } };
  return {
    machineId: runtime.machineId,
    subject,
    chartId: runtime.chartId,
    revision: revision - 1,
    status: "active",
    phase: before.phase,
    states: before.states,
    snapshot,
    correlationId: subject,
  };
}

function carry(carried: Carried, recorded: RecordedStep, step: StepResult): void {
  carried.addedFields = fieldsMissingIn(contextOf(recorded.snapshot), contextOf(step.snapshot));
  for (const ref of step.stoppedTimers) carried.timers.delete(ref);
  for (const { ref, delayMs } of step.timers)
    carried.timers.set(ref, { setAtMs: recorded.atMs, delayMs });
}

/** The fields of `other` that `context` lacks. */
export function fieldsMissingIn(context: JsonObject, other: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(other).filter(([key]) => !Object.hasOwn(context, key)));
}

/**
 * Evaluate a step that handled a failed call. Only the error's name, message and code are recorded, so differences that
 * its other fields could explain are not reported.
 */
function evaluateFailure(
  comparison: Comparison,
  recorded: RecordedStep,
  instance: InstanceRecord | undefined,
): Evaluation {
  const { effect } = recorded;
  const record = effect?.errors.at(-1);
  if (effect === undefined || record === undefined || instance === undefined)
    return { skipped: "cause_missing" };
  const isGroup = itemGroupOf(comparison.runtime, effect.src) !== undefined;
  const thrown = () => (isGroup ? new ItemsFailedError(record.message, record) : errorFrom(record));
  const declared = comparison.runtime.saga?.calls.get(effect.ref);
  // Only a refusal lets a pivot fail, and the fields that showed it may not be recorded.
  const evidence =
    declared?.isPivot && (record.refusal ?? record.refused) ? { outcomeUnknown: false } : {};
  const attempt = (fields: object) => {
    const plan = repeatStep(
      comparison,
      recorded,
      instance,
      Object.assign(thrown(), evidence, fields),
    );
    return { plan, ...compare(comparison, recorded, plan) };
  };
  const isFinal = record.name === "NonRetryableError";
  const first = attempt(isFinal ? { nonRetryable: true } : {});
  if (first.difference === undefined) return first;
  const before = comparison.recorded.get(recorded.chartId)?.saga?.calls.get(effect.ref);
  const isNewPause =
    declared?.canPause && (!before?.canPause || declared.isPivot !== before.isPivot);
  // Assuming a non-retryable error would hide the pause that the new version introduces.
  if (isNewPause && "reason" in first.plan && first.plan.reason === "paused") return first;
  const second = isFinal ? first : attempt({ nonRetryable: true });
  const closest = distanceOf(second.difference) < distanceOf(first.difference) ? second : first;
  if (closest.difference === undefined) return closest;
  const { compiled } = comparison.runtime;
  const isPaused = "reason" in closest.plan && closest.plan.reason === "paused";
  const use = (error: unknown): unknown => {
    if (isPaused) return matchesDeclaredPause(comparison.runtime, effect.ref, error);
    const event = { ...serviceFailed(effect.ref, record), thrown: error };
    return atEngineTime(recorded.timeMs, () => stepInstance(compiled, instance.snapshot, event));
  };
  const seesThrown = isPaused || effect.call.actor !== undefined;
  return seesThrown && readsUnrecorded(record, use) ? { skipped: "error_not_recorded" } : closest;
}

function distanceOf(difference: Difference | undefined): number {
  if (difference === undefined) return 0;
  const significance = DIFFERENCE_KINDS.length - DIFFERENCE_KINDS.indexOf(difference.kind);
  return significance * 100 + difference.changes.length;
}

function compare(
  comparison: Comparison,
  recorded: RecordedStep,
  plan: Repeated,
): Exclude<Evaluation, { readonly skipped: NotEvaluated }> {
  const { redactor } = comparison;
  const { step, commit } = plan.outcome === "processed" ? plan : {};
  if (step === undefined || commit?.history === undefined) {
    return { difference: failureOf(plan, recorded, redactor), step: undefined };
  }
  const { history } = commit;
  const published = comparison.hasKeyedTopic ? undefined : recorded.published;
  // A state's publication carries the context, so comparing its data would only repeat a context difference.
  const isMirror = (at: number): boolean =>
    step.publications[at]?.source === "state" &&
    JSON.stringify(contextOf(recorded.snapshot)) !== JSON.stringify(step.context);
  // The data that the planner adds does not come from the chart, and earlier releases did not record it.
  const planned = publicationsOfStep(comparison.runtime, step);
  const isAdded = (at: number): boolean => planned[at] !== step.publications[at];
  const eventsOf = (events: NonNullable<typeof published>) =>
    events.map(({ type, data = null }, at) =>
      isMirror(at) || isAdded(at)
        ? { type }
        : // Earlier releases recorded masks in place of the omitted parts.
          { type, data: withoutParts(data, step.publications[at]?.omitted ?? []) },
    );
  const afters = comparison.recorded.get(recorded.chartId)?.afters ?? [];
  const was = outlineOf(recorded, afters, recorded.calls, published && eventsOf(published));
  const now = outlineOf(
    history,
    comparison.afters,
    commit.effects,
    published && eventsOf(step.publications),
  );
  const items = atEngineTime(recorded.timeMs, () =>
    itemsOf(comparison.runtime, recorded, commit.effects),
  );
  const delays = differingDelays(recorded, step);
  // A changed retry policy shows in the states, calls and timers. Its counters would only hide those differences.
  const shown = ({ context }: StepOutline) =>
    comparison.runtime.saga && isJsonObject(context) ? withoutAttemptFields(context) : context;
  const difference = describeDifference(
    Object.assign(was, { context: shown(was), delaysMs: delays?.[0], items: items?.[0] }),
    Object.assign(now, { context: shown(now), delaysMs: delays?.[1], items: items?.[1] }),
    [recorded.snapshot, history.snapshot],
    () => inputsOf(recorded),
    redactor,
  );
  return { difference, step };
}

function failureOf(plan: Repeated, recorded: RecordedStep, redactor: Redactor): Difference {
  const failure = (title: string): Difference => ({
    kind: "failure",
    title: redactor.redactText(title),
    changes: [],
  });
  if (plan.outcome === "unreachable") return failure(plan.why);
  if (plan.error === undefined) return failure("would ignore the event");
  const { name, message } = plan.error;
  const why = plan.reason === "max_attempts" ? name : plan.reason;
  return {
    ...failure(`would stop with a dead letter (${why})`),
    error: redactor.redactErrorText(`${name}: ${message}`, inputsOf(recorded)),
  };
}

function inputsOf({ before, effect, envelope }: RecordedStep): unknown {
  return [before, effect, envelope && JSON.parse(envelope.text)];
}
