/**
 * Tracks the settled offsets of a partition. Offsets arrive in ascending order, with gaps from transaction markers or
 * deleted records, and may be settled in any order. Only unsettled offsets are stored, so memory is bounded by the
 * consumer's window.
 *
 * An offset below `next` means that the log was truncated or the topic recreated. The unsettled offsets from there on
 * are then dropped, because they name other records now.
 */
export interface PartitionProgress {
  received(offset: number): void;
  settled(offset: number): void;
  /** Record that every message before this offset has been received. */
  reached(offset: number): void;
  /** The offset to commit, where the next owner resumes: the first unsettled one, or else `next`. */
  committable(): number | undefined;
  /** The next offset to fetch; undefined until a message is received or an end is reached. */
  next(): number | undefined;
  /** The distance from the first unsettled offset to the next offset to fetch. */
  ahead(): number;
}

export function createPartitionProgress(): PartitionProgress {
  /** The unsettled offsets. They are in ascending order, since a set keeps insertion order. */
  const unsettled = new Set<number>();
  let next: number | undefined;
  const committable = (): number | undefined => {
    const [first] = unsettled;
    return first ?? next;
  };
  const reached = (offset: number): void => {
    if (offset < (next ?? 0)) for (const one of unsettled) if (one >= offset) unsettled.delete(one);
    next = offset;
  };
  return {
    received(offset) {
      reached(offset);
      unsettled.add(offset);
      next = offset + 1;
    },
    settled: (offset) => void unsettled.delete(offset),
    reached,
    committable,
    next: () => next,
    ahead: () => (next ?? 0) - (committable() ?? 0),
  };
}
