import type { EffectStore } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { ServiceLimit } from "../projects/service-limits.ts";

/** `store.claimLimited`, or a rejection that names the service if the store does not implement it. */
export async function claimLimitedFrom(
  store: EffectStore,
  service: ServiceLimit,
  limit: number,
): Promise<readonly EffectRecord[]> {
  if (store.claimLimited === undefined)
    throw new Error(
      `service "${service.src}" of "${service.machineId}" has a concurrency limit, but the effect store has no claimLimited method`,
    );
  return store.claimLimited(service, limit);
}
