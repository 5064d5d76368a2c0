import { openAdmin } from "./kafka-admin.ts";
import type {
  KafkaError,
  KafkaLog,
  KafkaMetadata,
  KafkaPackage,
  KafkaProducer,
  KafkaSettings,
} from "./kafka-client.ts";
import { CODES, hasCode } from "./kafka-errors.ts";
import { type LoginWatch, watchLogin } from "./kafka-login.ts";
import { createKafkaNodes, type KafkaNodes } from "./kafka-nodes.ts";
import { refusedSetting } from "./kafka-setting-problems.ts";

/** A connected producer. It reconnects automatically. */
export interface ProducerSession extends Pick<LoginWatch, "explain"> {
  /** @throws {KafkaError} unless the server reports the record's offset */
  produce(topic: string, record: KafkaRecord): Promise<RecordPlace>;
  /** A topic's number of partitions; 0 if it does not exist. Lists all topics, because asking for one may create it. */
  countPartitions(topic: string): Promise<number>;
  /** The fewest replicas of any of a topic's partitions; undefined if it does not exist. Never creates the topic. */
  countReplicas(topic: string): Promise<number | undefined>;
  /** Whether a topic exists. This also updates the client, which otherwise remembers a missing topic for minutes. */
  refreshTopic(topic: string): Promise<boolean>;
  /**
   * Create a topic unless it exists. If the server denies or does not support the request, the call still succeeds if
   * the topic exists.
   *
   * @returns whether this call created it
   */
  createTopic(topic: NewTopic): Promise<boolean>;
  /** Request cluster metadata without naming a topic, which could auto-create it. */
  ping(): Promise<void>;
  close(): Promise<void>;
}

/** A record to produce. A null `value` is a tombstone. */
export interface KafkaRecord {
  /** By default the partition is chosen from the key. */
  readonly partition?: number;
  readonly key: Buffer | string | null;
  readonly value: Buffer | null;
  readonly headers: readonly Readonly<Record<string, Buffer | string>>[];
}

/** Where the server stored a record. A stand-in for the client may not report it. */
export interface RecordPlace {
  readonly partition?: number;
  readonly offset?: number;
}

export interface NewTopic {
  readonly topic: string;
  readonly num_partitions: number;
  /** -1 uses the server's default. */
  readonly replication_factor: number;
}

export interface ProducerOptions {
  readonly settings: KafkaSettings;
  /** Settings for the admin client. */
  readonly adminSettings: KafkaSettings;
  readonly timeoutMs: number;
  /** The cache that the producer reads and fills. */
  readonly nodes?: KafkaNodes;
}

type Settle = (error: Error | undefined, place?: RecordPlace) => void;

/** Open a producer; rejects if no server answers in time. */
export async function openProducer(
  client: KafkaPackage,
  { settings, adminSettings, timeoutMs, nodes = createKafkaNodes() }: ProducerOptions,
): Promise<ProducerSession> {
  const login = watchLogin(nodes.addTo(settings), timeoutMs);
  const producer = createProducer(client, login.settings);
  producer.on("event.log", login.hear);
  /** Publishes that are waiting for a delivery report. */
  const pending = new Set<Settle>();
  producer.on("event.error", ignore);
  producer.on("delivery-report", (error, { opaque, partition, offset }) =>
    (opaque as Settle)(error ?? unconfirmed(offset), { partition, offset }),
  );
  const noted = (metadata: KafkaMetadata) => {
    nodes.note(metadata);
    return metadata;
  };
  const askMetadata = (about: { readonly topic?: string; readonly allTopics: boolean }) =>
    ask<KafkaMetadata>((answer) =>
      producer.getMetadata({ ...about, timeout: timeoutMs }, answer),
    ).then(noted);
  const refreshTopic = async (topic: string) =>
    partitionsIn(await askMetadata({ topic, allTopics: false }), topic) > 0;
  noted(await login.explain(() => connect(producer, timeoutMs)));
  producer.setPollInBackground(true);

  return {
    explain: login.explain,
    produce: (topic, { partition, key, value, headers }) =>
      new Promise((resolve, reject) => {
        const settle: Settle = (error, place = {}) => {
          pending.delete(settle);
          if (error === undefined) resolve(place);
          else reject(error);
        };
        const entries = headers.map((header) =>
          Object.fromEntries(Object.entries(header).map(([name, one]) => [name, sent(one)])),
        );
        pending.add(settle);
        try {
          producer.produce(topic, partition ?? null, sent(value), sent(key), null, settle, entries);
        } catch (error) {
          pending.delete(settle);
          throw error;
        }
      }),
    countPartitions: async (topic) => partitionsIn(await askMetadata({ allTopics: true }), topic),
    countReplicas: async (topic) => replicasIn(await askMetadata({ allTopics: true }), topic),
    refreshTopic,
    async createTopic(topic) {
      const session = openAdmin(client, nodes.addTo(adminSettings), timeoutMs);
      try {
        await session.request((admin, done) => admin.createTopic(topic, timeoutMs, done));
        return true;
      } catch (error) {
        if (hasCode(error, CODES.topicExists)) return false;
        const { unsupported, topicForbidden, clusterForbidden } = CODES;
        const mayBeThere = hasCode(error, unsupported, topicForbidden, clusterForbidden);
        if (!mayBeThere || !(await refreshTopic(topic.topic))) throw error;
        return false;
      } finally {
        await session.close();
      }
    },
    ping: async () => void (await askMetadata({ allTopics: false })),
    async close() {
      await disconnect(producer, timeoutMs);
      for (const settle of [...pending]) settle(new Error("the connection was closed"));
    },
  };
}

function createProducer(
  { Producer }: KafkaPackage,
  settings: KafkaSettings,
): KafkaProducer & KafkaLog {
  try {
    return new Producer(settings) as KafkaProducer & KafkaLog;
  } catch (error) {
    throw refusedSetting((error as Error).message) ?? error;
  }
}

/**
 * The error for a successful delivery report without an offset. librdkafka gives such a report for a failed batch once a
 * later batch is stored, although the server may have refused the first.
 */
function unconfirmed(offset: number | undefined): KafkaError | undefined {
  if (offset === undefined || offset >= 0) return undefined;
  const error = new Error("the server did not confirm that it stored the record");
  return Object.assign(error, { code: CODES.inconsistent });
}

function partitionsIn({ topics }: KafkaMetadata, topic: string): number {
  return topics.find(({ name }) => name === topic)?.partitions.length ?? 0;
}

function replicasIn({ topics }: KafkaMetadata, topic: string): number | undefined {
  const partitions = topics.find(({ name }) => name === topic)?.partitions ?? [];
  // A user's stand-in for the client need not report replicas.
  const counts = (partitions as readonly ({ readonly replicas?: readonly number[] } | undefined)[])
    .map((partition) => partition?.replicas?.length ?? 0)
    .filter((count) => count > 0);
  return counts.length === 0 ? undefined : Math.min(...counts);
}

/** An empty buffer that has memory behind it. The client sends `Buffer.alloc(0)` as null, which deletes a compacted key. */
const EMPTY = Buffer.alloc(1).subarray(0, 0);

function sent<Part>(part: Part): Part | Buffer {
  return Buffer.isBuffer(part) && part.length === 0 ? EMPTY : part;
}

/** Connect a client. @returns the cluster's metadata, without its topics */
export function connect(
  client: Pick<KafkaProducer, "connect">,
  timeout: number,
): Promise<KafkaMetadata> {
  return ask((answer) => client.connect({ timeout, allTopics: false }, answer as () => void));
}

function disconnect(producer: KafkaProducer, timeoutMs: number): Promise<void> {
  return new Promise((resolve) => void producer.disconnect(timeoutMs, () => resolve()));
}

/** Promisify a callback-style client call. */
export function call(run: (done: (error?: KafkaError | null) => void) => unknown): Promise<void> {
  return new Promise((resolve, reject) => {
    run((error) => (error ? reject(error) : resolve()));
  });
}

/** Like `call`, with a result. */
export function ask<Result>(
  run: (answer: (error: KafkaError | null | undefined, result: Result) => void) => unknown,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    run((error, result) => (error ? reject(error) : resolve(result)));
  });
}

/** Ignore client error events, because the affected calls report the same errors. */
function ignore(): void {}
