import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { EnvelopeTooLargeError } from "../envelope/errors.ts";
import { encodeBody } from "../envelope/messages/encode-body.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import type { BrokerSubscription, SubscribeOptions } from "./broker.ts";
import type { BrokerAddress } from "./broker-address.ts";
import type { BrokerSource, Inflow } from "./broker-driver.ts";
import { STRUCTURED_CONTENT_TYPE } from "./read-arrival.ts";
import type { TopicLayout } from "./topic-layout.ts";

/** Turns an event into the message that a consumer expects. Throwing counts as a failed attempt. */
export type EncodeMessage = (envelope: Envelope) => {
  /** Bytes, text, or anything that can be written as JSON. */
  readonly body?: unknown;
  /** Default: by the type of `body`. */
  readonly contentType?: string;
  /** Headers, SQS message attributes or Redis fields. */
  readonly headers?: Readonly<Record<string, string>>;
};

interface Endpoint {
  /** Creates and reads nothing. @throws {BrokerAddressMissingError} if the address does not exist */
  check(): Promise<void>;
  /** For AsyncAPI bindings. */
  readonly layout?: TopicLayout;
}

/** An existing address to read from. */
export interface BrokerInput extends Endpoint {
  /** What reading does, as a clause for `doctor`. */
  readonly effect: string;
  subscribe(options?: SubscribeOptions): BrokerSubscription;
}

/** An existing address to publish to. */
export interface BrokerOutput extends Endpoint {
  /** As `Broker.publish`. Without `encode`, the message is the CloudEvents JSON. */
  publish(envelope: Envelope | string, encode?: EncodeMessage): Promise<void>;
}

/** How a driver reaches existing addresses. `input` and `output` do not connect, and throw `InvalidConfigError` for a wrong form. */
export interface ExistingDriver {
  input(
    address: BrokerAddress,
    group: string,
  ): Omit<BrokerInput, "subscribe"> & { open(inflow: Inflow): BrokerSource };
  output(address: BrokerAddress): Endpoint & { publish(message: AddressedMessage): Promise<void> };
  /** The addresses that a user who names this topic may have meant. Absent if topics keep their names. */
  namesakes?(topic: string): readonly BrokerAddress[];
}

/** A message for an existing address. */
export interface AddressedMessage {
  readonly id: string;
  readonly type: string;
  readonly subject: string;
  readonly body: Uint8Array;
  readonly contentType: string | undefined;
  readonly headers: Readonly<Record<string, string>>;
}

/** Without `encode`, text goes out byte for byte. */
export function addressedMessage(
  given: Envelope | string,
  encode: EncodeMessage | undefined,
  maxBytes: number,
): AddressedMessage {
  const envelope = typeof given === "string" ? readEnvelope(given) : given;
  const { body, contentType, headers = {} } = encode?.(envelope) ?? structured(given);
  const encoded = encodeBody(body);
  const { payload } = encoded;
  if (payload.byteLength > maxBytes) throw new EnvelopeTooLargeError(payload.byteLength, maxBytes);
  const { id, type, subject = "" } = envelope;
  return {
    id,
    type,
    subject,
    headers,
    body: payload,
    contentType: contentType ?? encoded.contentType,
  };
}

function structured(given: Envelope | string): ReturnType<EncodeMessage> {
  const body = typeof given === "string" ? given : encodeEnvelope(given);
  return { body, contentType: STRUCTURED_CONTENT_TYPE };
}

/** The headers, with the content type among them. */
export function withContentType({ headers, contentType }: AddressedMessage): [string, string][] {
  return Object.entries({ ...(contentType && { "content-type": contentType }), ...headers });
}
