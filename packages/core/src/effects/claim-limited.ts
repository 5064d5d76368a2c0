import type { EffectStore } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { ServiceLimit } from "../projects/service-limits.ts";

/**
 * Call `store.claimLimited`. If the store cannot enforce the service's limits, reject with an error that names the
 * service.
 */
export async function claimLimitedFrom(
  store: EffectStore,
  service: ServiceLimit,
  limit: number,
  onNext?: (delayMs: number) => void,
  bytesMax?: number,
): Promise<readonly EffectRecord[]> {
  const name = `service "${service.src}" of "${service.machineId}"`;
  if ((service.rate ?? service.perKey) !== undefined && store.reportPermits === undefined)
    throw new Error(
      `${name} has a rate or perKey limit, but the effect store has no reportPermits method`,
    );
  if (store.claimLimited === undefined)
    throw new Error(
      `${name} has a concurrency limit, but the effect store has no claimLimited method`,
    );
  return store.claimLimited(service, limit, onNext, bytesMax);
}
