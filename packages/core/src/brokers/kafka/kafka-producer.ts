import { setTimeout as delay } from "node:timers/promises";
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

/** A connected producer. It reconnects automatically. */
export interface ProducerSession extends Pick<LoginWatch, "explain"> {
  /** @throws {KafkaError} unless the server acknowledges the record */
  produce(topic: string, record: KafkaRecord): Promise<void>;
  /** A topic's number of partitions; 0 if it does not exist. Lists all topics, because asking for one may create it. */
  countPartitions(topic: string): Promise<number>;
  /**
   * Create a topic unless it exists. If the server denies or does not support the request, the call still succeeds if
   * the topic exists.
   */
  createTopic(topic: NewTopic): Promise<void>;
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

export interface NewTopic {
  readonly topic: string;
  readonly num_partitions: number;
  /** -1 uses the server's default. */
  readonly replication_factor: number;
}

/** How many times, and how often, to poll for a topic that the server may be auto-creating. */
const TOPIC_POLLS = 10;
const TOPIC_POLL_INTERVAL_MS = 100;

export interface ProducerOptions {
  readonly settings: KafkaSettings;
  /** Settings for the admin client. */
  readonly adminSettings: KafkaSettings;
  readonly timeoutMs: number;
}

type Settle = (error?: Error) => void;

/** Open a producer; rejects if no server answers in time. */
export async function openProducer(
  client: KafkaPackage,
  { settings, adminSettings, timeoutMs }: ProducerOptions,
): Promise<ProducerSession> {
  const login = watchLogin(settings, timeoutMs);
  const producer = new client.Producer(login.settings) as KafkaProducer & KafkaLog;
  producer.on("event.log", login.hear);
  /** Publishes that are waiting for a delivery report. */
  const pending = new Set<Settle>();
  producer.on("event.error", ignore);
  producer.on("delivery-report", (error, { opaque }) => (opaque as Settle)(error ?? undefined));
  await login.explain(() =>
    call((done) => producer.connect({ timeout: timeoutMs, allTopics: false }, done)),
  );
  producer.setPollInBackground(true);

  return {
    explain: login.explain,
    produce: (topic, { partition, key, value, headers }) =>
      new Promise((resolve, reject) => {
        const settle: Settle = (error) => {
          pending.delete(settle);
          if (error === undefined) resolve();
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
    async countPartitions(topic) {
      const { topics } = await ask<KafkaMetadata>((answer) =>
        producer.getMetadata({ allTopics: true, timeout: timeoutMs }, answer),
      );
      return topics.find(({ name }) => name === topic)?.partitions.length ?? 0;
    },
    async createTopic(topic) {
      const session = openAdmin(client, adminSettings, timeoutMs);
      try {
        await session.request((admin, done) => admin.createTopic(topic, timeoutMs, done));
      } catch (error) {
        if (hasCode(error, CODES.topicExists)) return;
        const { unsupported, topicForbidden, clusterForbidden } = CODES;
        const mayBeThere = hasCode(error, unsupported, topicForbidden, clusterForbidden);
        if (!mayBeThere || !(await exists(producer, topic.topic, timeoutMs))) throw error;
      } finally {
        await session.close();
      }
    },
    async ping() {
      await ask<KafkaMetadata>((answer) =>
        producer.getMetadata({ allTopics: false, timeout: timeoutMs }, answer),
      );
    },
    async close() {
      await disconnect(producer, timeoutMs);
      for (const settle of [...pending]) settle(new Error("the connection was closed"));
    },
  };
}

/**
 * Whether a topic exists. Polls, because a server with auto-creation creates a topic on the first metadata request, and
 * lists it only shortly afterwards.
 */
async function exists(producer: KafkaProducer, topic: string, timeoutMs: number): Promise<boolean> {
  for (let polls = 0; polls < TOPIC_POLLS; polls += 1) {
    if (polls > 0) await delay(TOPIC_POLL_INTERVAL_MS);
    const { topics } = await ask<KafkaMetadata>((answer) =>
      producer.getMetadata({ topic, timeout: timeoutMs }, answer),
    );
    const found = topics.find(({ name }) => name === topic);
    if (found !== undefined && found.partitions.length > 0) return true;
  }
  return false;
}

/** An empty buffer that has memory behind it. The client sends `Buffer.alloc(0)` as null, which deletes a compacted key. */
const EMPTY = Buffer.alloc(1).subarray(0, 0);

function sent<Part>(part: Part): Part | Buffer {
  return Buffer.isBuffer(part) && part.length === 0 ? EMPTY : part;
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
