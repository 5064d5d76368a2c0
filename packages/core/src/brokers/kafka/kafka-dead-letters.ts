import { sleep } from "../../kernel/wait.ts";
import type { Arrival, Inflow } from "../broker-driver.ts";
import type { DeadLetterAdapter, DeadLetterReader, FailedMessage } from "../dead-letter-queue.ts";
import { textHeaders } from "../raw-headers.ts";
import { rawMessageOf } from "../read-arrival.ts";
import { kafkaSettingsOf } from "./kafka-broker.ts";
import { type KafkaConnection, kafkaConnection } from "./kafka-connection.ts";
import { NAME } from "./kafka-errors.ts";
import { kafkaFailure } from "./kafka-failure.ts";
import { identifyKafkaRecord } from "./kafka-identity.ts";
import type { KafkaOptions } from "./kafka-options.ts";
import { kafkaOrigins } from "./kafka-origin.ts";
import { checkKafkaPermissions } from "./kafka-permissions.ts";
import { planKafkaReplay } from "./kafka-replay.ts";
import { startsAtEnd } from "./kafka-settings.ts";

/** A dead-letter topic of Spring, Kafka Connect, Kafka Streams, Quarkus or any other producer. */
export interface KafkaDeadLetterOptions
  extends Pick<
    KafkaOptions,
    "url" | "connection" | "client" | "timeoutMs" | "groupProtocol" | "leaseMs" | "maxBytes"
  > {
  /** The dead-letter topic's name. */
  readonly topic: string;
}

const BATCH_MAX = 50;
const POLL_MS = 50;
/**
 * The default size limit of a replayed record. It is as large as the producer's queue allows, so that in practice the
 * topic's own limit applies.
 */
const REPLAY_MAX_BYTES = 60 * 2 ** 20;

/**
 * A dead-letter adapter for Kafka. It imports through its own consumer group. A replay produces to the original topic
 * and partition.
 *
 * @throws {InvalidConfigError} if a setting cannot be used
 */
export function kafkaDeadLetters(options: KafkaDeadLetterOptions): DeadLetterAdapter {
  const { topic } = options;
  const settings = kafkaSettingsOf({ ...options, maxBytes: options.maxBytes ?? REPLAY_MAX_BYTES });
  return (group) => {
    const kafka = kafkaConnection(settings);
    return {
      kind: NAME,
      name: topic,
      ownDestination: topic,
      leavesMessages: true,
      importEffect: "reads through its own consumer group and leaves records in the topic",
      async inspect() {
        const partitions = await kafka.partitionsOf(topic);
        const of = { group, topic, partitions, startsAtEnd: startsAtEnd(options.connection) };
        // Tolerate a failed lag query: the lag is unknown while a partition has no leader, but the other partitions are
        // still imported.
        const lag = kafka.inspect((inspector) => inspector.lag(of));
        return { messages: await lag.catch(() => undefined) };
      },
      checkPermissions: (destinations) =>
        checkKafkaPermissions(kafka, { topic, group }, destinations),
      open: () => openReader(kafka, topic, group),
      ...kafkaOrigins(kafka, topic),
      identify: identifyKafkaRecord,
      planReplay: (stored, to, marker) =>
        planKafkaReplay(kafka, { stored, from: topic, to, marker }),
      close: kafka.close,
    };
  };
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
  const source = kafka.consume(inflow, {
    topic,
    group,
    commitsEnds: true,
    ensure: async () => {},
    onMissing() {},
  });
  return {
    async read(signal) {
      if (signal.aborted) return [];
      if (received.length === 0) await sleep(POLL_MS, { signal });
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
  // Include the timestamp in the id, because a topic that was deleted and recreated reuses offsets.
  return { ...kafkaFailure(message, topic), message, id: `${partition} ${offset} ${timestamp}` };
}
