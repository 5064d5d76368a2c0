/**
 * Tracks the settled offsets of a partition. Offsets arrive in ascending order, with gaps from transaction markers or
 * deleted records, and may be settled in any order. Only unsettled offsets are stored, so memory is bounded by the
 * consumer's window.
 */
export interface PartitionProgress {
  received(offset: number): void;
  settled(offset: number): void;
  /** Record that the partition has been fetched up to this offset. */
  reached(offset: number): void;
  /**
   * The offset to commit: the first unsettled one, where the next owner resumes. Undefined until a message is received.
   */
  committable(): number | undefined;
  /** The next offset to fetch; undefined until a message is received or an end is reached. */
  next(): number | undefined;
  /** The distance from the first unsettled offset to the end of the received offsets. */
  ahead(): number;
}

export function createPartitionProgress(): PartitionProgress {
  /** The unsettled offsets. They are in ascending order, since a set keeps insertion order. */
  const unsettled = new Set<number>();
  let received: number | undefined;
  let next: number | undefined;
  const committable = (): number | undefined => {
    const [first] = unsettled;
    return first ?? received;
  };
  return {
    received(offset) {
      unsettled.add(offset);
      received = offset + 1;
      next = Math.max(next ?? 0, received);
    },
    settled: (offset) => void unsettled.delete(offset),
    reached(offset) {
      next = Math.max(next ?? 0, offset);
    },
    committable,
    next: () => next,
    ahead: () => (received ?? 0) - (committable() ?? 0),
  };
}
