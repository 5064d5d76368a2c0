import { isDeferred } from "../charts/deferrals.ts";
import { matchesEvent } from "../charts/matches-event.ts";
import { isEarlyEvent, liesBehindEvent } from "../charts/reachability.ts";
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

/** Why an event that its step has not used must be kept: only a later state takes it. Undefined if it may be ignored. */
export function refuseEarlyEvent(
  env: PlanEnvironment,
  work: DeliveryWork,
  runtime: MachineRuntime,
  event: string,
  { transitions, states }: StepResult,
): Refusal | undefined {
  const isTaken = transitions.some((one) => one.event !== "" && matchesEvent(event, one.event));
  if (isTaken || work.isRepeat) return undefined;
  if (!isEarly(env, work, runtime, work.instance?.states ?? states, event)) return undefined;
  const where = (work.instance?.states ?? states).join("', '");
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
  { keepsEarly }: PlanEnvironment,
  { decoded, delivery }: Arrival,
  { definition, compiled }: MachineRuntime,
  states: readonly string[],
  event: string,
): boolean {
  if (decoded.kind !== "decoded" || event === START_EVENT || event === CANCEL_EVENT) return false;
  return (
    definition.afterEnd !== "ignore" &&
    keepsEarly?.(delivery.sink, delivery.topic, decoded.envelope.type) === true &&
    !isDeferred(compiled.internals.deferrals, states, event) &&
    isEarlyEvent(compiled.chart, states, event)
  );
}
