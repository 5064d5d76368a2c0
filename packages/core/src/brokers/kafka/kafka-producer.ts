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

/** A producer, connected. It reconnects by itself. */
export interface ProducerSession extends Pick<LoginWatch, "explain"> {
  /** @throws {KafkaError} unless the server has it */
  produce(topic: string, record: KafkaRecord): Promise<void>;
  /** 0 if the topic does not exist. Lists all topics, because asking for one may create it. */
  countPartitions(topic: string): Promise<number>;
  /** Make a topic, unless it is there. A server that does not let us, or knows no such request, may have it all the same. */
  createTopic(topic: NewTopic): Promise<void>;
  /** Ask for the servers, and for no topic: one that is asked for may be made. */
  ping(): Promise<void>;
  close(): Promise<void>;
}

/** What is produced. A null value is a tombstone. */
export interface KafkaRecord {
  /** Default: by the key. */
  readonly partition?: number;
  readonly key: Buffer | string | null;
  readonly value: Buffer | null;
  readonly headers: readonly Readonly<Record<string, Buffer | string>>[];
}

export interface NewTopic {
  readonly topic: string;
  readonly num_partitions: number;
  /** -1: as the server has it. */
  readonly replication_factor: number;
}

/** For a topic that may be about to be there. */
const LOOKS = 10;
const LOOK_MS = 100;

export interface ProducerOptions {
  readonly settings: KafkaSettings;
  /** For what is no publishing. */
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
  /** Publishes without an answer yet. */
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
        pending.add(settle);
        try {
          producer.produce(topic, partition ?? null, value, key, null, settle, headers);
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

/** A server that makes topics itself does so when one is asked for, and has it a moment later. */
async function exists(producer: KafkaProducer, topic: string, timeoutMs: number): Promise<boolean> {
  for (let looks = 0; looks < LOOKS; looks += 1) {
    if (looks > 0) await delay(LOOK_MS);
    const { topics } = await ask<KafkaMetadata>((answer) =>
      producer.getMetadata({ topic, timeout: timeoutMs }, answer),
    );
    const found = topics.find(({ name }) => name === topic);
    if (found !== undefined && found.partitions.length > 0) return true;
  }
  return false;
}

function disconnect(producer: KafkaProducer, timeoutMs: number): Promise<void> {
  return new Promise((resolve) => void producer.disconnect(timeoutMs, () => resolve()));
}

/** A call of the client's as a promise. */
export function call(run: (done: (error?: KafkaError | null) => void) => unknown): Promise<void> {
  return new Promise((resolve, reject) => {
    run((error) => (error ? reject(error) : resolve()));
  });
}

/** The same with a result. */
export function ask<Result>(
  run: (answer: (error: KafkaError | null | undefined, result: Result) => void) => unknown,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    run((error, result) => (error ? reject(error) : resolve(result)));
  });
}

/** What goes wrong is told by the calls that it concerns. */
function ignore(): void {}
