import type { RawMessage } from "../../envelope/messages/raw-message.ts";
import { isBytes } from "../../kernel/realm.ts";
import type { DeadLetterQueue, Redelivery } from "../dead-letter-queue.ts";
import { BrokerDeniedError, BrokerRefusedError } from "../errors.ts";
import { textOf, withMarker } from "../raw-headers.ts";
import { sharedRequests } from "../shared-requests.ts";
import type { KafkaConnection } from "./kafka-connection.ts";
import { CODES, hasCode, NAME } from "./kafka-errors.ts";
import { kafkaFailure } from "./kafka-failure.ts";
import { findRecordedFailure, KAFKA_FAILURE_HEADERS } from "./kafka-failure-headers.ts";
import type { KafkaRecord, RecordPlace } from "./kafka-producer.ts";

/** Kafka's default `max.message.bytes`, minus an allowance for the batch's framing. */
const TOPIC_DEFAULT_BYTES = 1_048_000;

/** How long to cache whether the account may read a group's offsets, because a denial takes a second. */
const GROUP_ACCESS_MS = 30_000;

/** A record from a dead-letter topic, and where to send it. */
interface KafkaReplay {
  readonly stored: RawMessage;
  readonly from: string;
  readonly to: string;
  readonly marker: string;
}

/** A replayed record, and the group that failed on its original. */
type Position = {
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
};

type ReadableGroups = ReturnType<typeof sharedRequests<boolean>>;

/** Replays the records of the dead-letter topic `from`. */
export function kafkaReplays(
  kafka: KafkaConnection,
  from: string,
): Pick<DeadLetterQueue, "planReplay" | "findUnprocessed"> {
  const groups = sharedRequests<boolean>(GROUP_ACCESS_MS);
  return {
    planReplay: (stored, to, marker) => planReplay(kafka, groups, { stored, from, to, marker }),
    async findUnprocessed(position) {
      const { group, offset, ...place } = position as Position;
      const committed = await kafka.inspect((inspector) => inspector.findCommitted(group, place));
      return (committed ?? 0) > offset
        ? undefined
        : `group '${group}' has not committed offset ${offset} of partition ${place.partition}`;
    },
  };
}

/**
 * Prepare producing a failed record again, to its original partition if it goes to its original topic.
 *
 * @throws {BrokerRefusedError} if it is larger than the producer's own limit
 */
async function planReplay(
  kafka: KafkaConnection,
  groups: ReadableGroups,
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
  const group =
    failure.origin === to ? await findFailedGroup(kafka, groups, stored, to) : undefined;
  let place: RecordPlace = {};
  return {
    destination: `topic '${to}'`,
    ...(group !== undefined && {
      position: (): Position => ({
        group,
        topic: to,
        partition: place.partition ?? partition ?? 0,
        offset: place.offset ?? 0,
      }),
    }),
    warnings: [
      "Kafka cannot address one consumer: every group on the topic gets it again, and the dry run cannot determine which groups those are",
      "the record gets a new timestamp, which matters to a consumer that windows or routes by time",
      ...(isTombstone
        ? ["the record is a tombstone: on a compacted topic, it deletes its key"]
        : []),
      ...emptyHeaderWarnings(message),
      ...(bytes > TOPIC_DEFAULT_BYTES ? [sizeWarning] : []),
    ],
    message,
    async send() {
      place = await kafka.produce(to, record).catch((error: Error) => {
        if (!hasCode(error.cause, CODES.tooLarge)) throw error;
        throw new BrokerRefusedError(
          NAME,
          `${size}, too large for topic '${to}', and was not written: raise the topic's max.message.bytes, or set 'compression.codec' in the source's 'connection'`,
          { cause: error.cause },
        );
      });
    },
  };
}

/** The group that failed, if the record names it and the account may read its offsets. Only Spring records it. */
async function findFailedGroup(
  kafka: KafkaConnection,
  groups: ReadableGroups,
  { rawHeaders }: RawMessage,
  topic: string,
): Promise<string | undefined> {
  const group = textOf(findRecordedFailure(rawHeaders)?.position("consumer-group"));
  if (group === undefined) return undefined;
  const isReadable = await groups(group, () =>
    kafka
      .inspect((inspector) => inspector.checkGroup(group, topic))
      // Any other error must not refuse the replay. If it lasts, it pauses a job after its canary.
      .then(
        () => true,
        (error: unknown) => !(error instanceof BrokerDeniedError),
      ),
  );
  return isReadable ? group : undefined;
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
