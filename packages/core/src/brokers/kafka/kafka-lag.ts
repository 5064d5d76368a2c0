import { sharedRequests } from "../shared-requests.ts";
import { type GroupOffsets, openGroupOffsets } from "./group-offsets.ts";
import { openAdmin } from "./kafka-admin.ts";
import type {
  KafkaDescription,
  KafkaError,
  KafkaMetadata,
  KafkaOffsets,
  KafkaPackage,
  KafkaPartition,
  KafkaSettings,
} from "./kafka-client.ts";
import { CODES } from "./kafka-errors.ts";
import { checked, EARLIEST, LATEST, READ_COMMITTED } from "./kafka-inspector.ts";
import { ask } from "./kafka-producer.ts";
import { openRecordCounter } from "./record-counter.ts";

/** How long the listed groups and partitions serve the readings of one round. */
const LISTING_MS = 2_000;
/** A transaction's marker has an offset, so a group that is up to date can seem to lag. Lags up to this are verified. */
const VERIFIED_LAG_MAX = 20;

export interface PartitionLag extends KafkaPartition {
  readonly committed: number | undefined;
  readonly end: number;
  /** The records from `committed`, or the start, to `end`. A large number includes transactions' markers. */
  readonly records: number;
}

export interface ListedGroup {
  readonly groupId: string;
  readonly state: number;
  readonly isSimpleConsumerGroup: boolean;
}

/** Reads other services' groups without joining one. Methods throw the client's own errors. */
export interface LagReader {
  /** Every partition of those of the topics on which the group has an offset. */
  readLag(group: string, topics: readonly string[]): Promise<readonly PartitionLag[]>;
  /** The client's `describeGroups` would also count the members, but crashes the process on any error. */
  listGroups(): Promise<readonly ListedGroup[]>;
  listTopics(): Promise<readonly string[]>;
  close(): Promise<void>;
}

interface GroupListing {
  listGroups(
    options: { readonly timeout: number },
    answer: (error: KafkaError | null, found?: { readonly groups: readonly ListedGroup[] }) => void,
  ): void;
}

type Described = KafkaDescription & {
  readonly name: string;
  readonly partitions?: readonly unknown[];
};

export async function openLagReader(
  client: KafkaPackage,
  settings: KafkaSettings,
  {
    timeoutMs: timeout,
    allowedGroup,
  }: { readonly timeoutMs: number; readonly allowedGroup: string },
): Promise<LagReader> {
  const counter = await openRecordCounter(
    client,
    { ...settings, "group.id": allowedGroup },
    timeout,
  );
  const admin = openAdmin(client, settings, timeout);
  const groups = new Map<string, GroupOffsets>();
  const listings = sharedRequests<readonly ListedGroup[]>(LISTING_MS);
  const descriptions = sharedRequests<readonly Described[]>(LISTING_MS);

  const partitionsOf = async (topics: readonly string[]): Promise<readonly KafkaPartition[]> => {
    const described = await descriptions(JSON.stringify(topics), () =>
      admin.request<readonly Described[]>((queries, answer) =>
        queries.describeTopics(
          topics,
          { timeout, includeAuthorizedOperations: false },
          answer as never,
        ),
      ),
    );
    return described
      .filter(({ error }) => error?.code !== CODES.unknownTopic)
      .map(checked)
      .flatMap(({ name: topic, partitions = [] }) =>
        partitions.map((_, partition) => ({ topic, partition })),
      );
  };
  const offsetsAt = async (timestamp: number, partitions: readonly KafkaPartition[]) => {
    const specs = partitions.map((partition) => ({ ...partition, offset: { timestamp } }));
    const found = await admin.request<KafkaOffsets>((queries, answer) =>
      queries.listOffsets(specs, { timeout, isolationLevel: READ_COMMITTED }, answer),
    );
    return new Map(found.map(checked).map((one) => [keyOf(one), one.offset ?? 0]));
  };

  return {
    async readLag(group, topics) {
      const all = await partitionsOf(topics);
      if (all.length === 0) return [];
      const offsets =
        groups.get(group) ?? openGroupOffsets(client, settings, { group, timeoutMs: timeout });
      groups.set(group, offsets);
      const commits = await offsets.readAll(all);
      const own = new Set(commits.map(({ topic }) => topic));
      const partitions = all.filter(({ topic }) => own.has(topic));
      if (partitions.length === 0) return [];
      const committedAt = new Map(commits.map((one) => [keyOf(one), one.offset]));
      const starts = await offsetsAt(EARLIEST, partitions);
      const ends = await offsetsAt(LATEST, partitions);
      const ranges = partitions.map((one) => {
        const [committed, end = 0] = [committedAt.get(keyOf(one)), ends.get(keyOf(one))];
        const start = Math.min(end, Math.max(committed ?? 0, starts.get(keyOf(one)) ?? 0));
        return { ...one, committed, start, end };
      });
      const small = ranges.filter(
        ({ start, end }) => start < end && end - start <= VERIFIED_LAG_MAX,
      );
      const counts = await counter.count(small);
      return ranges.map((one) => ({ ...one, records: counts.get(one) ?? one.end - one.start }));
    },
    listGroups: () =>
      listings("", async () => {
        const found = await admin.request<{ readonly groups: readonly ListedGroup[] }>(
          (queries, answer) => (queries as unknown as GroupListing).listGroups({ timeout }, answer),
        );
        return found.groups;
      }),
    async listTopics() {
      const { topics } = await ask<KafkaMetadata>((answer) =>
        counter.consumer.getMetadata({ allTopics: true, timeout }, answer),
      );
      return topics.map(({ name }) => name);
    },
    close: async () =>
      void (await Promise.all([admin, counter, ...groups.values()].map(({ close }) => close()))),
  };
}

function keyOf({ topic, partition }: KafkaPartition): string {
  return `${topic} ${partition}`;
}
