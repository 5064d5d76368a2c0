import type { KafkaMessage } from "./kafka-client.ts";

/** How long a slow consumer reads the same partitions while others have a backlog. */
const TURN_MS = 2_000;
/** librdkafka fetches this much of a partition at once, so a consumer that reads it within a turn moves on by itself. */
const FETCH_BYTES = 1_048_576;

/**
 * Shares a slow consumer among its partitions. librdkafka returns all that it fetched of one partition before the next,
 * and after a pause it starts with the same partition again, so the others could stay unread for minutes. A partition
 * that has had its turn therefore rests until every other one has had a turn or reached its end.
 */
export interface PartitionTurns {
  read(messages: readonly KafkaMessage[]): void;
  reachedEnd(partition: number): void;
  /** Note that partitions were resumed or assigned. Each reports its end again if it has no backlog. */
  restarted(partitions: readonly number[]): void;
  /** Note that the buffer is full, and whether all partitions are paused because of it. */
  full(isPaused: boolean): void;
  /** The partitions to keep paused, of those that could otherwise be fetched. */
  resting(partitions: readonly number[]): ReadonlySet<number>;
}

export function createPartitionTurns(nowMs = () => performance.now()): PartitionTurns {
  const atEnd = new Set<number>();
  /** The partitions that have had their turn in this round, and those that needed none. */
  const [resting, caughtUp] = [new Set<number>(), new Set<number>()];
  const newTurn = () => ({ startMs: nowMs(), read: new Set<number>(), bytes: 0, wasPaused: false });
  let turn = newTurn();
  let lastFullMs = Number.NEGATIVE_INFINITY;

  return {
    read(messages) {
      if (turn.read.size === 0) turn = newTurn();
      for (const { partition, value } of messages) {
        atEnd.delete(partition);
        turn.read.add(partition);
        turn.bytes += value?.byteLength ?? 0;
      }
    },
    reachedEnd(partition) {
      atEnd.add(partition);
      caughtUp.add(partition);
      turn.read.delete(partition);
    },
    restarted(partitions) {
      for (const partition of partitions) atEnd.delete(partition);
    },
    full(isPaused) {
      lastFullMs = nowMs();
      turn.wasPaused ||= isPaused;
    },
    resting(partitions) {
      if (nowMs() - turn.startMs >= TURN_MS) {
        if (resting.size > 0 || turn.wasPaused || turn.bytes < FETCH_BYTES)
          for (const partition of turn.read) resting.add(partition);
        turn = newTurn();
      }
      const isWaiting = (one: number) => !resting.has(one) && !atEnd.has(one) && !caughtUp.has(one);
      // A buffer with room also ends the round, so that a partition that never answers cannot stop the others.
      if (nowMs() - lastFullMs >= TURN_MS || !partitions.some(isWaiting)) resting.clear();
      if (resting.size === 0) caughtUp.clear();
      return resting;
    },
  };
}
