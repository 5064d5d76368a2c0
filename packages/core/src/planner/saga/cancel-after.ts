// A saga's `cancelAfterMs`. The step that starts a run sets a timer and records the duration in that run. The timer cancels
// only a run with that record, so it cannot reach a later instance of the same subject.

import { CANCEL_EVENT } from "../../envelope/event-names.ts";
import { isCancelling, whyTooLate } from "../../instances/cancel-saga.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import {
  NO_OWNING_STATE,
  type PlannedTimer,
  type StepResult,
} from "../../instances/step-result.ts";
import { exactDurationText } from "../../kernel/time-units.ts";
import { CANCEL_AFTER_TIMER } from "../../ports/cancel-after.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { runOf, type SagaRun } from "../../ports/saga-snapshot.ts";
import { SAGA_STATES } from "../../sagas/saga-names.ts";
import { isStepState } from "../../sagas/saga-state.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";

type Position = Pick<InstanceRecord, "snapshot" | "states" | "status">;

/** The timer that cancels a saga. Its event is the cancellation itself, so a worker of any release delivers it. */
export function cancelAfterTimer(delayMs: number): PlannedTimer {
  const names = { ref: CANCEL_AFTER_TIMER, event: CANCEL_EVENT, label: "cancelAfterMs" };
  return { ...names, state: NO_OWNING_STATE, delayMs };
}

/** What a step does to its saga's timer. */
interface TimerChange {
  readonly run: SagaRun | undefined;
  readonly timers: readonly PlannedTimer[];
  readonly stoppedTimers: readonly string[];
}

/**
 * Set the timer when a run starts, and delete it once the saga has ended or is past its pivot. Undefined if the step does neither.
 *
 * @param start - `isRestart`, and `waitedMs` for how long the step's event waited in the queue
 */
export function trackCancelAfter(
  runtime: MachineRuntime,
  instance: InstanceRecord | undefined,
  step: StepResult,
  run: SagaRun | undefined,
  start: { readonly isRestart: boolean; readonly waitedMs: number },
): TimerChange | undefined {
  const { cancelAfterMs } = runtime.compiled.logic;
  const wasSet = runOf(instance?.snapshot)?.cancelAfterMs !== undefined;
  if (cancelAfterMs === undefined && !wasSet) return undefined;
  const isStart = !instance || start.isRestart || instance.states.includes(SAGA_STATES.idle);
  if (run && cancelAfterMs !== undefined && isStart && canBeCancelled(runtime, step)) {
    const timer = cancelAfterTimer(Math.max(0, cancelAfterMs - start.waitedMs));
    return { run: { ...run, cancelAfterMs }, timers: [timer], stoppedTimers: [] };
  }
  // A saga that is compensating keeps its timer, because an operator may return it to its steps.
  const isOver = step.status !== "active" || isPastPivot(runtime, step);
  if (!wasSet || !(isStart || isOver)) return undefined;
  const lapsed = run && withoutCancelAfter(run);
  return { run: lapsed, timers: [], stoppedTimers: [CANCEL_AFTER_TIMER] };
}

/** The cancellation that a saga's due timer delivers; undefined if it no longer applies. */
export function findDueCancellation(
  runtime: MachineRuntime,
  instance: InstanceRecord,
): MachineEvent | undefined {
  const { cancelAfterMs } = runOf(instance.snapshot) ?? {};
  const applies = cancelAfterMs !== undefined && canBeCancelled(runtime, instance);
  return applies ? cancellationAfter(cancelAfterMs) : undefined;
}

/**
 * The cancellation of a saga whose start has waited for all of its `cancelAfterMs`. The first step receives it like an event
 * that arrived before the start, so that no call is made.
 */
export function findCancellationAtStart(
  runtime: MachineRuntime,
  first: StepResult,
  waitedMs: number,
): MachineEvent | undefined {
  const { cancelAfterMs = Infinity } = runtime.compiled.logic;
  if (waitedMs < cancelAfterMs || !canBeCancelled(runtime, first)) return undefined;
  return { ...cancellationAfter(cancelAfterMs), kept: { timerRef: CANCEL_AFTER_TIMER, leftMs: 0 } };
}

function canBeCancelled(runtime: MachineRuntime, position: Position): boolean {
  return (
    position.status === "active" &&
    position.states.some(isStepState) &&
    !isCancelling(runtime.compiled, position.snapshot) &&
    !isPastPivot(runtime, position)
  );
}

function isPastPivot({ saga }: MachineRuntime, { snapshot }: Position): boolean {
  return saga !== undefined && whyTooLate(saga, snapshot) !== undefined;
}

function withoutCancelAfter({ cancelAfterMs: _lapsed, ...run }: SagaRun): SagaRun {
  return run;
}

function cancellationAfter(ms: number): MachineEvent {
  const reason = `it did not finish within ${exactDurationText(ms)} (cancelAfterMs)`;
  return { type: CANCEL_EVENT, payload: { reason }, scope: "overdue" };
}
