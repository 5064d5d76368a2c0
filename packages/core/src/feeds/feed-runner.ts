import { createLetterCapture } from "../dead-letters/redacting-capture.ts";
import { type Clock, systemClock, systemTimers, type Timers } from "../kernel/clock.ts";
import { newId } from "../kernel/ids.ts";
import { divideReadBytes, readBytesOf } from "../kernel/in-flight-bytes.ts";
import type { Logger } from "../kernel/logger.ts";
import type { SealKeyRing } from "../kernel/seal/seal-key-ring.ts";
import type { Project } from "../projects/define-project.ts";
import { feedSettingsOf } from "../projects/feed-settings.ts";
import { withRedactedLog } from "../projects/redaction-rules.ts";
import { createPartitions, type RunningPartition } from "./feed-partitions.ts";
import type { FeedStores } from "./feed-stores.ts";
import type { FeedCycleResult } from "./tally.ts";

/** Notifications of new events. They may be lost or spurious; polling is the fallback. */
export interface FeedNotifications {
  /** @param onHint - receives the topic, if it is known */
  listen(onHint: (topic?: string) => void): Promise<{ close(): Promise<void> }>;
}

/** All feeds of a project, in one process. */
export interface FeedRunner {
  /** Run until stopped. Falls back to polling if notifications are unavailable. */
  start(): Promise<void>;
  /**
   * Run one cycle of each partition in turn, then release the leases. For cron jobs and tests, instead of {@link
   * start}. A failed cycle is returned with its error and does not stop the others.
   */
  runOnce(): Promise<readonly FeedRun[]>;
  /** Stop after the batches in flight, or at the deadline. Idempotent. */
  stop(deadlineMs: number): Promise<void>;
}

/** One cycle of one partition. */
export type FeedRun = { readonly feed: string; readonly partition: number } & (
  | { readonly kind: "ran"; readonly result: FeedCycleResult }
  | { readonly kind: "failed"; readonly error: unknown }
);

export interface FeedRunnerOptions {
  readonly project: Project;
  readonly stores: FeedStores;
  /** The keys that seal dead letters. If undefined, the originals of dead letters are not kept. */
  readonly keys: SealKeyRing | undefined;
  readonly logger: Logger;
  readonly hints?: FeedNotifications;
  readonly clock?: Clock;
  readonly timers?: Timers;
  readonly newId?: () => string;
  /** This process's monotonic time in milliseconds, used to decide when to renew leases. */
  readonly nowMs?: () => number;
  /** The size of all partitions' batches together; by default derived from the heap's limit. Each admits one event. */
  readonly bytesMax?: number;
}

/**
 * @throws {InvalidConfigError} if the store lacks what a feed needs
 * @throws {InvalidProjectError} if a feed's settings cannot be used
 */
export function createFeedRunner(given: FeedRunnerOptions): FeedRunner {
  const options = withRedactedLog(given);
  const { project, logger } = options;
  const feeds = project.feeds ?? [];
  const partitions = feeds.reduce(
    (sum, feed, index) => sum + feedSettingsOf(feed, `feeds[${index}]`).partitions,
    0,
  );
  const all = createPartitions({
    ...options,
    batchBytesMax: divideReadBytes(options.bytesMax ?? readBytesOf(), partitions),
    capture: createLetterCapture(project, options.keys),
    clock: options.clock ?? systemClock,
    timers: options.timers ?? systemTimers,
    newId: options.newId ?? (() => newId()),
    nowMs: options.nowMs ?? (() => performance.now()),
  });

  const runOne = async ({ feed, partition, cycle }: RunningPartition): Promise<FeedRun> => {
    const name = { feed: feed.name, partition };
    try {
      return { ...name, kind: "ran", result: await cycle.runOnce() };
    } catch (error) {
      return { ...name, kind: "failed", error };
    } finally {
      await cycle.release();
    }
  };

  const notification = (topic?: string): void => {
    for (const { feed, worker } of all) {
      if (topic === undefined || feed.topic === topic) worker.hint();
    }
  };
  let listening: { close(): Promise<void> } | undefined;

  return {
    async start() {
      for (const { name } of feeds.filter((feed) => feed.requireLease === false)) {
        logger.warn("a feed runs without a lease: two workers would deliver duplicates", {
          feed: name,
        });
      }
      for (const { worker } of all) worker.start();
      listening = await listen(options, notification);
    },
    async runOnce() {
      const runs: FeedRun[] = [];
      for (const one of all) runs.push(await runOne(one));
      return runs;
    },
    stop: async (deadlineMs) => {
      await listening?.close();
      await Promise.all(all.map(({ worker }) => worker.stop(deadlineMs)));
      await Promise.all(all.map(({ sink }) => sink.close())); // also closes the sinks of feed workers that never started
    },
  };
}

async function listen(
  { project, hints, logger }: FeedRunnerOptions,
  onHint: (topic?: string) => void,
): Promise<{ close(): Promise<void> } | undefined> {
  const { feeds = [] } = project;
  const polled = feeds.map((feed, index) => [
    feed.name,
    feedSettingsOf(feed, `feeds[${index}]`).pollMs,
  ]);
  const everyMs = Object.fromEntries(polled) as Record<string, number>;
  if (feeds.length > 0 && hints === undefined)
    logger.info("feeds have no notification source; polling for new events", { everyMs });
  try {
    return await hints?.listen(onHint);
  } catch (error) {
    logger.warn("feeds cannot listen for new-event notifications; falling back to polling", {
      error,
      everyMs,
    });
    return undefined;
  }
}
