import { setTimeout as delay } from "node:timers/promises";
import { type ExponentialDelay, exponentialDelayMs } from "../../kernel/exponential-delay.ts";
import type { KafkaError } from "./kafka-client.ts";
import { CODES, classifyKafkaError, hasCode, isTransient } from "./kafka-errors.ts";

const RETRY_MS = 20;
/**
 * With the `consumer` protocol, only a heartbeat makes an outdated member rejoin. librdkafka postpones that heartbeat by up to
 * `retry.backoff.max.ms` after each refused commit, so commits at a fixed short interval would prevent it for good.
 */
const OUTDATED_BACKOFF: ExponentialDelay = { baseMs: RETRY_MS, factor: 2, maxMs: 60_000 };

type Commit = (offsets: ReadonlyMap<number, number>) => Promise<void>;

interface CommitRetryParts {
  readonly commit: Commit;
  readonly isAssigned: (partition: number) => boolean;
  /** Whether this consumer is closing or giving up a partition, so that a rebalance may be waiting for it. */
  readonly isLeaving: () => boolean;
  readonly timeoutMs: number;
  readonly handoverMs: number;
}

/** Retry a commit until it succeeds, its partitions are no longer assigned, or its time is up. */
export function withCommitRetries(parts: CommitRetryParts): Commit {
  // The backoff outlasts a commit that gives up, because the next message's commit follows at once.
  let refusals = 0;
  let refused: { readonly error: unknown; readonly untilMs: number } | undefined;

  const commitUnlessBackingOff: Commit = async (offsets) => {
    if (refused !== undefined && performance.now() < refused.untilMs) throw refused.error;
    try {
      await parts.commit(offsets);
      refusals = 0;
    } catch (error) {
      if (hasCode(error, ...CODES.outdatedMember)) {
        refusals += 1;
        refused = {
          error,
          untilMs: performance.now() + exponentialDelayMs(OUTDATED_BACKOFF, refusals),
        };
      }
      throw error;
    }
  };

  return async (offsets) => {
    const startedMs = performance.now();
    for (;;) {
      const ours = new Map([...offsets].filter(([partition]) => parts.isAssigned(partition)));
      if (ours.size === 0) return;
      try {
        return await commitUnlessBackingOff(ours);
      } catch (error) {
        // Commits fail during a rebalance, which lasts until other members have settled their in-flight messages.
        const waitsForRebalance = hasCode(error, ...CODES.rebalancing) && !parts.isLeaving();
        const limitMs = waitsForRebalance ? parts.handoverMs : parts.timeoutMs;
        const isTooLate = performance.now() - startedMs > limitMs;
        if (isTooLate || !isTransient(error as KafkaError)) throw classifyKafkaError(error);
        await delay(RETRY_MS);
      }
    }
  };
}
