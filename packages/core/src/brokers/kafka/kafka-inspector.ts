import type { GroupStart } from "../broker-address.ts";
import { type GroupOffsets, openGroupOffsets } from "./group-offsets.ts";
import { openAdmin } from "./kafka-admin.ts";
import type {
  KafkaDescription,
  KafkaOffsets,
  KafkaPackage,
  KafkaPartition,
  KafkaResult,
  KafkaSettings,
} from "./kafka-client.ts";
import { CODES, hasCode } from "./kafka-errors.ts";

/** Kafka's codes for the start and the end of a partition, and for the isolation level that consumers use. */
export const EARLIEST = -2;
export const LATEST = -1;
export const READ_COMMITTED = 1;

/** A consumer group on a topic. */
export interface GroupOnTopic {
  readonly group: string;
  readonly topic: string;
  readonly partitions: number;
  /** Whether the group skips the records that exist when it first starts. */
  readonly startsAtEnd: boolean;
  /** Which partitions the group reads; default all. */
  readonly owns?: ((partition: number) => boolean) | undefined;
}

/** The offsets from `start` up to, but not including, `end`. */
export interface OffsetRange {
  readonly start: number;
  readonly end: number;
}

/** Queries topics and groups without joining or creating any. Methods throw the Kafka client's own errors. */
export interface KafkaInspector {
  /**
   * By partition, the offsets that the group has not committed. There are more of them than records if the topic is
   * compacted or transactional.
   */
  uncommitted(of: GroupOnTopic): Promise<ReadonlyMap<number, OffsetRange>>;
  /** Whether the group has an offset on the topic. */
  hasStarted(of: Omit<GroupOnTopic, "startsAtEnd">): Promise<boolean>;
  /**
   * Commit the start or the end of every partition, unless the group already has an offset on the topic.
   *
   * @returns those offsets if only a member may commit them, because the group is already reading other topics
   */
  startGroup(
    of: Omit<GroupOnTopic, "startsAtEnd">,
    at: GroupStart,
  ): Promise<ReadonlyMap<number, number> | undefined>;
  /** The codes of the ACL operations that the account has on a topic; undefined if the server does not report them. */
  operationsOn(topic: string): Promise<readonly number[] | undefined>;
  /**
   * Rejects if the account may not see the group's offsets. The client's `describeGroups` is not used, although it
   * returns more, because it crashes the process on any error.
   */
  checkGroup(group: string, topic: string): Promise<void>;
  /** The group's committed offset on a partition, if it has one. */
  findCommitted(group: string, partition: KafkaPartition): Promise<number | undefined>;
  close(): Promise<void>;
}

/** Create an inspector, which connects on first use. */
export function openInspector(
  client: KafkaPackage,
  settings: KafkaSettings,
  timeout: number,
): KafkaInspector {
  const own = { ...settings, "allow.auto.create.topics": false };
  let admin = openAdmin(client, own, timeout);
  const partitionCounts = new Map<string, number>();
  const groups = new Map<string, GroupOffsets>();

  const offsetsOf = (group: string): GroupOffsets => {
    const offsets =
      groups.get(group) ?? openGroupOffsets(client, own, { group, timeoutMs: timeout });
    groups.set(group, offsets);
    return offsets;
  };
  /** List a topic's partitions. If their number has changed, replace the admin client, which caches it for minutes. */
  const partitionsOf = (topic: string, count: number): readonly KafkaPartition[] => {
    if ((partitionCounts.get(topic) ?? count) !== count) {
      admin.close().catch(() => undefined);
      admin = openAdmin(client, own, timeout);
    }
    partitionCounts.set(topic, count);
    return Array.from({ length: count }, (_, partition) => ({ topic, partition }));
  };
  const offsetsAt = async (timestamp: number, partitions: readonly KafkaPartition[]) => {
    const specs = partitions.map((partition) => ({ ...partition, offset: { timestamp } }));
    const options = { timeout, isolationLevel: READ_COMMITTED };
    return byPartition(
      await admin.request<KafkaOffsets>((queries, answer) =>
        queries.listOffsets(specs, options, answer),
      ),
    );
  };

  const hasStarted: KafkaInspector["hasStarted"] = async ({ group, topic, partitions }) =>
    (await offsetsOf(group).read(partitionsOf(topic, partitions))).size > 0;

  return {
    hasStarted,
    async uncommitted({ group, topic, partitions: count, startsAtEnd, owns = () => true }) {
      const partitions = partitionsOf(topic, count).filter(({ partition }) => owns(partition));
      const committed = await offsetsOf(group).read(partitions);
      const ranges = new Map<number, OffsetRange>();
      if (startsAtEnd && committed.size === 0) return ranges;
      const starts = await offsetsAt(EARLIEST, partitions);
      for (const [partition, end] of await offsetsAt(LATEST, partitions)) {
        const start = starts.get(partition) ?? 0;
        const offset = committed.get(partition) ?? -1;
        ranges.set(partition, { start: offset >= start && offset <= end ? offset : start, end });
      }
      return ranges;
    },
    async startGroup(of, at) {
      const { group, topic, partitions: count } = of;
      if (await hasStarted(of)) return undefined;
      const starts = await offsetsAt(
        at === "latest" ? LATEST : EARLIEST,
        partitionsOf(topic, count),
      );
      try {
        const offsets = [...starts].map(([partition, offset]) => ({ topic, partition, offset }));
        await offsetsOf(group).write(offsets);
        return undefined;
      } catch (error) {
        if (!hasCode(error, ...CODES.rebalancing)) throw error;
        return (await hasStarted(of)) ? undefined : starts;
      }
    },
    async operationsOn(topic) {
      const [found = {}] = await admin.request<readonly KafkaDescription[]>((queries, answer) =>
        queries.describeTopics([topic], { timeout, includeAuthorizedOperations: true }, answer),
      );
      return checked(found).authorizedOperations;
    },
    checkGroup: async (group, topic) =>
      void (await offsetsOf(group).read([{ topic, partition: 0 }])),
    findCommitted: async (group, { topic, partition }) =>
      (await offsetsOf(group).read([{ topic, partition }])).get(partition),
    close: async () =>
      void (await Promise.all([admin, ...groups.values()].map(({ close }) => close()))),
  };
}

function byPartition(offsets: KafkaOffsets): ReadonlyMap<number, number> {
  return new Map(offsets.map(checked).map(({ partition, offset = -1 }) => [partition, offset]));
}

/**
 * Throw the error of one part of a response. Even a successful response can hold an error for each topic, group or
 * partition.
 */
export function checked<Part extends KafkaResult>(part: Part): Part {
  if (!part.error?.code) return part;
  throw Object.assign(new Error(part.error.message), { code: part.error.code });
}
