import { isCancelling } from "../instances/cancel-saga.ts";
import type { EffectRecord } from "../ports/records.ts";
import { sagaOutlineOf } from "../sagas/saga-outline.ts";
import { versionOf } from "./find-service.ts";
import type { LateSuccessDependencies } from "./report-late-success.ts";

/** Whether this is the first attempt of a call that waited for a limit. One that has run before must be repeated to learn its outcome. */
export function hasOnlyWaited({ permitId, errors, deaths }: EffectRecord): boolean {
  return permitId !== undefined && errors.length === 0 && deaths === 0;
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
