import type { BrokerDelivery } from "../brokers/broker.ts";
import { hasFailureHeaders } from "../brokers/failure-headers.ts";
import { readArrival, stampAttempt } from "../brokers/read-arrival.ts";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import type { ReceivedEvent } from "../ports/intake-store.ts";

type Received = Pick<BrokerDelivery, "envelope" | "body" | "isStructured" | "raw">;

/** `TextDecoder` drops a leading byte order mark, which the store's JSON type would reject. */
const UTF8 = new TextDecoder();

/** The event to store for a message. A structured message is kept byte for byte, even when it is redelivered. */
export function receivedEventOf(topic: string, message: Received): ReceivedEvent {
  const envelope = stampAttempt(message.envelope, 0);
  const raw = message.raw?.();
  const sentAtMs = raw && findRecordTime(raw);
  const event: ReceivedEvent = {
    ...{ topic, envelope },
    ...(sentAtMs !== undefined && { sentAtMs }),
    ...(raw && hasFailureHeaders(raw) && { hasFailed: true }),
  };
  return (message.isStructured ?? isWholeEnvelope(message))
    ? { ...event, text: UTF8.decode(message.body) }
    : event;
}

/** A Kafka record's timestamp. Its producer may have set none, which reads as -1, or any number. */
function findRecordTime({ properties: { offset, timestamp } }: RawMessage): number | undefined {
  if (offset === undefined || typeof timestamp !== "number") return undefined;
  return new Date(timestamp).getTime() > 0 ? timestamp : undefined;
}

/**
 * Whether the message body is the whole envelope (structured mode). Used when a `Broker` implementation does not report
 * `isStructured`.
 */
function isWholeEnvelope({ envelope, body }: Received): boolean {
  const read = readArrival({ body, headers: {} }, {});
  return (
    read.kind === "envelope" &&
    read.envelope.id === envelope.id &&
    read.envelope.source === envelope.source
  );
}
