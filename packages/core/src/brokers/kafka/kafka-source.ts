import { setTimeout as delay } from "node:timers/promises";
import { exponentialDelayMs } from "../../kernel/exponential-delay.ts";
import { sleep } from "../../kernel/wait.ts";
import { withinTime } from "../../kernel/within-time.ts";
import type { BrokerSource } from "../broker-driver.ts";
import type { SizedInflow } from "../byte-window.ts";
import { BrokerNotReadyError, BrokerUnavailableError, isAddressMissing } from "../errors.ts";
import { SOURCE_BACKOFF } from "../source-backoff.ts";
import { withCommitRetries } from "./commit-retries.ts";
import { createExpiryCheck } from "./expired-records.ts";
import { createFetchHealth } from "./fetch-health.ts";
import type { KafkaMessage } from "./kafka-client.ts";
import type { ConsumerEvents, ConsumerSession } from "./kafka-consumer.ts";
import { CODES, classifyKafkaError, hasCode, NAME } from "./kafka-errors.ts";
import { createKafkaPartitions } from "./kafka-partitions.ts";
import { createOffsetCommits } from "./offset-commits.ts";
import { createPartitionTurns } from "./partition-turns.ts";
import { planPauses } from "./plan-pauses.ts";
import { createPollTimer } from "./poll-timer.ts";
import { watchUnstartedPartitions } from "./unstarted-partitions.ts";

interface OpenSession extends ConsumerSession {
  /** The number of partitions that `open` has checked, if it matters. The session is replaced when that number changes. */
  readonly partitions?: number | undefined;
}

export interface KafkaSourceParts {
  readonly ensure: () => Promise<void>;
  /** Called when the topic may have been deleted. */
  readonly onMissing: () => void;
  readonly open: (events: ConsumerEvents) => Promise<OpenSession>;
  /** Which of the assigned partitions to read; default all. The others stay paused, and get no offsets. */
  readonly owns?: ((partition: number) => boolean) | undefined;
  readonly timeoutMs: number;
  /** How long a revoked partition is kept while its in-flight messages are settled. */
  readonly handoverMs: number;
  /** How many offsets of a partition may be fetched past its first unsettled one. */
  readonly aheadMax: number;
  /** Whether this source replaces one that was refused, so that every partition must answer before it is healthy. */
  readonly wasRefused?: boolean;
}

/** How often librdkafka is polled for fetched messages. */
const POLL_INTERVAL_MS = 20;
/** The first polling interval while a commit is in flight, since its result arrives through the same poll. */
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
/** The minimum time without a record or a partition's end, after which the consumer is asked to prove that it can fetch. */
const QUIET_MS = 10_000;
/** After this many quiet periods in a row, the consumer is failing even if librdkafka has reported nothing. */
const QUIET_PERIODS_MAX = 3;
/** How often the number of partitions is checked, if it matters. */
const RECOUNT_MS = 5_000;

/**
 * Create a source that consumes as a consumer group member. A nacked message stays in the local buffer at the head of
 * its subject, while other subjects of its partition continue. The committed offset does not advance past that message,
 * so no unsettled message is skipped. A revoked partition is given up once its in-flight messages are settled, or after
 * `handoverMs`.
 */
export function createKafkaSource(inflow: SizedInflow, parts: KafkaSourceParts): BrokerSource {
  const stopped = new AbortController();
  const { signal } = stopped;
  const paused = new Set<number>();
  let session: OpenSession | undefined;
  /** Identifies the current consumer; events from earlier ones are ignored. */
  let current: object | undefined;
  let isFetching = true;
  /** A member is `admitted` until its first assignment, and a `standby` once it has long had no partitions. */
  let membership: "joining" | "admitted" | "assigned" | "standby" = "joining";
  let isRecreated = false;
  /** Whether the next poll first probes the server, because librdkafka or a call reported an error. */
  let needsProbe = false;
  let countedAtMs = 0;
  let isBroken = false;
  /** Messages that do not fit the buffer: they were larger than expected, or came with a poll for a commit result. */
  let overflow: KafkaMessage[] = [];
  let fullSinceMs: number | undefined;
  let shouldPauseAll = false;
  let arrived = 0;
  let commitStartedMs = 0;
  /** Partition ends that apply once the messages before them have been pushed. */
  const ends = new Map<number, number>();
  /** The partitions that have returned a message or their end during the current poll. */
  const answered = new Set<number>();
  const quietMs = Math.max(QUIET_MS, 2 * parts.timeoutMs);
  const health = createFetchHealth(inflow, { quietMs, wasRefused: parts.wasRefused });
  const turns = createPartitionTurns();
  const timer = createPollTimer(inflow, signal);
  const checkExpiry = createExpiryCheck(
    inflow,
    async (partition) => session?.startOf(partition) ?? Promise.reject(new Error("no consumer")),
    signal,
  );

  const commits = createOffsetCommits(
    withCommitRetries({
      async commit(offsets) {
        commitStartedMs = performance.now();
        timer.wake();
        await session?.commit(offsets);
      },
      isAssigned: (partition): boolean => partitions.has(partition),
      isLeaving: (): boolean =>
        signal.aborted || partitions.states().some((state) => state.isLeaving),
      timeoutMs: parts.timeoutMs,
      handoverMs: parts.handoverMs,
    }),
  );
  const partitions = createKafkaPartitions(inflow, commits);
  const unstarted = watchUnstartedPartitions({
    unanswered: () =>
      partitions.states().flatMap(({ partition, next }) => (next === undefined ? partition : [])),
    isPaused: (partition) => paused.has(partition),
    waitMs: quietMs,
  });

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
    onAdmitted() {
      if (own === current && membership === "joining") membership = "admitted";
    },
    onAssigned(assigned) {
      if (own !== current) return;
      const given = assigned.filter((partition) => parts.owns?.(partition) ?? true);
      const foreign = assigned.filter((partition) => !given.includes(partition));
      if (foreign.length > 0) session?.pause(foreign);
      countedAtMs = -Infinity; // added partitions cause an assignment
      partitions.assign(given);
      resumeAssigned(given);
      turns.restarted(given);
      if (given.length > 0 || membership !== "standby") membership = "assigned";
      health.stirred();
    },
    async onRevoked(given, isLost) {
      if (own !== current) return;
      if (isLost) {
        partitions.lose(given);
        // Keep the consumer, which rejoins by itself. A new one would leave the group waiting a lease for this member.
        membership = "joining";
        parts.onMissing(); // a server that lost the group may have lost the topic too
        needsProbe = true;
      } else {
        const over = new AbortController();
        const timeUp = delay(parts.handoverMs, undefined, { signal: over.signal });
        await partitions.handOver(given, Promise.race([timeUp.catch(() => undefined), stopping]));
        over.abort();
      }
      overflow = overflow.filter(({ partition }) => partitions.has(partition));
      for (const partition of given) ends.delete(partition);
      health.stirred();
    },
    onEnd(partition, offset) {
      if (own !== current || !partitions.has(partition)) return;
      ends.set(partition, offset);
      answered.add(partition);
    },
    onReset(partition, offset) {
      if (own === current) void checkExpiry(partition, offset);
    },
    onRecreated() {
      isRecreated ||= own === current;
    },
    onOffsetsFailed() {
      if (own === current) unstarted.suspect();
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
    membership = "joining";
    isRecreated = false;
    isBroken = false;
    unstarted.clear();
    paused.clear();
    ends.clear();
    overflow = [];
    partitions.lose();
    parts.onMissing();
    if (dropped !== undefined) void leave(dropped);
  };

  const push = (messages: readonly KafkaMessage[]): void => {
    const arrivals = partitions.receive(messages);
    arrived += arrivals.length;
    turns.read(messages);
    if (arrivals.length > 0) inflow.push(arrivals);
    if (overflow.length > 0) return;
    for (const [partition, end] of ends) {
      partitions.reached(partition, end);
      turns.reachedEnd(partition);
    }
    ends.clear();
  };

  /** Push as much of the overflow as fits. The rest stays unparsed, outside the heap. */
  const pushFitting = (room: number): void => {
    let bytesLeft = inflow.roomBytes?.() ?? Infinity;
    let count = 0;
    do bytesLeft -= overflow[count++]?.value?.byteLength ?? 0;
    while (bytesLeft > 0 && count < Math.min(room, overflow.length));
    push(overflow.splice(0, count));
  };

  /** The partitions that are neither paused nor being revoked. */
  const fetching = (): readonly number[] =>
    partitions
      .states()
      .filter(({ partition, isLeaving }) => !isLeaving && !paused.has(partition))
      .map(({ partition }) => partition);

  /**
   * Make every partition report its next record, its end or its error again. librdkafka reports an end or a denial only
   * once per resume, and the client drops an error that follows a message in the same poll.
   */
  const refetch = (consumer: ConsumerSession): void => {
    const all = fetching();
    if (all.length === 0) return;
    consumer.pause(all);
    consumer.resume(all);
  };

  /** Look for the reason why nothing was fetched for a quiet period. */
  const checkQuiet = async (consumer: ConsumerSession): Promise<void> => {
    const periods = health.checkQuiet();
    if (periods === 0) return;
    const isJoined = membership !== "joining";
    if (isJoined && partitions.states().length === 0) {
      await consumer.probe(); // a missing or hidden topic also leaves a member without partitions
      if (membership === "joining" || partitions.states().length > 0) return;
      membership = "standby";
      return health.stoodBy();
    }
    if (isJoined && fetching().length === 0) return health.stirred();
    if (health.failures() > 0) needsProbe = true;
    else if (periods < QUIET_PERIODS_MAX) refetch(consumer);
    else throw silenceError(isJoined, periods * quietMs);
  };

  /** Continue at the start of a recreated topic. */
  const restart = async (consumer: ConsumerSession): Promise<void> => {
    isRecreated = false;
    ends.clear();
    push(overflow.splice(0));
    partitions.restart();
    await consumer.rewind(partitions.states().map(({ partition }) => partition));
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
    turns.full(shouldPauseAll);
  };

  const applyBackpressure = (consumer: ConsumerSession): void => {
    const { aheadMax } = parts;
    const states = partitions.states();
    // A partition that is held back by an unsettled message cannot take a turn, so the others do not wait for it.
    const ready = states
      .filter(({ ahead, isLeaving }) => !isLeaving && ahead < aheadMax / 2)
      .map(({ partition }) => partition);
    const limits = { isFull: shouldPauseAll, aheadMax, resting: turns.resting(ready) };
    const { pause, resume } = planPauses(states, paused, limits);
    turns.restarted(resume);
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
      health.stirred();
      if (signal.aborted) return 0;
    }
    needsProbe ||= session.partitions !== undefined && performance.now() - countedAtMs > RECOUNT_MS;
    if (needsProbe) {
      needsProbe = false; // cleared first, so that an error during the probe sets it again
      await parts.ensure();
      const count = await session.probe();
      countedAtMs = performance.now();
      if (count !== (session.partitions ?? count)) {
        drop();
        return 0;
      }
      if (health.failures() > 0) refetch(session);
    }
    if (isRecreated) await restart(session);
    const room = isFetching ? inflow.room() : 0;
    if (room > 0 && overflow.length > 0) {
      pushFitting(room);
      return 0;
    }
    noteRoom(room);
    if (room === 0) timer.wakeOnRoom();
    if (room === 0 && !shouldPauseAll && !commits.isBusy()) return POLL_INTERVAL_MS;
    applyBackpressure(session);
    answered.clear();
    const messages = await session.take(room === 0 ? 1 : Math.min(room, BATCH_MAX));
    // Messages from the new topic's old offsets would overtake those before them.
    if (isRecreated) return 0;
    for (const { partition, offset } of messages) {
      answered.add(partition);
      if (offset >= (ends.get(partition) ?? Infinity)) ends.delete(partition);
    }
    if (answered.size > 0) health.fetched(answered, fetching);
    if (!isFetching) ends.clear(); // the messages before them are discarded
    if (room > 0 || isFetching)
      overflow.push(...messages.filter(({ partition }) => partitions.has(partition)));
    if (room > 0) pushFitting(room);
    isBroken ||= unstarted.isStuck();
    if (room > 0 && messages.length > 0) return 0;
    await checkQuiet(session);
    if (!commits.isBusy()) return POLL_INTERVAL_MS;
    // Poll less often as a commit takes longer, because each poll of a full buffer adds a message to the overflow.
    const commitMs = performance.now() - commitStartedMs;
    return Math.min(POLL_INTERVAL_MS, Math.max(COMMIT_POLL_INTERVAL_MS, commitMs / 4));
  };

  const loop = async (): Promise<void> => {
    while (!signal.aborted) {
      try {
        await timer.wait(await pollOnce());
      } catch (error) {
        needsProbe = true;
        health.failed(classifyKafkaError(error));
        const cause = (error as Error | undefined)?.cause;
        isBroken ||=
          isAddressMissing(error) ||
          [error, cause].some((one) => hasCode(one, CODES.fatal, CODES.unknownTopic));
        await sleep(exponentialDelayMs(SOURCE_BACKOFF, health.failures()), { signal });
      }
    }
  };
  const looping = loop();

  /**
   * Whether all assigned partitions are fetched to their end, ignoring those that are revoked, or blocked by unsettled
   * messages. A partition that is paused but about to be resumed is not blocked.
   */
  const isAtEnd = async (consumer: ConsumerSession): Promise<boolean> => {
    if (inflow.room() === 0) return true;
    const last = new Map<number, number>();
    const assigned = partitions.states().map(({ partition }) => partition);
    await Promise.all(assigned.map(async (one) => last.set(one, await consumer.endOf(one))));
    const states = partitions.states();
    const { pause, resume } = planPauses(states, paused, {
      isFull: false,
      aheadMax: parts.aheadMax,
    });
    const isBlocked = (partition: number) =>
      paused.has(partition) ? !resume.includes(partition) : pause.includes(partition);
    return (
      overflow.length === 0 &&
      states.every(
        ({ partition, next = -1 }) =>
          isBlocked(partition) || next >= (last.get(partition) ?? Infinity),
      )
    );
  };

  return {
    leaseMs: undefined,
    isStandby: () => membership === "standby",
    async isEmpty() {
      for (let checks = 0; checks < EMPTY_CHECKS; checks += 1) {
        const before = arrived;
        await sleep(POLL_INTERVAL_MS, { signal });
        if (signal.aborted) return true;
        const isEnd =
          session !== undefined &&
          (membership === "assigned" || membership === "standby") &&
          !needsProbe &&
          (await isAtEnd(session).catch(() => false));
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

function silenceError(isJoined: boolean, silentMs: number): Error {
  const time = `${Math.round(silentMs / 1_000)} s`;
  return isJoined
    ? new BrokerUnavailableError(NAME, `no partition has answered a fetch for ${time}`)
    : new BrokerNotReadyError(
        NAME,
        `the consumer has not been admitted to its group for ${time}; check that the server and the group's other members use the same groupProtocol`,
      );
}
