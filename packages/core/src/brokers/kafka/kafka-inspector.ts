import { openAdmin } from "./kafka-admin.ts";
import type {
  KafkaDescription,
  KafkaGroupOffsets,
  KafkaOffsets,
  KafkaPackage,
  KafkaPartition,
  KafkaResult,
  KafkaSettings,
} from "./kafka-client.ts";

/** Kafka's codes for the start and the end of a partition, and for the isolation level that consumers use. */
const EARLIEST = -2;
const LATEST = -1;
const READ_COMMITTED = 1;

/** A consumer group on a topic. */
export interface GroupOnTopic {
  readonly group: string;
  readonly topic: string;
  readonly partitions: number;
  /** Whether the group skips the existing records of a partition for which it has no offset. */
  readonly startsAtEnd: boolean;
}

/** Queries topics and groups without joining or creating any. Methods throw the Kafka client's own errors. */
export interface KafkaInspector {
  /**
   * The number of offsets that the group has not committed. This exceeds the number of records if the topic is
   * compacted or transactional.
   */
  lag(of: GroupOnTopic): Promise<number>;
  /** The codes of the ACL operations that the account has on a topic; undefined if the server does not report them. */
  operationsOn(topic: string): Promise<readonly number[] | undefined>;
  /**
   * Rejects if the account may not see the group's offsets. The client's `describeGroups` is not used, although it
   * returns more, because it crashes the process on any error.
   */
  checkGroup(group: string, topic: string): Promise<void>;
  close(): Promise<void>;
}

/** Create an inspector, which connects on first use. */
export function openInspector(
  client: KafkaPackage,
  settings: KafkaSettings,
  timeout: number,
): KafkaInspector {
  const { request, close } = openAdmin(
    client,
    { ...settings, "allow.auto.create.topics": false },
    timeout,
  );
  const committedOf = async (groupId: string, partitions: readonly KafkaPartition[]) => {
    const [found = { partitions: [] }] = await request<readonly KafkaGroupOffsets[]>(
      (admin, answer) =>
        admin.listConsumerGroupOffsets([{ groupId, partitions }], { timeout }, answer),
    );
    return byPartition(checked(found).partitions);
  };
  return {
    async lag({ group, topic, partitions: count, startsAtEnd }) {
      const partitions = Array.from({ length: count }, (_, partition) => ({ topic, partition }));
      const offsetsAt = async (timestamp: number) => {
        const specs = partitions.map((partition) => ({ ...partition, offset: { timestamp } }));
        const options = { timeout, isolationLevel: READ_COMMITTED };
        return byPartition(
          await request<KafkaOffsets>((admin, answer) => admin.listOffsets(specs, options, answer)),
        );
      };
      const committed = await committedOf(group, partitions);
      const starts = await offsetsAt(EARLIEST);
      let lag = 0;
      for (const [partition, end] of await offsetsAt(LATEST)) {
        const start = starts.get(partition) ?? 0;
        const offset = committed.get(partition) ?? -1;
        const isValid = offset >= start && offset <= end;
        if (isValid || !startsAtEnd) lag += Math.max(0, end - (isValid ? offset : start));
      }
      return lag;
    },
    async operationsOn(topic) {
      const [found = {}] = await request<readonly KafkaDescription[]>((admin, answer) =>
        admin.describeTopics([topic], { timeout, includeAuthorizedOperations: true }, answer),
      );
      return checked(found).authorizedOperations;
    },
    checkGroup: async (group, topic) => void (await committedOf(group, [{ topic, partition: 0 }])),
    close,
  };
}

function byPartition(offsets: KafkaOffsets): ReadonlyMap<number, number> {
  return new Map(offsets.map(checked).map(({ partition, offset = -1 }) => [partition, offset]));
}

/**
 * Throw the error of one part of a response. Even a successful response can hold an error for each topic, group or
 * partition.
 */
function checked<Part extends KafkaResult>(part: Part): Part {
  if (!part.error?.code) return part;
  throw Object.assign(new Error(part.error.message), { code: part.error.code });
}
