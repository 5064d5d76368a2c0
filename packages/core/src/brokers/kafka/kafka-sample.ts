import { textOf } from "../raw-headers.ts";
import { SAMPLE_BYTES_MAX, SAMPLE_TIMEOUT_MS, type Sample, type Sampling } from "../sample.ts";
import { openGroupOffsets } from "./group-offsets.ts";
import { openAdmin } from "./kafka-admin.ts";
import { kafkaSettingsOf } from "./kafka-broker.ts";
import {
  type KafkaConsumer,
  type KafkaError,
  type KafkaMessage,
  type KafkaMetadata,
  type KafkaPartition,
  type KafkaSettings,
  loadKafka,
} from "./kafka-client.ts";
import { kafkaConnection } from "./kafka-connection.ts";
import { classifyKafkaError } from "./kafka-errors.ts";
import { findRecordedFailure } from "./kafka-failure-headers.ts";
import { headerEntries } from "./kafka-header-entries.ts";
import { ask, connect } from "./kafka-producer.ts";
import { clientSettings } from "./kafka-settings.ts";
import { withSafeTokenRefresh } from "./token-refresh.ts";

const RECORDS_PER_TOPIC = 500;
const RECORDS_MAX = 20_000;
const RECORDS_PER_PARTITION_MIN = 10;
/** librdkafka reads the logical offset `TAIL - n` as n records before the end. */
const TAIL = -2_000;

/** Reads topics without joining a group or committing an offset. */
export interface KafkaSampler {
  /** The topics that the account may describe. */
  readonly topics: readonly string[];
  /** The newest records of each topic, and the topics that did not answer. */
  read(
    topics: readonly string[],
    sampling: Sampling,
  ): Promise<{ readonly samples: readonly Sample[]; readonly unread: readonly string[] }>;
  /** The consumer groups that the account may describe. */
  listGroups(): Promise<readonly string[]>;
  /** Those of the topics on which a group has committed an offset. */
  topicsOf(group: string, topics: readonly string[]): Promise<readonly string[]>;
  close(): Promise<void>;
}

interface GroupListing {
  listGroups(
    options: { readonly timeout: number },
    answer: (error: KafkaError | null, found?: Groups) => void,
  ): void;
}
type Groups = { readonly groups: readonly { readonly groupId: string }[] };

/** Connect, and list the topics. Throws the common broker errors. */
export async function openKafkaSampler(
  url: string,
  connection: KafkaSettings = {},
): Promise<KafkaSampler> {
  const timeoutMs = SAMPLE_TIMEOUT_MS;
  const client = await loadKafka();
  // Only the producer explains why a login has failed.
  const probe = kafkaConnection(kafkaSettingsOf({ url, timeoutMs, connection }));
  await probe.use((producer) => producer.ping()).finally(probe.close);

  const settings = clientSettings({ url, timeoutMs, connection });
  const consumer = new client.KafkaConsumer({
    ...withSafeTokenRefresh(settings, timeoutMs, { onResult() {} }),
    "group.id": "sagascope.init", // required, but never joined
    "enable.auto.commit": false,
    "enable.auto.offset.store": false,
    "enable.partition.eof": true,
    "auto.offset.reset": "earliest", // for a partition that has fewer records than are wanted
    "fetch.wait.max.ms": 100,
  });
  consumer.on("event.error", () => undefined); // the affected calls report the same errors
  const close = () => new Promise<void>((resolve) => void consumer.disconnect(() => resolve()));
  const metadata = await connect(consumer, timeoutMs)
    .then(() =>
      ask<KafkaMetadata>((answer) =>
        consumer.getMetadata({ allTopics: true, timeout: timeoutMs }, answer),
      ),
    )
    .catch(async (error: unknown) => {
      await close();
      throw classifyKafkaError(error);
    });
  const partitionsOf = (wanted: string): KafkaPartition[] =>
    metadata.topics.flatMap(({ name: topic, partitions }) =>
      topic === wanted ? partitions.map((_, partition) => ({ topic, partition })) : [],
    );

  return {
    topics: metadata.topics.map(({ name }) => name).sort(),
    read: (topics, sampling) => readNewest(consumer, topics.map(partitionsOf), sampling),
    async listGroups() {
      const admin = openAdmin(client, settings, timeoutMs);
      const { groups } = await admin
        .request<Groups>((queries, answer) =>
          (queries as unknown as GroupListing).listGroups({ timeout: timeoutMs }, answer),
        )
        .finally(admin.close);
      return groups.map(({ groupId }) => groupId).sort();
    },
    async topicsOf(group, topics) {
      const offsets = openGroupOffsets(client, settings, { group, timeoutMs });
      const found = await offsets.readAll(topics.flatMap(partitionsOf)).finally(offsets.close);
      return [...new Set(found.map(({ topic }) => topic))];
    },
    close,
  };
}

async function readNewest(
  consumer: KafkaConsumer,
  topics: readonly (readonly KafkaPartition[])[],
  { stop, onProgress }: Sampling,
): ReturnType<KafkaSampler["read"]> {
  const perTopic = Math.min(RECORDS_PER_TOPIC, RECORDS_MAX / topics.length);
  const wanted = topics.flatMap((partitions) => {
    const count = Math.max(RECORDS_PER_PARTITION_MIN, Math.ceil(perTopic / partitions.length));
    return partitions.map((partition) => ({ ...partition, count }));
  });
  const keyOf = ({ topic, partition }: KafkaPartition) => `${partition} ${topic}`;
  const left = new Map(wanted.map((one) => [keyOf(one), one.count]));
  const ended = new Set<string>();
  consumer.on("partition.eof", (end) => ended.add(keyOf(end)));
  consumer.setDefaultConsumeTimeout(50);
  consumer.incrementalAssign(wanted.map(({ count, ...one }) => ({ ...one, offset: TAIL - count })));

  const samples: Sample[] = [];
  let bytes = 0;
  let answeredMs = performance.now();
  while (ended.size < wanted.length && bytes < SAMPLE_BYTES_MAX && !stop.aborted) {
    onProgress(samples.length);
    // An error concerns one partition, such as a denied one. Its topic is reported as unread.
    const records = await ask<readonly KafkaMessage[]>((answer) =>
      consumer.consume(RECORDS_PER_TOPIC, answer),
    ).catch(() => []);
    if (records.length > 0) answeredMs = performance.now();
    else if (performance.now() - answeredMs > SAMPLE_TIMEOUT_MS) break;
    for (const record of records) {
      const remaining = (left.get(keyOf(record)) ?? 0) - 1;
      left.set(keyOf(record), remaining);
      if (remaining < 0) continue;
      samples.push(sampleOf(record));
      bytes += record.value?.byteLength ?? 0;
      if (remaining > 0) continue;
      ended.add(keyOf(record));
      consumer.pause([{ topic: record.topic, partition: record.partition }]);
    }
  }
  const read = new Set(samples.map(({ address }) => address));
  const unread = wanted.filter((one) => !ended.has(keyOf(one)) && !read.has(one.topic));
  return { samples, unread: [...new Set(unread.map(({ topic }) => topic))] };
}

function sampleOf(record: KafkaMessage): Sample {
  const { topic, partition, offset, timestamp, key, value } = record;
  const rawHeaders = headerEntries(record);
  const failure = findRecordedFailure(rawHeaders);
  return {
    address: topic,
    failure: failure && { topic: textOf(failure.position("topic")) },
    timeMs: timestamp ?? 0,
    message: {
      body: value ?? Buffer.alloc(0),
      headers: Object.fromEntries(rawHeaders.map(([name, text]) => [name, String(text)])),
      rawHeaders,
      properties: { key, topic, partition, offset, timestamp, isTombstone: value === null },
    },
  };
}
