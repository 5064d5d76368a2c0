import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { isBytes } from "../../kernel/realm.ts";
import type { Redelivery } from "../dead-letter-queue.ts";
import { BrokerRefusedError } from "../errors.ts";
import { withMarker } from "../raw-headers.ts";
import type { KafkaConnection } from "./kafka-connection.ts";
import { CODES, hasCode, NAME } from "./kafka-errors.ts";
import { kafkaFailure } from "./kafka-failure.ts";
import { KAFKA_FAILURE_HEADERS } from "./kafka-failure-headers.ts";
import type { KafkaRecord } from "./kafka-producer.ts";

/** Kafka's default `max.message.bytes`, minus an allowance for the batch's framing. */
const TOPIC_DEFAULT_BYTES = 1_048_000;

/** A record from a dead-letter topic, and where to send it. */
export interface KafkaReplay {
  readonly stored: RawMessage;
  readonly from: string;
  readonly to: string;
  readonly marker: string;
}

/**
 * Prepare producing a failed record again, to its original partition if it goes to its original topic.
 *
 * @throws {BrokerRefusedError} if it is larger than the producer's own limit
 */
export async function planKafkaReplay(
  kafka: KafkaConnection,
  { stored, from, to, marker }: KafkaReplay,
): Promise<Redelivery> {
  const partitions = await kafka.partitionsOf(to);
  const failure = kafkaFailure(stored, from);
  const isSamePlace = failure.origin === to && (failure.partition ?? Infinity) < partitions;
  const partition = isSamePlace ? failure.partition : undefined;
  const { key } = stored.properties;
  // Send a tombstone only if the body is still empty, because an operator may have added one.
  const isTombstone = stored.properties.isTombstone === true && stored.body.byteLength === 0;
  const message = {
    ...withMarker(stored, marker, KAFKA_FAILURE_HEADERS),
    properties: { key, partition, isTombstone },
  };
  const record: KafkaRecord = {
    partition,
    key: bytesOf(key) ?? null,
    value: isTombstone ? null : Buffer.from(message.body),
    headers: message.rawHeaders.map(([name, value]) => ({ [name]: bytesOf(value) ?? "" })),
  };
  const bytes = sizeOf(record);
  const size = `the record has ${bytes} bytes`;
  if (bytes > kafka.recordMaxBytes)
    throw new BrokerRefusedError(
      NAME,
      `${size}, and this source sends at most ${kafka.recordMaxBytes}: raise its 'maxBytes', or 'message.max.bytes' if its 'connection' sets that`,
    );
  const sizeWarning = `${size}, more than Kafka accepts by default: the topic's max.message.bytes must allow it`;
  return {
    destination: `topic '${to}'`,
    warnings: [
      "Kafka cannot address one consumer: every group on the topic gets it again",
      "the record gets a new timestamp, which matters to a consumer that windows or routes by time",
      ...(isTombstone
        ? ["the record is a tombstone: on a compacted topic, it deletes its key"]
        : []),
      ...emptyHeaderWarnings(message),
      ...(bytes > TOPIC_DEFAULT_BYTES ? [sizeWarning] : []),
    ],
    message,
    send: () =>
      kafka.produce(to, record).catch((error: Error) => {
        if (!hasCode(error.cause, CODES.tooLarge)) throw error;
        throw new BrokerRefusedError(
          NAME,
          `${size}, too large for topic '${to}', and was not written: raise the topic's max.message.bytes, or set 'compression.codec' in the source's 'connection'`,
          { cause: error.cause },
        );
      }),
  };
}

function emptyHeaderWarnings({ rawHeaders }: RawMessage): readonly string[] {
  const empty = rawHeaders.filter(([, value]) => isBytes(value) && value.length === 0);
  if (empty.length === 0) return [];
  const names = empty.map(([name]) => `'${name}'`).join(", ");
  return [
    `these headers are sent empty, but may have been null, which the Kafka client reads as empty: ${names}`,
  ];
}

function sizeOf({ key, value, headers }: KafkaRecord): number {
  const parts = [key, value, ...headers.flatMap((header) => Object.entries(header).flat())];
  return parts.reduce((sum, part) => sum + Buffer.byteLength(part ?? ""), 0);
}

function bytesOf(value: unknown): Buffer | undefined {
  if (typeof value === "string") return Buffer.from(value);
  return isBytes(value) ? Buffer.from(value) : undefined;
}
