// An early event waits in its instance's `deferred` list, and a timer dead-letters it when it expires.

import type { CompiledMachine } from "../../charts/compile-chart.ts";
import { isDeferred } from "../../charts/deferrals.ts";
import { hasOpenCall } from "../../instances/active-work.ts";
import { deferredEventsOf, withDeferred } from "../../instances/deferred-events.ts";
import type { KeptMark, MachineEvent } from "../../instances/machine-events.ts";
import {
  NO_OWNING_STATE,
  type PlannedTimer,
  type StepResult,
} from "../../instances/step-result.ts";
import { engineNow } from "../../kernel/engine-time.ts";
import { KEPT_TIMER_EVENT, keptTimerLabelOf } from "../../ports/kept-events.ts";
import type { Dedup } from "../work/delivery-work.ts";
import type { Position } from "./event-facts.ts";

/** How long an early event is kept. */
export const KEEP_MS = 15 * 60_000;

/** The mark of an event that has just been kept. */
export function newKeptMark(timerRef: string, dedup: Dedup): KeptMark {
  return { timerRef, ...(dedup.kind === "key" && { scope: dedup.key.scope }), leftMs: KEEP_MS };
}

/** Add a kept event to the end of a step's `deferred` list. */
export function keepIn(step: StepResult, event: MachineEvent): StepResult {
  return withDeferred(step, [...deferredEventsOf(step.snapshot), event]);
}

/** The timer that dead-letters a kept event when it expires. */
export function keptTimerOf({ type }: MachineEvent, { timerRef, leftMs }: KeptMark): PlannedTimer {
  return {
    ref: timerRef,
    event: KEPT_TIMER_EVENT,
    label: keptTimerLabelOf(type),
    state: NO_OWNING_STATE,
    delayMs: leftMs,
  };
}

/**
 * Add to a step the changes to the timers of its kept events. A timer is paused while the instance has an open call,
 * because an outage may hold up that call for hours. An event that a state has come to defer no longer expires.
 */
export function trackKeptEvents(
  machine: CompiledMachine,
  before: Position | undefined,
  step: StepResult,
): StepResult {
  const earlier = before?.status === "active" ? marksOf(deferredEventsOf(before.snapshot)) : [];
  const events = deferredEventsOf(step.snapshot);
  if (earlier.length === 0 && marksOf(events).length === 0) return step;
  const nowMs = engineNow();
  const isPaused = step.status !== "active" || hasOpenCall(machine, step.snapshot);
  const timers: PlannedTimer[] = [];
  const tracked = events.map(({ kept, ...event }): MachineEvent => {
    if (kept === undefined || isDeferred(machine.internals.deferrals, step.states, event.type))
      return event;
    const { runningSinceMs: _since, ...mark } = kept;
    const { timerRef } = mark;
    // A rewind may restore an event whose timer has ended, so only the current snapshot shows which timers run.
    const current = earlier.find((one) => one.timerRef === timerRef);
    const { leftMs, runningSinceMs = nowMs } = current ?? { leftMs: kept.leftMs };
    const paused = { ...mark, leftMs: Math.max(0, leftMs - Math.max(0, nowMs - runningSinceMs)) };
    if (isPaused) return { ...event, kept: paused };
    if (current?.runningSinceMs !== undefined && !step.stoppedTimers.includes(timerRef))
      return { ...event, kept: current };
    timers.push(keptTimerOf(event, paused));
    return { ...event, kept: { ...paused, runningSinceMs: nowMs } };
  });
  const running = marksOf(tracked).filter((one) => one.runningSinceMs !== undefined);
  const stopped = earlier
    .filter((one) => one.runningSinceMs !== undefined)
    .map(({ timerRef }) => timerRef)
    .filter((ref) => !running.some(({ timerRef }) => timerRef === ref));
  return {
    ...withDeferred(step, tracked),
    timers: [...step.timers, ...timers],
    stoppedTimers: [...new Set([...step.stoppedTimers, ...stopped])],
  };
}

function marksOf(events: readonly MachineEvent[]): readonly KeptMark[] {
  return events.flatMap(({ kept }) => kept ?? []);
}
