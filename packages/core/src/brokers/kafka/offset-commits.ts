/**
 * Batches offset commits: one request is in flight at a time, and offsets that arrive meanwhile go into the next
 * request.
 */
export interface OffsetCommits {
  /**
   * Commit a partition's offset. A later offset may be committed in its place.
   *
   * @returns once the broker has stored the offset, or the partition was dropped with `forget`
   * @throws whatever `send` throws
   */
  commit(partition: number, offset: number): Promise<void>;
  /** Drop the unsent offset of a partition that is no longer assigned. Sending it could rewind the new owner. */
  forget(partition: number): void;
  /** Whether a commit is pending or in flight. */
  isBusy(): boolean;
  /** Resolves once all commits have finished, successfully or not. */
  idle(): Promise<void>;
}

/** @param send commits offsets by partition */
export function createOffsetCommits(
  send: (offsets: ReadonlyMap<number, number>) => Promise<void>,
): OffsetCommits {
  let waiting = new Map<number, number>();
  /** The next request, which has not been sent yet. */
  let next: Promise<void> | undefined;
  let current: Promise<void> = Promise.resolve();
  let busy = 0;

  const sendWaiting = async (before: Promise<void>): Promise<void> => {
    busy += 1;
    try {
      await before.catch(() => undefined); // ignored here, because the previous request's callers receive its error
      next = undefined;
      const offsets = waiting;
      waiting = new Map();
      if (offsets.size > 0) await send(offsets);
    } finally {
      busy -= 1;
    }
  };

  return {
    commit(partition, offset) {
      waiting.set(partition, Math.max(offset, waiting.get(partition) ?? 0));
      if (next === undefined) {
        next = sendWaiting(current);
        current = next;
      }
      return next;
    },
    isBusy: () => busy > 0,
    forget: (partition) => void waiting.delete(partition),
    async idle() {
      for (let last: Promise<void> | undefined; last !== current; ) {
        last = current;
        await last.catch(() => undefined);
      }
    },
  };
}
