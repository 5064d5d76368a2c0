/**
 * Detects partitions that librdkafka will never fetch. If its request for the group's offsets fails, such as while the
 * coordinator moves, it may keep the new partitions without starting them, and its other partitions look healthy.
 */
export interface UnstartedPartitions {
  /** Record a failed request for the offsets of the partitions that have not answered yet. librdkafka may still retry it. */
  suspect(): void;
  /** Whether one of them has since been silent for the whole wait, without being paused. */
  isStuck(): boolean;
  /** Forget all suspicions, because the consumer is being replaced. */
  clear(): void;
}

export function watchUnstartedPartitions(deps: {
  /** The assigned partitions that have returned neither a record nor their end. */
  readonly unanswered: () => readonly number[];
  readonly isPaused: (partition: number) => boolean;
  readonly waitMs: number;
}): UnstartedPartitions {
  const silentSinceMs = new Map<number, number>();
  return {
    suspect() {
      for (const partition of deps.unanswered()) silentSinceMs.set(partition, performance.now());
    },
    isStuck() {
      if (silentSinceMs.size === 0) return false;
      const unanswered = new Set(deps.unanswered());
      const nowMs = performance.now();
      for (const partition of silentSinceMs.keys()) {
        if (!unanswered.has(partition)) silentSinceMs.delete(partition);
        else if (deps.isPaused(partition)) silentSinceMs.set(partition, nowMs);
      }
      return [...silentSinceMs.values()].some((sinceMs) => nowMs - sinceMs >= deps.waitMs);
    },
    clear: () => silentSinceMs.clear(),
  };
}
