import type { BrokerDelivery } from "../brokers/broker.ts";
import { readArrival, stampAttempt } from "../brokers/read-arrival.ts";
import type { ReceivedEvent } from "../ports/intake-store.ts";

type Received = Pick<BrokerDelivery, "envelope" | "body" | "isStructured">;

/** `TextDecoder` drops a leading byte order mark, which the store's JSON type would reject. */
const UTF8 = new TextDecoder();

/** The event to store for a message. A structured message is kept byte for byte, even when it is redelivered. */
export function receivedEventOf(topic: string, message: Received): ReceivedEvent {
  const envelope = stampAttempt(message.envelope, 0);
  return (message.isStructured ?? isWholeEnvelope(message))
    ? { topic, envelope, text: UTF8.decode(message.body) }
    : { topic, envelope };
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
