export interface LedPartition {
  readonly partition: number;
  readonly isLeading: boolean;
}

/**
 * Whether a worker should lead a partition. It keeps its partitions up to its fair share, releases the highest-numbered
 * ones beyond that, and acquires more only while below it.
 */
export function mayLead(
  partition: number,
  partitions: readonly LedPartition[],
  fairShare: number,
): boolean {
  const led = partitions.filter((other) => other.isLeading).map((other) => other.partition);
  if (!led.includes(partition)) return led.length < fairShare;
  return led.filter((other) => other < partition).length < fairShare;
}
