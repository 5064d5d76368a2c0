import { createHash } from "node:crypto";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { newId } from "../kernel/ids.ts";
import type { Arrival } from "./broker-driver.ts";
import { textOf } from "./raw-headers.ts";

/** Identifies a broker's message across its deliveries. */
export interface MessageIdentity {
  readonly id: string;
  /** Whether an earlier message with this id was another one, because the id may repeat and this is no redelivery. */
  readonly isFirst: boolean;
}

/** One delivery of a message. */
interface Delivered {
  readonly arrival: Pick<Arrival, "redeliveries">;
  readonly isLost: boolean;
}

/** The unique ids that SQS, Redis or an outbox table, NATS and Kafka assign. */
const ASSIGNED_IDS = ["MessageId", "id", "sequence", "offset"];
/** RabbitMQ's id is the producer's, which may send it again. */
const IDS = [...ASSIGNED_IDS, "messageId"];
/** The properties that distinguish equal positions, also after a stream or topic was recreated. */
const SCOPES = ["stream", "topic", "partition", "timestamp"];
/** The headers that RabbitMQ changes on a redelivery. */
const COUNTERS = ["x-delivery-count", "x-acquired-count"];
/** An unacknowledged message may be redelivered to another worker, so its entry must expire. */
const UNACKED_MAX = 256;

/** A digest of a message's content, and of its id or position if it has one. It is the same for every delivery. */
export function messageDigest({ body, headers, properties }: RawMessage): string {
  const position = [...IDS, ...SCOPES].map((name) => textOf(properties[name]));
  const stable = Object.entries(headers)
    .filter(([name]) => !COUNTERS.includes(name))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return createHash("sha256")
    .update(JSON.stringify([position, stable]))
    .update(body)
    .digest("hex");
}

/** The id of a message that the broker can identify. Equal content alone is no proof: it may have been sent twice. */
export function findMessageId(raw: RawMessage): string | undefined {
  const hasId = IDS.some((name) => textOf(raw.properties[name]) !== undefined);
  return hasId ? messageDigest(raw) : undefined;
}

/** Whether only a redelivery has this message's id, even if the broker does not count that delivery. */
export function hasUniqueId({ properties }: RawMessage): boolean {
  return ASSIGNED_IDS.some((name) => textOf(properties[name]) !== undefined);
}

/** Identifies one subscription's undecodable messages. */
export interface MessageIdentities {
  of(held: Delivered, raw: RawMessage): MessageIdentity;
  /** Report that the broker will not redeliver the message. */
  acked(held: Delivered): void;
}

/**
 * A message without an id, which RabbitMQ allows, gets a new one. It keeps that id if it is redelivered after its
 * delivery to this subscription was lost.
 */
export function createMessageIdentities(): MessageIdentities {
  const unacked = new Map<Delivered, { readonly id: string; readonly digest: string }>();
  const takeLostId = (digest: string): string | undefined => {
    const lost = [...unacked].find(([held, entry]) => held.isLost && entry.digest === digest);
    if (lost !== undefined) unacked.delete(lost[0]);
    return lost?.[1].id;
  };
  return {
    of(held, raw) {
      const known = unacked.get(held);
      if (known !== undefined) return { id: known.id, isFirst: false };
      const isFirst = held.arrival.redeliveries === 0 && !hasUniqueId(raw);
      const digest = messageDigest(raw);
      const id = findMessageId(raw) ?? (isFirst ? undefined : takeLostId(digest)) ?? newId();
      unacked.set(held, { id, digest });
      const [oldest] = unacked.keys();
      if (oldest !== undefined && unacked.size > UNACKED_MAX) unacked.delete(oldest);
      return { id, isFirst };
    },
    acked: (held) => void unacked.delete(held),
  };
}
