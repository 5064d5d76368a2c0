import { setTimeout as delay } from "node:timers/promises";
import { exponentialDelayMs } from "../../kernel/exponential-delay.ts";
import { sleep } from "../../kernel/wait.ts";
import { withinTime } from "../../kernel/within-time.ts";
import type { BrokerSource, Inflow } from "../broker-driver.ts";
import { SOURCE_BACKOFF } from "../source-backoff.ts";
import type { KafkaError, KafkaMessage } from "./kafka-client.ts";
import type { ConsumerEvents, ConsumerSession } from "./kafka-consumer.ts";
import { CODES, classifyKafkaError, hasCode, isTransient } from "./kafka-errors.ts";
import { createKafkaPartitions } from "./kafka-partitions.ts";
import { createOffsetCommits } from "./offset-commits.ts";
import { planPauses } from "./plan-pauses.ts";

export interface KafkaSourceParts {
  readonly ensure: () => Promise<void>;
  /** Called when the topic may have been deleted. */
  readonly onMissing: () => void;
  readonly open: (events: ConsumerEvents) => Promise<ConsumerSession>;
  readonly timeoutMs: number;
  /** How long a revoked partition is kept while its in-flight messages are settled. */
  readonly handoverMs: number;
  /** How many offsets of a partition may be fetched past its first unsettled one. */
  readonly aheadMax: number;
  /**
   * Whether to also commit the end offset of a partition that has no unsettled messages. Otherwise a group that starts
   * at the end would skip records that arrive while it is stopped, and a transaction's marker would count as lag.
   */
  readonly commitsEnds?: boolean;
}

/** How often librdkafka is polled for fetched messages. */
const POLL_INTERVAL_MS = 20;
/** The polling interval while a commit is in flight, since its result arrives through the same poll. */
const COMMIT_POLL_INTERVAL_MS = 1;
/**
 * After the buffer has been full for this long, partitions are paused, so that polling for group events returns no
 * messages.
 */
const PAUSE_AFTER_FULL_MS = 250;
/** Partitions are paused before `PAUSE_AFTER_FULL_MS` if this many messages arrive while the buffer is full. */
const OVERFLOW_MAX = 16;
const BATCH_MAX = 256;
/** How many consecutive checks must find a topic empty, to allow for messages in transit. */
const EMPTY_CHECKS = 2;

/**
 * Create a source that consumes as a consumer group member. A nacked message stays in the local buffer at the head of
 * its subject, while other subjects of its partition continue. The committed offset does not advance past that message,
 * so no unsettled message is skipped. A revoked partition is given up once its in-flight messages are settled, or after
 * `handoverMs`.
 */
export function createKafkaSource(inflow: Inflow, parts: KafkaSourceParts): BrokerSource {
  const stopped = new AbortController();
  const { signal } = stopped;
  const paused = new Set<number>();
  let session: ConsumerSession | undefined;
  /** Identifies the current consumer; events from earlier ones are ignored. */
  let current: object | undefined;
  let isFetching = true;
  let isJoined = false;
  /** Whether the next poll first probes the server, because librdkafka or a call reported an error. */
  let needsProbe = false;
  let isBroken = false;
  /** Messages that arrived while the buffer was full, because the source had to poll for a commit result. */
  let overflow: readonly KafkaMessage[] = [];
  let fullSinceMs: number | undefined;
  let shouldPauseAll = false;
  let arrived = 0;

  const commits = createOffsetCommits(async (offsets) => {
    const startedMs = performance.now();
    for (;;) {
      const ours = new Map([...offsets].filter(([partition]) => partitions.has(partition)));
      if (ours.size === 0 || session === undefined) return;
      try {
        return await session.commit(ours);
      } catch (error) {
        // Commits fail during a rebalance, which lasts until other members have settled their in-flight messages, so
        // retry for longer. The exception is when this consumer is giving up a partition, because the rebalance is then
        // waiting for this consumer.
        const waitsForRebalance =
          hasCode(error, ...CODES.rebalancing) && !signal.aborted && !isLeaving();
        const limitMs = waitsForRebalance ? parts.handoverMs : parts.timeoutMs;
        const isTooLate = performance.now() - startedMs > limitMs;
        if (isTooLate || !isTransient(error as KafkaError)) throw classifyKafkaError(error);
        await delay(POLL_INTERVAL_MS);
      }
    }
  });
  const partitions = createKafkaPartitions(inflow, commits);

  const isLeaving = () => partitions.states().some((state) => state.isLeaving);

  const stopping = new Promise<void>((resolve) =>
    signal.addEventListener("abort", () => resolve()),
  );

  /**
   * Resume newly assigned partitions. librdkafka remembers a pause across reassignments, so a partition that returns
   * would otherwise stay paused forever.
   */
  const resumeAssigned = (given: readonly number[]): void => {
    const stillPaused = given.filter((partition) => paused.delete(partition));
    if (stillPaused.length > 0) session?.resume(stillPaused);
  };

  /**
   * Event handlers that ignore a consumer once it is no longer current. A dropped consumer may still emit events for
   * partitions that its replacement owns by then.
   */
  const eventsOf = (own: object): ConsumerEvents => ({
    onAssigned(given) {
      if (own !== current) return;
      partitions.assign(given);
      resumeAssigned(given);
      isJoined = true;
      inflow.worked();
    },
    async onRevoked(given, isLost) {
      if (own !== current) return;
      if (isLost) {
        partitions.lose(given);
        isBroken = true; // rejoin and recheck the topic: a server that lost the group may have lost the topic too
      } else {
        const over = new AbortController();
        const timeUp = delay(parts.handoverMs, undefined, { signal: over.signal });
        await partitions.handOver(given, Promise.race([timeUp.catch(() => undefined), stopping]));
        over.abort();
      }
      overflow = overflow.filter(({ partition }) => partitions.has(partition));
    },
    onEnd(partition, offset) {
      if (own === current) partitions.reached(partition, offset);
    },
    onTrouble(error) {
      if (own !== current) return;
      needsProbe = true;
      isBroken ||= hasCode(error, CODES.fatal);
    },
  });

  /** Close a consumer with a timeout, because closing can block for a long time while the server is unreachable. */
  const leave = (consumer: ConsumerSession): Promise<void> =>
    withinTime({ timeoutMs: parts.timeoutMs }, () => consumer.close()).catch(() => undefined);

  /**
   * Discard the consumer so that the next poll rejoins the group. Its partitions are reassigned, possibly to this
   * source.
   */
  const drop = (): void => {
    const dropped = session;
    session = undefined;
    current = undefined;
    isJoined = false;
    isBroken = false;
    paused.clear();
    overflow = [];
    partitions.lose();
    parts.onMissing();
    if (dropped !== undefined) void leave(dropped);
  };

  const push = (messages: readonly KafkaMessage[]): void => {
    const arrivals = partitions.receive(messages);
    arrived += arrivals.length;
    inflow.push(arrivals);
  };

  /**
   * Decide whether to pause all partitions. Pausing discards librdkafka's prefetched messages, so do not pause if the
   * buffer is only briefly full.
   */
  const noteRoom = (room: number): void => {
    if (room > 0) {
      fullSinceMs = undefined;
      shouldPauseAll = false;
      return;
    }
    fullSinceMs ??= performance.now();
    const isLong = performance.now() - fullSinceMs >= PAUSE_AFTER_FULL_MS;
    shouldPauseAll ||= !isFetching || isLong || overflow.length >= OVERFLOW_MAX;
  };

  const applyBackpressure = (consumer: ConsumerSession): void => {
    const limits = { isFull: shouldPauseAll, aheadMax: parts.aheadMax };
    const { pause, resume } = planPauses(partitions.states(), paused, limits);
    if (pause.length > 0) consumer.pause(pause);
    if (resume.length > 0) consumer.resume(resume);
    for (const partition of pause) paused.add(partition);
    for (const partition of resume) paused.delete(partition);
  };

  /**
   * Poll the consumer once, joining the group first if necessary.
   *
   * @returns the delay before the next poll, in milliseconds
   */
  const pollOnce = async (): Promise<number> => {
    if (isBroken) drop();
    if (session === undefined) {
      await parts.ensure();
      current = {};
      session = await parts.open(eventsOf(current));
      needsProbe = false;
      if (signal.aborted) return 0;
    }
    if (needsProbe) {
      needsProbe = false; // cleared first, so that an error during the probe sets it again
      await session.probe();
      inflow.worked();
    }
    const room = isFetching ? inflow.room() : 0;
    if (room > 0 && overflow.length > 0) {
      const messages = overflow.slice(0, room);
      overflow = overflow.slice(room);
      push(messages);
      return 0;
    }
    noteRoom(room);
    if (room === 0 && !shouldPauseAll && !commits.isBusy()) return POLL_INTERVAL_MS;
    applyBackpressure(session);
    const messages = await session.take(room === 0 ? 1 : Math.min(room, BATCH_MAX));
    if (parts.commitsEnds && isFetching && messages.length + overflow.length === 0)
      partitions.commitEnds();
    if (messages.length === 0) return commits.isBusy() ? COMMIT_POLL_INTERVAL_MS : POLL_INTERVAL_MS;
    inflow.worked();
    if (room > 0) push(messages);
    else if (isFetching) overflow = [...overflow, ...messages];
    return room > 0 ? 0 : COMMIT_POLL_INTERVAL_MS;
  };

  const loop = async (): Promise<void> => {
    let failures = 0;
    while (!signal.aborted) {
      try {
        const waitMs = await pollOnce();
        failures = 0;
        if (waitMs > 0) await sleep(waitMs, { signal });
      } catch (error) {
        needsProbe = true;
        inflow.failed(classifyKafkaError(error));
        isBroken ||= hasCode(error, CODES.fatal, CODES.unknownTopic);
        failures += 1;
        await sleep(exponentialDelayMs(SOURCE_BACKOFF, failures), { signal });
      }
    }
  };
  const looping = loop();

  /**
   * Whether all assigned partitions are fetched to their end, ignoring those that are paused, revoked or blocked by a
   * full buffer.
   */
  const isAtEnd = async (consumer: ConsumerSession): Promise<boolean> => {
    if (inflow.room() === 0) return true;
    if (overflow.length > 0) return false;
    const open = partitions
      .states()
      .filter(({ partition, isLeaving }) => !isLeaving && !paused.has(partition));
    const ends = await Promise.all(open.map(({ partition }) => consumer.endOf(partition)));
    return open.every(({ next }, at) => next !== undefined && next >= (ends[at] ?? 0));
  };

  return {
    leaseMs: undefined,
    async isEmpty() {
      for (let checks = 0; checks < EMPTY_CHECKS; checks += 1) {
        if (signal.aborted) return true;
        const before = arrived;
        const isEnd =
          session !== undefined &&
          isJoined &&
          !needsProbe &&
          (await isAtEnd(session).catch(() => false));
        await sleep(POLL_INTERVAL_MS, { signal });
        if (!isEnd || arrived > before) return false;
      }
      return true;
    },
    async pause() {
      isFetching = false;
    },
    async close() {
      stopped.abort();
      await looping;
      while (commits.isBusy()) {
        await session?.take(1).catch(() => undefined); // poll for the commit result; any message returned is left for the next owner
        await delay(COMMIT_POLL_INTERVAL_MS);
      }
      if (session !== undefined) await leave(session);
      partitions.lose();
    },
  };
}
