import type { CompiledMachine } from "../charts/compile-chart.ts";
import { isDeferred } from "../charts/deferrals.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { StepFailedError } from "./errors.ts";
import type { MachineEvent } from "./machine-events.ts";
import { joinSteps, type StepResult } from "./step-result.ts";

/** The maximum number of deferred events per instance. It is bounded because they are stored in every snapshot. */
export const DEFERRED_MAX = 100;

type Step = (machine: CompiledMachine, snapshot: JsonValue, event: MachineEvent) => StepResult;

/** The events that a snapshot has deferred, oldest first. */
export function deferredEventsOf(snapshot: JsonValue): readonly MachineEvent[] {
  const deferred = (snapshot as JsonObject | null)?.deferred;
  return Array.isArray(deferred) ? (deferred as unknown as MachineEvent[]) : [];
}

/**
 * Step a chart that uses `meta.defer`. An unhandled event is kept if an active state defers it. After any transition
 * the deferred events are retried, oldest first, and each is kept until a transition handles it.
 *
 * @throws {StepFailedError} if the step fails, or too many events are deferred
 */
export function stepDeferring(
  machine: CompiledMachine,
  snapshot: JsonValue,
  event: MachineEvent,
  step: Step,
): StepResult {
  const kept = deferredEventsOf(snapshot);
  const result = step(machine, snapshot, forChart(event));
  if (result.transitions.length > 0) return offerAgain(machine, result, kept, step);
  const isKept =
    result.status === "active" &&
    !event.type.startsWith("xstate.") &&
    isDeferred(machine.internals.deferrals, result.states, event.type);
  if (isKept && kept.length >= DEFERRED_MAX) {
    const error = new Error(`the instance has deferred ${DEFERRED_MAX} events already`);
    throw new StepFailedError(machine.id, event.type, "threw", error);
  }
  return withDeferred(result, isKept ? [...kept, event] : kept);
}

function offerAgain(
  machine: CompiledMachine,
  result: StepResult,
  kept: readonly MachineEvent[],
  step: Step,
): StepResult {
  for (const [at, event] of result.status === "active" ? kept.entries() : []) {
    const next = step(machine, result.snapshot, forChart(event));
    if (next.transitions.length === 0) continue;
    const rest = kept.filter((_, other) => other !== at);
    return offerAgain(machine, joinSteps(result, causedBy(event, next)), rest, step);
  }
  return withDeferred(result, kept);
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
  };
}

function forChart({
  envelopeId: _id,
  correlationId: _correlationId,
  ...event
}: MachineEvent): MachineEvent {
  return event;
}

function withDeferred(result: StepResult, deferred: readonly MachineEvent[]): StepResult {
  if (deferred.length === 0) return result;
  const snapshot = { ...(result.snapshot as JsonObject), deferred } as unknown as JsonValue;
  return { ...result, snapshot };
}
