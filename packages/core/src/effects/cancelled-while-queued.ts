import { isCancelling } from "../instances/cancel-saga.ts";
import { WITHDRAWN_QUEUE } from "../ports/call-limits.ts";
import type { EffectRecord } from "../ports/records.ts";
import { sagaOutlineOf } from "../sagas/saga-outline.ts";
import { versionOf } from "./find-service.ts";
import type { LateSuccessDependencies } from "./report-late-success.ts";

/** An attempt that a worker's death or stop interrupted is made again to learn its outcome, and so is one that an operator asks for. */
export function repeatsAttempt({ errors, deaths, commandId, attempts }: EffectRecord): boolean {
  if (commandId !== undefined && attempts === 1) return true;
  return errors.length === 0 ? deaths > 0 : errors.at(-1)?.code === "WORKER_STOPPING";
}

/** Whether a call must end without an attempt, and therefore needs no permit. */
export function isWithdrawn(effect: EffectRecord): boolean {
  return effect.queue === WITHDRAWN_QUEUE && !repeatsAttempt(effect);
}

/** Whether the call is a step of a saga that has been cancelled since, and therefore starts no further step. */
export async function isStepCancelled(
  { env, lanes }: LateSuccessDependencies,
  effect: EffectRecord,
): Promise<boolean> {
  const lookup = versionOf(env.machines, effect);
  if (lookup.kind === "missing" || !sagaOutlineOf(lookup.runtime.compiled)?.steps.has(effect.ref))
    return false;
  const instance = (await lanes.load([effect], [])).instance(effect);
  return instance !== undefined && isCancelling(lookup.runtime.compiled, instance.snapshot);
}
