import type { Arrival } from "../broker-driver.ts";
import { createdKafkaGroup } from "../created-resource.ts";
import type { DeadLetterAdapter, FailedMessage } from "../dead-letter-queue.ts";
import { textHeaders } from "../raw-headers.ts";
import { rawMessageOf } from "../read-arrival.ts";
import { kafkaSettingsOf } from "./kafka-broker.ts";
import { kafkaConnection } from "./kafka-connection.ts";
import { createKafkaReaders } from "./kafka-dead-letter-reader.ts";
import { NAME } from "./kafka-errors.ts";
import { kafkaFailure } from "./kafka-failure.ts";
import { identifyKafkaRecord } from "./kafka-identity.ts";
import type { KafkaOptions } from "./kafka-options.ts";
import { kafkaOrigins } from "./kafka-origin.ts";
import { checkKafkaPermissions } from "./kafka-permissions.ts";
import { kafkaReplays } from "./kafka-replay.ts";

/** A dead-letter topic of Spring, Kafka Connect, Kafka Streams, Quarkus or any other producer. */
export interface KafkaDeadLetterOptions
  extends Pick<
    KafkaOptions,
    "url" | "connection" | "client" | "timeoutMs" | "groupProtocol" | "leaseMs" | "maxBytes"
  > {
  /** The dead-letter topic's name. */
  readonly topic: string;
}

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
      created: createdKafkaGroup(kafka.servers, group),
      async inspect() {
        // Tolerate a failed lag query: the lag is unknown while a partition has no leader, but the other partitions are
        // still imported.
        await kafka.partitionsOf(topic);
        return { messages: await kafka.lagOf({ topic, group }).catch(() => undefined) };
      },
      checkPermissions: (destinations) =>
        checkKafkaPermissions(kafka, { topic, group }, destinations),
      open: createKafkaReaders(kafka, { topic, group }, (arrival) =>
        failedMessageOf(arrival, topic),
      ),
      ...kafkaOrigins(kafka, topic),
      identify: identifyKafkaRecord,
      ...kafkaReplays(kafka, topic),
      close: kafka.close,
    };
  };
}

function failedMessageOf(arrival: Arrival, topic: string): FailedMessage {
  const raw = rawMessageOf(arrival);
  const message = { ...raw, headers: textHeaders(raw.rawHeaders) };
  const { partition, offset, timestamp } = message.properties;
  // Include the timestamp in the id, because a topic that was deleted and recreated reuses offsets.
  return { ...kafkaFailure(message, topic), message, id: `${partition} ${offset} ${timestamp}` };
}
