import type { Arrival, Inflow } from "../broker-driver.ts";
import type { DeadLetterAdapter, DeadLetterReader, FailedMessage } from "../dead-letter-queue.ts";
import { textHeaders, withMarker } from "../raw-headers.ts";
import { rawMessageOf } from "../read-arrival.ts";
import { waitUnlessAborted } from "../wait-unless-aborted.ts";
import { kafkaSettingsOf } from "./kafka-broker.ts";
import { type KafkaConnection, kafkaConnection } from "./kafka-connection.ts";
import { NAME } from "./kafka-errors.ts";
import { KAFKA_FAILURE_HEADERS, kafkaFailure } from "./kafka-failure.ts";
import { identifyKafkaRecord } from "./kafka-identity.ts";
import type { KafkaOptions } from "./kafka-options.ts";

/** A dead-letter topic of Spring Kafka, Kafka Connect or any other producer. */
export interface KafkaDeadLetterOptions
  extends Pick<
    KafkaOptions,
    "url" | "connection" | "client" | "timeoutMs" | "groupProtocol" | "leaseMs" | "maxBytes"
  > {
  readonly topic: string;
}

const BATCH_MAX = 50;
const POLL_MS = 50;

/**
 * Imports through a consumer group of its own. A replay produces to the original topic and partition.
 *
 * @throws {InvalidConfigError} if a setting cannot be used
 */
export function kafkaDeadLetters(options: KafkaDeadLetterOptions): DeadLetterAdapter {
  const { topic } = options;
  const settings = kafkaSettingsOf(options);
  return (group) => {
    const kafka = kafkaConnection(settings);
    return {
      kind: NAME,
      name: topic,
      ownDestination: topic,
      leavesMessages: true,
      importEffect: "reads through its own consumer group and leaves records in the topic",
      inspect: () => kafka.partitionsOf(topic).then(() => ({})),
      open: () => openReader(kafka, topic, group),
      identify: identifyKafkaRecord,
      async planReplay(stored, to, marker) {
        const partitions = await kafka.partitionsOf(to);
        const failure = kafkaFailure(stored, topic);
        const isSamePlace = failure.origin === to && (failure.partition ?? Infinity) < partitions;
        const partition = isSamePlace ? failure.partition : undefined;
        const { key, isTombstone } = stored.properties;
        const message = {
          ...withMarker(stored, marker, KAFKA_FAILURE_HEADERS),
          properties: { key, partition, isTombstone },
        };
        return {
          destination: `topic '${to}'`,
          warnings: ["Kafka cannot address one consumer: every group on the topic gets it again"],
          message,
          send: () =>
            kafka.produce(to, {
              partition,
              key: bytesOf(key) ?? null,
              value: isTombstone === true ? null : Buffer.from(message.body),
              headers: message.rawHeaders.map(([name, value]) => ({
                [name]: bytesOf(value) ?? "",
              })),
            }),
        };
      },
      close: kafka.close,
    };
  };
}

function bytesOf(value: unknown): Buffer | undefined {
  if (typeof value === "string") return Buffer.from(value);
  return value instanceof Uint8Array ? Buffer.from(value) : undefined;
}

async function openReader(
  kafka: KafkaConnection,
  topic: string,
  group: string,
): Promise<DeadLetterReader> {
  await kafka.partitionsOf(topic);
  let received: readonly Arrival[] = [];
  let batch: readonly Arrival[] = [];
  let problem: unknown;
  const remove = (arrivals: readonly Arrival[]) => {
    const removed = received.filter((arrival) => arrivals.includes(arrival));
    received = received.filter((arrival) => !removed.includes(arrival));
    return removed;
  };
  const health = {
    worked: () => {
      problem = undefined;
    },
    failed: (error: unknown) => {
      problem = error;
    },
  };
  const inflow: Inflow = {
    ...health,
    apart: () => health,
    room: () => Math.max(0, BATCH_MAX - received.length),
    push(arrivals) {
      received = [...received, ...arrivals];
    },
    changed: async () => undefined, // the Kafka source polls `room` instead
    recall: remove,
    lost: remove,
  };
  const source = kafka.consume(inflow, { topic, group, ensure: async () => {}, onMissing() {} });
  return {
    async read(signal) {
      if (signal.aborted) return [];
      if (received.length === 0) await waitUnlessAborted(POLL_MS, signal);
      if (problem !== undefined) throw problem;
      batch = remove(received);
      return batch.map((arrival) => failedMessageOf(arrival, topic));
    },
    ack: async () => void (await Promise.all(batch.map((arrival) => arrival.ack()))),
    close: () => source.close(),
  };
}

function failedMessageOf(arrival: Arrival, topic: string): FailedMessage {
  const raw = rawMessageOf(arrival);
  const message = { ...raw, headers: textHeaders(raw.rawHeaders) };
  const { partition, offset, timestamp } = message.properties;
  // The timestamp distinguishes the records of a topic that was deleted and created again.
  return { ...kafkaFailure(message, topic), message, id: `${partition} ${offset} ${timestamp}` };
}
