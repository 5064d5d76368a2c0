import { isDeferred } from "../charts/deferrals.ts";
import { matchesEvent } from "../charts/matches-event.ts";
import { hasTransitionOn, isEarlyEvent, liesBehindEvent } from "../charts/reachability.ts";
import { CANCEL_EVENT, START_EVENT } from "../envelope/event-names.ts";
import { fingerprintOf } from "../inbox/fingerprint.ts";
import type { StepResult } from "../instances/step-result.ts";
import type { Refusal } from "./failures/failure-plans.ts";
import { type MachineRuntime, versionOf } from "./machines/machine-runtime.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { toMachineEvent } from "./to-machine-event.ts";
import { dedupFor } from "./work/dedup.ts";
import type { DeliveryWork } from "./work/delivery-work.ts";

type Arrival = Pick<DeliveryWork, "decoded" | "delivery">;

/** Whether an event would only create an empty instance: it is no start, and the initial states neither take nor defer it. */
export function startsNothing(
  { compiled: { chart, internals }, definition }: MachineRuntime,
  event: string,
  step: StepResult,
): boolean {
  return !(
    event === START_EVENT ||
    event === definition.logic.startEvent ||
    isTaken(step, event) ||
    hasTransitionOn(chart, event, step.states) ||
    isDeferred(internals.deferrals, step.states, event)
  );
}

/** Whether an event's route and machine want a dead letter if the event comes at the wrong time. */
export function keepsUnusedEvent(
  { keepsEarly }: PlanEnvironment,
  { decoded, delivery }: Arrival,
  { definition }: MachineRuntime,
): boolean {
  return (
    decoded.kind === "decoded" &&
    definition.afterEnd !== "ignore" &&
    keepsEarly?.(delivery.sink, delivery.topic, decoded.envelope.type) === true
  );
}

function isTaken({ transitions }: StepResult, event: string): boolean {
  return transitions.some((one) => one.event !== "" && matchesEvent(event, one.event));
}

/** Why an event that its step has not used must be kept: only a later state takes it. Undefined if it may be ignored. */
export function refuseEarlyEvent(
  env: PlanEnvironment,
  work: DeliveryWork,
  runtime: MachineRuntime,
  event: string,
  step: StepResult,
): Refusal | undefined {
  const { instance, isRepeat } = work;
  if (instance === undefined || isRepeat || isTaken(step, event)) return undefined;
  if (!isEarly(env, work, runtime, instance.states, event)) return undefined;
  const where = instance.states.join("', '");
  const error = new Error(
    `event '${event}' arrived in '${where}', and only a later state takes it`,
  );
  return { reason: "early_event", error: Object.assign(error, { name: "EarlyEvent" }) };
}

/**
 * What to look for among the receipts, if an event is early but may repeat the one that led to the instance's state. In
 * any other state, an equal event belongs to an earlier pass through a cycle.
 */
export function findRepeatQuery(
  env: PlanEnvironment,
  work: Arrival & Pick<DeliveryWork, "instance" | "dedup">,
): { readonly scope: string; readonly fingerprint: string } | undefined {
  const { decoded, delivery, instance } = work;
  if (instance?.status !== "active" || decoded.kind !== "decoded") return undefined;
  const lookup = versionOf(env.machines, instance);
  const dedup = dedupFor(env.machines, work.dedup, instance);
  if (lookup.kind === "missing" || dedup.kind !== "key") return undefined;
  const { runtime } = lookup;
  const mapped = toMachineEvent(decoded.envelope, delivery.event, runtime, delivery.topic);
  if (mapped.kind !== "event") return undefined;
  const { type } = mapped.event;
  return isEarly(env, work, runtime, instance.states, type) &&
    liesBehindEvent(runtime.compiled.chart, instance.states, type)
    ? { scope: dedup.key.scope, fingerprint: fingerprintOf(mapped.event) }
    : undefined;
}

function isEarly(
  env: PlanEnvironment,
  work: Arrival,
  runtime: MachineRuntime,
  states: readonly string[],
  event: string,
): boolean {
  if (event === START_EVENT || event === CANCEL_EVENT) return false;
  const { compiled } = runtime;
  return (
    keepsUnusedEvent(env, work, runtime) &&
    !isDeferred(compiled.internals.deferrals, states, event) &&
    isEarlyEvent(compiled.chart, states, event)
  );
}
