import { InvalidConfigError } from "../../kernel/errors.ts";
import type { ShareReading } from "../share-reading.ts";

/**
 * How one share reads a topic that serves all databases. A key's partition is its hash modulo the number of partitions,
 * and its share the same hash modulo the number of shares. So if the one number divides the other, each partition holds
 * the keys of one share.
 */
export interface KafkaShare {
  /** The share's own consumer group, in place of this one. */
  groupOf(group: string): string;
  owns(partition: number): boolean;
  /** @throws {InvalidConfigError} if the number does not fit the shares, or has changed */
  checkPartitions(topic: string, partitions: number): Promise<void>;
}

/** @param declared - the broker's option `partitions`, by which a user accepts a changed number */
export function kafkaShare(reading: ShareReading, declared: number | undefined): KafkaShare {
  const { index, count } = reading.share;
  return {
    groupOf: (group) => `${group}.share-${index}-of-${count}`,
    owns: (partition) => partition % count === index - 1,
    async checkPartitions(topic, partitions) {
      if (partitions % count !== 0) {
        throw new InvalidConfigError(
          `topic '${topic}'`,
          `has ${partitions} partitions, which ${count} shares cannot divide; it needs a multiple of ${count}`,
        );
      }
      const stored = await reading.keepPartitions(topic, partitions, partitions === declared);
      if (stored === partitions) return;
      throw new InvalidConfigError(
        `topic '${topic}'`,
        `had ${stored} partitions and now has ${partitions}, so a subject's new events may overtake its unread ones; to resume reading, set 'partitions: ${partitions}' in kafkaBroker()`,
      );
    },
  };
}
