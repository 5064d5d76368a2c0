import { isWithdrawn } from "../../ports/call-limits.ts";
import type { EffectRecord } from "../../ports/records.ts";
import type { CallControl } from "../call-control.ts";
import { whenAvailable } from "../when-available.ts";
import type { GateKeeper } from "./gate-keeper.ts";
import type { CallGate } from "./gate-of-call.ts";

/** A parked call is claimed again after this long, so that it picks up a deploy that changes its gate or its policy. */
const RECHECK_MS = 3_600_000;

/** Whether, as far as this worker knows, a pause or a closed gate holds a call back. */
export function isHeldBack(gates: GateKeeper, effect: EffectRecord, gate: CallGate): boolean {
  return gate.targets.some(gates.isPaused) || (waitsAtGate(effect, gate) && gates.isClosed(gate));
}

/** Why, as far as this worker knows, calls wait for their service. Undefined if they do not. */
export function serviceStatusOf(
  gates: GateKeeper,
  gate: CallGate | undefined,
): "paused" | "unavailable" | undefined {
  if (gate?.targets.some(gates.isPaused)) return "paused";
  return gate?.waitsOutOutage && gates.isClosed(gate) ? "unavailable" : undefined;
}

/**
 * Park a call for which {@link isHeldBack} is true, unless it may probe its service.
 *
 * @param keyExpiresInMs - time until the idempotency key expires, when the call is claimed again; ignored unless positive
 * @returns whether the call must not be sent now
 */
export async function parkAtGate(
  gates: GateKeeper,
  effect: EffectRecord,
  gate: CallGate,
  keyExpiresInMs: number,
  { signal }: CallControl,
): Promise<boolean> {
  const { id, token, errors, deaths } = effect;
  const isNew = errors.length + deaths === 0;
  // The parked calls may all fail for reasons of their own, so new calls probe too.
  if (isNew && !gate.targets.some(gates.isPaused) && gates.takeNewCallTurn(gate)) return false;
  const call = {
    id,
    token,
    isWithdrawn: isWithdrawn(effect),
    gate: waitsAtGate(effect, gate) ? gate : undefined,
    targets: gate.targets,
    deadlineInMs: keyExpiresInMs > 0 ? Math.min(keyExpiresInMs, RECHECK_MS) : RECHECK_MS,
    errors: errors.map((one) =>
      one === errors.at(-1) ? { ...one, precedesWait: true as const } : one,
    ),
  };
  return (await whenAvailable(signal, () => gates.park(call))) !== false;
}

/** A closed gate delays neither an operator's replay nor the attempt that settles a cancelled call. */
function waitsAtGate(effect: EffectRecord, { waitsOutOutage }: CallGate): boolean {
  const isReplayed = effect.commandId !== undefined && effect.attempts === 1;
  return waitsOutOutage && !isReplayed && !isWithdrawn(effect);
}
