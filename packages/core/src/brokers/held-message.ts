import type { Envelope } from "../envelope/envelope.ts";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { newId } from "../kernel/ids.ts";
import { isError } from "../kernel/realm.ts";
import type { UndecodableMessage } from "./broker.ts";
import type { Arrival } from "./broker-driver.ts";
import type { MessageIdentities, MessageIdentity } from "./message-identity.ts";
import { type ReadArrival, type ReadSettings, rawMessageOf, readArrival } from "./read-arrival.ts";

/** A received message that is buffered or in flight. */
export interface Held {
  readonly arrival: Arrival;
  readonly lane: string;
  /** Undefined if the message is not an envelope. */
  readonly envelope: (() => Envelope) | undefined;
  /** The size of the body, or of the envelope that `decode` made of it if that is larger. */
  readonly bytes: number;
  readonly isStructured: boolean;
  /** Whether `decode` asked to acknowledge the message without storing it. */
  readonly isSkipped: boolean;
  /** The decoding error, if the message is not an envelope. */
  readonly problem: unknown;
  arrivalNo: number;
  redeliveries: number;
  renewedAtMs: number;
  isLost: boolean;
  /** Whether the message is undecodable, and an attempt to store it has failed. */
  isUnstored: boolean;
}

/**
 * Decode a received message. An undecodable one gets its own lane, so that it blocks no other message.
 *
 * @param hasRoom - if false, only bytes are kept, which are outside the heap, and they are parsed again on dispatch
 */
export function toHeld(
  arrival: Arrival,
  settings: ReadSettings,
  nowMs: number,
  hasRoom = true,
): Held {
  const read = readArrival(arrival, settings);
  const isEnvelope = read.kind === "envelope";
  const keep: typeof keepBytes = hasRoom ? keepParsed : keepBytes;
  return {
    arrival,
    envelope: isEnvelope ? keep(read, arrival, settings) : undefined,
    bytes: Math.max(arrival.body.byteLength, isEnvelope ? (read.mappedText?.length ?? 0) : 0),
    isStructured: isEnvelope && read.isStructured,
    isSkipped: read.kind === "skipped",
    problem: read.kind === "undecodable" ? read.error : undefined,
    lane: isEnvelope ? `subject ${read.envelope.subject ?? ""}` : `unreadable ${newId()}`,
    redeliveries: arrival.redeliveries ?? 0,
    arrivalNo: 0,
    renewedAtMs: nowMs,
    isLost: false,
    isUnstored: false,
  };
}

type Decoded = Extract<ReadArrival, { readonly kind: "envelope" }>;

function keepParsed({ envelope }: Decoded): () => Envelope {
  return () => envelope;
}

/** Never calls `decode` again, because it may return another envelope. */
function keepBytes(
  { mappedText }: Decoded,
  arrival: Arrival,
  { maxBytes }: ReadSettings,
): () => Envelope {
  const mapped = mappedText === undefined ? undefined : Buffer.from(mappedText);
  return () => {
    if (mapped !== undefined) return readEnvelope(mapped.toString());
    // Without `decode`, the same bytes always give the same result.
    return (readArrival(arrival, { maxBytes }) as Decoded).envelope;
  };
}

/**
 * Release in reverse order, so that a consumer that receives the first message again also finds its successors
 * available.
 */
export async function releaseAll(all: readonly Held[]): Promise<void> {
  for (const { arrival, isLost } of [...all].reverse()) {
    if (!isLost) await ignoring(arrival.release(false));
  }
}

/** An `OnUndecodable` that also receives the message's identity from a broker made by `createBroker`. */
export type StoreUndecodable = (
  message: UndecodableMessage,
  raw?: RawMessage,
  identity?: MessageIdentity,
) => Promise<void> | void;

/**
 * Pass an undecodable message to the hook that stores it.
 *
 * @throws if the message was not stored
 */
export async function reportUndecodable(
  held: Held,
  identities: MessageIdentities,
  to: {
    readonly topic: string;
    readonly onUndecodable?: StoreUndecodable;
  },
): Promise<void> {
  const { arrival, problem } = held;
  const { topic, onUndecodable } = to;
  const { name, message } = isError(problem) ? problem : new Error(String(problem));
  const summary = { topic, bytes: arrival.body.byteLength, error: { name, message } };
  if (onUndecodable === undefined) throw new InvalidConfigError("onUndecodable", "is not set");
  const raw = rawMessageOf(arrival);
  await onUndecodable(summary, raw, identities.of(held, raw));
}

/** Ignore errors during cleanup, where a broken connection is not actionable. */
export async function ignoring(work: Promise<unknown>): Promise<void> {
  await work.catch(() => undefined);
}
