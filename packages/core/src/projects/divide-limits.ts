import type { Share } from "../kernel/share.ts";
import type { CallRate } from "./project.ts";
import type { ServiceLimit } from "./service-limits.ts";

/**
 * One share's part of a service's limits. The parts of all shares add up to the whole, except that each may run one call,
 * because its sagas would otherwise never finish.
 */
export function divideLimit(limit: ServiceLimit, share: Share | undefined): ServiceLimit {
  if (share === undefined) return limit;
  const { concurrency, rate, perKey } = limit;
  return {
    ...limit,
    concurrency: Number.isFinite(concurrency) ? partOf(concurrency, share) : concurrency,
    rate: rate && divideRate(rate, share),
    perKey: perKey && {
      ...perKey,
      concurrency: perKey.concurrency && partOf(perKey.concurrency, share),
      rate: perKey.rate && divideRate(perKey.rate, share),
    },
  };
}

/** A warning if all shares together can exceed one of a service's limits. */
export function findIndivisible(
  { machineId, src, concurrency, rate, perKey }: ServiceLimit,
  { count }: Share,
): string | undefined {
  const numbers = [concurrency, rate?.limit, perKey?.concurrency, perKey?.rate?.limit];
  const smallest = Math.min(...numbers.map((number) => number ?? Infinity));
  if (smallest >= count) return undefined;
  return `'${src}' of '${machineId}' has a limit of ${smallest}, but each of the ${count} shares may make one call at a time`;
}

function partOf(total: number, { index, count }: Share): number {
  return Math.max(1, Math.floor(total / count) + (index <= total % count ? 1 : 0));
}

/** A rate of fewer calls than shares gets a longer window, which keeps its average. */
function divideRate({ limit, perMs }: CallRate, share: Share): CallRate {
  if (limit >= share.count) return { limit: partOf(limit, share), perMs };
  return { limit: 1, perMs: Math.ceil((perMs * share.count) / limit) };
}
