// An event that arrives before its instance has started is stored in a timer row, until the instance's first step
// receives it.

import type { CompiledMachine } from "../../charts/compile-chart.ts";
import { eventOutlookOf } from "../../charts/event-outlook.ts";
import { isCancelOrUndo } from "../../envelope/event-names.ts";
import type { Receipt } from "../../inbox/receipt.ts";
import {
  deferredEventsOf,
  hasEqualData,
  holdsEqualEvent,
  joinWaitingEvent,
  withDeferred,
  withoutMarks,
  withUnused,
} from "../../instances/deferred-events.ts";
import { StepFailedError } from "../../instances/errors.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import { stepInstance } from "../../instances/step.ts";
import type { StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import type { PreStartEvent } from "../../ports/kept-events.ts";
import { phaseOf } from "../phase.ts";
import { decideEvent } from "./decide-event.ts";
import { chartFactsOf, responseOf } from "./event-facts.ts";
import { keepIn } from "./kept-events.ts";

/** The events that arrived before an instance's start. Only the snapshot of its first step has them. */
export function preStartEventsOf(snapshot: JsonValue): readonly MachineEvent[] {
  return ((snapshot as JsonObject).preStartEvents ?? []) as unknown as readonly MachineEvent[];
}

/** Extend an instance's first step with the events that arrived before it, as if they arrived now, oldest first. */
export function receivePreStartEvents(
  machine: CompiledMachine,
  first: StepResult,
  events: readonly MachineEvent[],
): StepResult {
  if (events.length === 0) return first;
  const step = events.reduce((before, event, at) => {
    const previous = events.slice(0, at).findLast(({ type }) => type === event.type);
    return receive(machine, before, event, previous);
  }, first);
  // The snapshot stores the events so that this step can be replayed, because the history records only the start as its
  // cause.
  const preStartEvents = events as unknown as JsonValue;
  return { ...step, snapshot: { ...(step.snapshot as JsonObject), preStartEvents } };
}

/** The receipts of the events that arrived before the start. `reportedAs` is set for those that the first step reports as unused. */
export function preStartReceiptsOf(
  waiting: readonly PreStartEvent[],
  { unusedEvents }: StepResult,
): readonly Receipt[] {
  return waiting.flatMap(({ event: { envelopeId }, receipt }): Receipt | [] => {
    const isReported = unusedEvents?.some(({ event }) => event.envelopeId === envelopeId);
    if (!receipt || !isReported) return receipt ?? [];
    return { ...receipt, result: { ...receipt.result, reportedAs: "unused_event" } };
  });
}

/** @param previous - the latest earlier event of the same type */
function receive(
  machine: CompiledMachine,
  before: StepResult,
  kept: MachineEvent,
  previous: MachineEvent | undefined,
): StepResult {
  const event = withoutMarks(kept);
  const isRunning = before.status === "active";
  if (isCancelOrUndo(event.type) && phaseOf(before) === "compensated") return before;
  let step: StepResult;
  try {
    step = stepInstance(machine, before.snapshot, event);
  } catch (error) {
    if (!(error instanceof StepFailedError)) throw error;
    return withUnused(before, { event, error });
  }
  const response = isRunning ? responseOf(machine, before, event, step) : "none";
  const isRepeat =
    isRunning &&
    previous !== undefined &&
    hasEqualData(previous, event) &&
    !holdsEqualEvent(before.snapshot, event) &&
    !before.unusedEvents?.some((unused) => hasEqualData(unused.event, event)) &&
    eventOutlookOf(machine.chart, before.states, event.type).isPrerequisite;
  const facts = chartFactsOf(machine, before, event, response);
  switch (decideEvent({ ...facts, isRepeat, isOptedOut: false, hasId: true, mayKeep: true })) {
    case "take":
      return joinWaitingEvent(before, event, step);
    case "defer":
      return withDeferred(before, [
        ...deferredEventsOf(before.snapshot),
        isRepeat ? { ...event, isRepeat } : event,
      ]);
    case "keep":
      return keepIn(before, kept);
    case "report":
      return withUnused(before, { event });
    default:
      return before;
  }
}
