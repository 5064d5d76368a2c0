import { RANK } from "../kernel/priority.ts";
import { isLimitQueue } from "./call-limits.ts";
import type { EffectRecord } from "./records.ts";

/** A number of one machine's calls that are due, and whose services declare no limit. */
export interface DueCalls {
  readonly machineId: string;
  /**
   * Set if the calls are retries of this service. Otherwise they are first attempts, lookups of pending calls, or attempts
   * that were interrupted.
   */
  readonly retryOf?: string | undefined;
  /** Whether the calls were deferred as large. */
  readonly isLarge: boolean;
  readonly count: number;
  /** The rank of each call, highest first. If absent, all are normal. */
  readonly ranks?: readonly number[] | undefined;
  /** For a claim: how many of the calls are chosen by age alone, before the others are chosen by priority. */
  readonly oldestCount?: number | undefined;
}

/** The `count` and `ranks` of up to `countMax` of these calls. */
export function countByRank(
  ranks: readonly number[],
  countMax: number,
): Pick<DueCalls, "count" | "ranks"> {
  const count = Math.min(ranks.length, countMax);
  if (ranks.every((rank) => rank === RANK.normal)) return { count };
  return { count, ranks: ranks.toSorted((first, second) => second - first).slice(0, count) };
}

/** Whether both stand for the same calls, apart from their number. */
export function isSameKind(first: DueCalls, second: DueCalls): boolean {
  return (
    first.machineId === second.machineId &&
    first.retryOf === second.retryOf &&
    first.isLarge === second.isLarge
  );
}

/** The service of a leased call, if it has no declared limit and this attempt follows a failed one. */
export function retriedServiceOf({
  src,
  attempts,
  call,
  pending,
  queue,
}: EffectRecord): string | undefined {
  const isRetry = attempts > 1 || call.earlierAttempts !== undefined;
  return isRetry && pending === undefined && !isLimitQueue(queue) ? src : undefined;
}
