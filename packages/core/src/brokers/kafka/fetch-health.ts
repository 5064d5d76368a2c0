import type { Inflow } from "../broker-driver.ts";
import { isOutage } from "../errors.ts";

/**
 * Decides whether a consumer is healthy. librdkafka reports a denial once and then retries silently, so after a failure
 * only a fetched record or a partition's end proves that reading works.
 */
export interface FetchHealth {
  failed(error: unknown): void;
  /**
   * Record the partitions that returned a record or their end. An outage ends with the first of them. A refusal ends
   * only once every partition of `fetching` has answered, because the error does not name its partition.
   */
  fetched(partitions: Iterable<number>, fetching: () => readonly number[]): void;
  /** Record that the consumer has long been a member without partitions, so it has nothing to prove. */
  stoodBy(): void;
  /** The number of failures since the consumer was last healthy. */
  failures(): number;
  /** Start a new quiet period. */
  stirred(): void;
  /**
   * Check whether another quiet period has passed without a fetch.
   *
   * @returns the number of consecutive quiet periods if so, and otherwise 0
   */
  checkQuiet(): number;
}

export function createFetchHealth(
  inflow: Pick<Inflow, "worked" | "failed">,
  { quietMs, wasRefused = false }: { readonly quietMs: number; readonly wasRefused?: boolean },
  nowMs: () => number = () => performance.now(),
): FetchHealth {
  let failures = 0;
  /** The partitions that have answered since a refusal; undefined if there was none. */
  let proven = wasRefused ? new Set<number>() : undefined;
  let quietSinceMs = nowMs();
  let quietPeriods = 0;

  const stirred = (): void => {
    quietSinceMs = nowMs();
    quietPeriods = 0;
  };
  const recover = (): void => {
    failures = 0;
    proven = undefined;
    inflow.worked();
  };

  return {
    failed(error) {
      failures += 1;
      if (proven !== undefined || !isOutage(error)) proven = new Set();
      stirred();
      inflow.failed(error);
    },
    fetched(partitions, fetching) {
      for (const partition of partitions) proven?.add(partition);
      if (proven !== undefined && !fetching().every((partition) => proven?.has(partition))) return;
      stirred();
      recover();
    },
    stoodBy: recover,
    failures: () => failures,
    stirred,
    checkQuiet() {
      if (nowMs() - quietSinceMs < quietMs) return 0;
      quietSinceMs = nowMs();
      quietPeriods += 1;
      return quietPeriods;
    },
  };
}
