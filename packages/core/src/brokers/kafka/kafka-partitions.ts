import { createBroadcast } from "../broadcast.ts";
import type { Arrival, Inflow } from "../broker-driver.ts";
import type { KafkaMessage } from "./kafka-client.ts";
import { headerEntries } from "./kafka-header-entries.ts";
import type { OffsetCommits } from "./offset-commits.ts";
import { createPartitionProgress, type PartitionProgress } from "./partition-progress.ts";
import type { PartitionState } from "./plan-pauses.ts";

/** An assigned partition and its unsettled messages. */
interface AssignedPartition {
  readonly partition: number;
  readonly progress: PartitionProgress;
  /**
   * Fetched messages that are neither settled nor released, with their offsets. A message has no offset once the
   * partition's log no longer contains it.
   */
  readonly unsettled: Map<Arrival, number | undefined>;
  isLeaving: boolean;
  /** The last offset passed to `commits`, unless that commit failed. */
  committed?: number;
}

/** Tracks a consumer's assigned partitions, their unsettled messages and their committable offsets. */
export interface KafkaPartitions {
  assign(partitions: readonly number[]): void;
  has(partition: number): boolean;
  /**
   * Register fetched messages. Messages of unassigned or revoked partitions are dropped, since the next owner fetches
   * them.
   */
  receive(messages: readonly KafkaMessage[]): readonly Arrival[];
  /**
   * Record that every message before this offset has been passed to `receive`, and commit as far as possible. This moves
   * the group past a transaction's marker, and gives it an offset in a partition from which it has read nothing.
   */
  reached(partition: number, offset: number): void;
  /** Start every partition again at offset 0, because the topic was recreated. Buffered messages are still delivered. */
  restart(): void;
  /**
   * Give up revoked partitions. Drops their buffered messages, then waits until the in-flight messages are settled (or
   * `isOver` resolves) and their offsets are committed. Messages still unsettled are then marked lost.
   */
  handOver(partitions: readonly number[], isOver: Promise<void>): Promise<void>;
  /** Drop partitions without waiting, and mark their unsettled messages lost. Default: all partitions. */
  lose(partitions?: readonly number[]): void;
  states(): readonly (PartitionState & { readonly next: number | undefined })[];
}

export function createKafkaPartitions(inflow: Inflow, commits: OffsetCommits): KafkaPartitions {
  const all = new Map<number, AssignedPartition>();
  const changes = createBroadcast();

  const commit = (owned: AssignedPartition, offset: number): Promise<void> => {
    owned.committed = offset;
    return commits.commit(owned.partition, offset).catch((error: unknown) => {
      owned.committed = undefined;
      throw error;
    });
  };

  /** If the log has moved back to this offset, keep the messages from there on from committing their old offsets. */
  const noteRewind = (owned: AssignedPartition, offset: number): void => {
    if (offset >= (owned.progress.next() ?? 0)) return;
    commits.forget(owned.partition);
    owned.committed = undefined;
    for (const [arrival, old = -1] of owned.unsettled)
      if (old >= offset) owned.unsettled.set(arrival, undefined);
  };

  const reached: KafkaPartitions["reached"] = (partition, offset) => {
    const owned = all.get(partition);
    if (owned === undefined || owned.isLeaving) return;
    noteRewind(owned, offset);
    owned.progress.reached(offset);
    const committable = owned.progress.committable() ?? offset;
    // A failed commit is repeated at the next end, and a persistent failure surfaces in the next message's commit.
    if (committable !== owned.committed) commit(owned, committable).catch(() => undefined);
  };

  const toArrival = (owned: AssignedPartition, message: KafkaMessage): Arrival => {
    const { topic, partition, offset, timestamp, key, value } = message;
    const rawHeaders = headerEntries(message);
    let redeliveries = 0;
    /** Stop tracking the message. Returns false if it was already settled or lost. */
    const done = (): boolean => {
      const was = owned.unsettled.delete(arrival);
      changes.notify();
      return was;
    };
    const arrival: Arrival = {
      body: value ?? Buffer.alloc(0),
      headers: Object.fromEntries(rawHeaders.map(toText)),
      details: () => ({
        rawHeaders,
        properties: { key, topic, partition, offset, timestamp, isTombstone: value === null },
      }),
      redeliveries: undefined,
      async ack() {
        const isInLog = owned.unsettled.get(arrival) !== undefined;
        if (!done() || !isInLog) return;
        owned.progress.settled(offset);
        const committable = owned.progress.committable() ?? 0;
        // Commit only if the offset can advance past this message. While an earlier message is unsettled it cannot, and
        // that message's commit will cover this one.
        if (committable > offset) await commit(owned, committable);
      },
      async requeue() {
        if (owned.isLeaving && done()) return { kind: "returned" };
        redeliveries += 1;
        return { kind: "kept", redeliveries };
      },
      async release() {
        done();
      },
    };
    noteRewind(owned, offset);
    owned.unsettled.set(arrival, offset);
    owned.progress.received(offset);
    return arrival;
  };

  const lose: KafkaPartitions["lose"] = (partitions = [...all.keys()]) => {
    for (const partition of partitions) {
      const owned = all.get(partition);
      if (owned === undefined) continue;
      all.delete(partition);
      commits.forget(partition);
      owned.isLeaving = true;
      const lost = [...owned.unsettled.keys()];
      owned.unsettled.clear();
      inflow.lost(lost);
    }
    changes.notify();
  };

  return {
    assign(partitions) {
      for (const partition of partitions) {
        const progress = createPartitionProgress();
        all.set(partition, { partition, progress, unsettled: new Map(), isLeaving: false });
      }
    },
    has: (partition) => all.has(partition),
    receive: (messages) =>
      messages.flatMap((message) => {
        const owned = all.get(message.partition);
        return owned === undefined || owned.isLeaving ? [] : [toArrival(owned, message)];
      }),
    reached,
    restart() {
      for (const owned of all.values()) {
        noteRewind(owned, 0);
        owned.committed = undefined; // the server deleted the group's offsets with the topic
        reached(owned.partition, 0);
      }
    },
    async handOver(partitions, isOver) {
      const leaving = partitions.flatMap((partition) => all.get(partition) ?? []);
      for (const owned of leaving) {
        owned.isLeaving = true;
        for (const arrival of inflow.recall([...owned.unsettled.keys()]))
          owned.unsettled.delete(arrival);
      }
      let isTimeUp = false;
      const timeUp = isOver.then(() => {
        isTimeUp = true;
      });
      while (!isTimeUp && leaving.some(({ unsettled }) => unsettled.size > 0)) {
        await Promise.race([changes.next(), timeUp]);
      }
      await commits.idle();
      lose(partitions);
    },
    lose,
    states: () =>
      [...all.values()].map(({ partition, progress, isLeaving }) => ({
        partition,
        isLeaving,
        ahead: progress.ahead(),
        next: progress.next(),
      })),
  };
}

function toText([name, value]: readonly [string, Buffer | string]): readonly [string, string] {
  return [name, typeof value === "string" ? value : value.toString("utf8")];
}
