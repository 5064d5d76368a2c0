import type { BrokerDelivery } from "../brokers/broker.ts";
import { readArrival, stampAttempt } from "../brokers/read-arrival.ts";
import type { ReceivedEvent } from "../ports/intake-store.ts";

type Received = Pick<BrokerDelivery, "envelope" | "body" | "isStructured">;

/** Drops a byte order mark, which the store's JSON type rejects. */
const UTF8 = new TextDecoder();

/** The event to store for a message. A structured message is kept byte for byte, even when it is redelivered. */
export function receivedEventOf(topic: string, message: Received): ReceivedEvent {
  const envelope = stampAttempt(message.envelope, 0);
  return (message.isStructured ?? isWholeEnvelope(message))
    ? { topic, envelope, text: UTF8.decode(message.body) }
    : { topic, envelope };
}

/** For an implementation of `Broker` that does not report the mode. */
function isWholeEnvelope({ envelope, body }: Received): boolean {
  const read = readArrival({ body, headers: {} }, {});
  return (
    read.kind === "envelope" &&
    read.envelope.id === envelope.id &&
    read.envelope.source === envelope.source
  );
}
