import { isDeepStrictEqual } from "node:util";
import type { CompiledMachine } from "../charts/compile-chart.ts";
import { isDeferred } from "../charts/deferrals.ts";
import { eventOutlookOf } from "../charts/event-outlook.ts";
import { CANCEL_EVENT } from "../envelope/event-names.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { StepFailedError } from "./errors.ts";
import type { MachineEvent } from "./machine-events.ts";
import { joinSteps, type StepResult, type UnusedEvent } from "./step-result.ts";

/** The maximum number of deferred and kept events per instance. It is bounded because they are stored in every snapshot. */
export const DEFERRED_MAX = 100;

type Step = (machine: CompiledMachine, snapshot: JsonValue, event: MachineEvent) => StepResult;

/** The events that a snapshot has deferred or kept, oldest first. */
export function deferredEventsOf(snapshot: JsonValue): readonly MachineEvent[] {
  const deferred = (snapshot as JsonObject | null)?.deferred;
  return Array.isArray(deferred) ? (deferred as unknown as MachineEvent[]) : [];
}

/**
 * Step a chart that uses `meta.defer`, or an instance that has kept events. An unhandled event is added to `deferred` if
 * an active state defers it and there is room. After any transition, that list is offered again, oldest first.
 *
 * @throws {StepFailedError} if the step of `event` fails
 */
export function stepDeferring(
  machine: CompiledMachine,
  snapshot: JsonValue,
  event: MachineEvent,
  step: Step,
): StepResult {
  const waiting = deferredEventsOf(snapshot);
  const result = step(machine, snapshot, event);
  if (result.transitions.length > 0) return offerAgain(machine, result, waiting, step);
  const isAdded =
    result.status === "active" &&
    !event.type.startsWith("xstate.") &&
    waiting.length < DEFERRED_MAX &&
    isDeferred(machine.internals.deferrals, result.states, event.type);
  return withDeferred(result, isAdded ? [...waiting, event] : waiting);
}

function offerAgain(
  machine: CompiledMachine,
  result: StepResult,
  waiting: readonly MachineEvent[],
  step: Step,
): StepResult {
  for (const [at, event] of result.status === "active" ? waiting.entries() : []) {
    const rest = waiting.filter((_, other) => other !== at);
    let next: StepResult;
    try {
      next = step(machine, result.snapshot, event);
    } catch (error) {
      if (!(error instanceof StepFailedError)) throw error;
      // Failing the whole step would block every transition into this state.
      return offerAgain(machine, withUnused(result, { event, error }), rest, step);
    }
    if (next.transitions.length > 0) {
      const joined = joinWaitingEvent(result, event, next);
      return offerAgain(machine, joined, withoutRepeats(machine, next, event, rest), step);
    }
    if (isRejected(machine, result.states, event)) return offerAgain(machine, result, rest, step);
  }
  return withDeferred(result, waiting);
}

/** Whether a guard has refused a kept event, which is then ignored as if it had arrived in these states. */
function isRejected(
  { chart, internals }: CompiledMachine,
  states: readonly string[],
  { type, kept }: MachineEvent,
): boolean {
  if (kept === undefined || type === CANCEL_EVENT) return false;
  return (
    eventOutlookOf(chart, states, type).hasTransition &&
    !isDeferred(internals.deferrals, states, type)
  );
}

/** Treat the waiting copies of an event that was just taken as they would be treated if they arrived now. */
function withoutRepeats(
  { chart }: CompiledMachine,
  { status, states }: StepResult,
  taken: MachineEvent,
  waiting: readonly MachineEvent[],
): readonly MachineEvent[] {
  if (status !== "active" || !waiting.some((event) => hasEqualData(taken, event))) return waiting;
  const { hasTransition, isPrerequisite } = eventOutlookOf(chart, states, taken.type);
  if (hasTransition || !isPrerequisite) return waiting;
  const firstOther = waiting.findIndex(
    (one) => one.type === taken.type && !hasEqualData(taken, one),
  );
  return waiting.flatMap((event, at) => {
    if (!hasEqualData(taken, event) || (firstOther >= 0 && at > firstOther)) return event;
    return event.kept ? [] : { ...event, isRepeat: true };
  });
}

/** Whether two events have the same type and data. */
export function hasEqualData(one: MachineEvent, other: MachineEvent): boolean {
  return one.type === other.type && isDeepStrictEqual(one.payload, other.payload);
}

/** Add an event to a step's `unusedEvents`, each of which becomes a dead letter. */
export function withUnused(step: StepResult, unused: UnusedEvent): StepResult {
  return { ...step, unusedEvents: [...(step.unusedEvents ?? []), unused] };
}

/** Append the step of a deferred or kept event to `first`. The actions of `first` do not see that event's changes to the context. */
export function joinWaitingEvent(
  first: StepResult,
  event: MachineEvent,
  next: StepResult,
): StepResult {
  const effects = first.effects.map((effect) =>
    effect.kind === "action" ? { ...effect, context: effect.context ?? first.context } : effect,
  );
  return joinSteps({ ...first, effects }, causedBy(event, next));
}

/** Whether an event with the same type and data is among those that a snapshot has deferred or kept. */
export function holdsEqualEvent(snapshot: JsonValue, event: MachineEvent): boolean {
  return deferredEventsOf(snapshot).some((one) => !one.isRepeat && hasEqualData(one, event));
}

/** Attribute a step's work and publications to the deferred event, which may belong to another conversation. */
function causedBy({ envelopeId, correlationId }: MachineEvent, step: StepResult): StepResult {
  if (envelopeId === undefined || correlationId === undefined) return step;
  const deferredCause = { causeEventId: envelopeId, correlationId };
  return {
    ...step,
    effects: step.effects.map((effect) => ({ ...effect, deferredCause })),
    timers: step.timers.map((timer) => ({ ...timer, deferredCause })),
    publications: step.publications.map((publication) => ({ ...publication, deferredCause })),
    ...(step.childEvents && {
      childEvents: step.childEvents.map((sent) => ({ ...sent, deferredCause })),
    }),
  };
}

/** A deferred or kept event without the `kept` and `isRepeat` fields that the engine added. */
export function withoutMarks({
  kept: _kept,
  isRepeat: _isRepeat,
  ...event
}: MachineEvent): MachineEvent {
  return event;
}

/** An event without the fields that only the engine may see. */
export function forChart(event: MachineEvent): MachineEvent {
  if (event.envelopeId === undefined && event.correlationId === undefined) return event;
  const { envelopeId: _id, correlationId: _correlationId, ...visible } = withoutMarks(event);
  return visible;
}

/** Replace the `deferred` list in the snapshot of a step or a restoration. */
export function withDeferred<Result extends Pick<StepResult, "snapshot">>(
  result: Result,
  deferred: readonly MachineEvent[],
): Result {
  if (deferred.length === 0 && deferredEventsOf(result.snapshot).length === 0) return result;
  const { deferred: _replaced, ...rest } = result.snapshot as JsonObject;
  const snapshot = deferred.length === 0 ? rest : ({ ...rest, deferred } as unknown as JsonValue);
  return { ...result, snapshot };
}
