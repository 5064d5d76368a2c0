import { attemptOf, replaceEnvelope, withAttempt } from "../envelope/create-envelope.ts";
import { encodeEnvelope } from "../envelope/encode-envelope.ts";
import { ATTEMPT_EXTENSION, type Envelope } from "../envelope/envelope.ts";
import { EnvelopeCorruptError } from "../envelope/errors.ts";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { type ReadMessage, readMessage } from "../envelope/messages/read-message.ts";
import { readEnvelope } from "../envelope/read-envelope.ts";
import { findWrapped } from "./aws-envelope.ts";
import type { DecodeMessage } from "./broker.ts";
import type { Arrival } from "./broker-driver.ts";
import { bodyJson } from "./message-field.ts";

/** CloudEvents JSON: the content type that Sagascope publishes, and the default for a message without one. */
export const STRUCTURED_CONTENT_TYPE = "application/cloudevents+json; charset=utf-8";

export type ReadArrival =
  | ({
      readonly kind: "envelope";
      /** The envelope's JSON, if `decode` made it. */
      readonly mappedText?: string;
    } & ReadMessage)
  | { readonly kind: "skipped" }
  | { readonly kind: "undecodable"; readonly error: unknown };

type Content = Pick<Arrival, "body" | "headers" | "details">;

export interface ReadSettings {
  readonly maxBytes?: number;
  readonly decode?: DecodeMessage<"skip">;
}

/** Read a message as a CloudEvent or, failing that, through `decode`. Never throws. */
export function readArrival(content: Content, { maxBytes, decode }: ReadSettings): ReadArrival {
  try {
    const { envelope, isStructured } = readMessage(
      { headers: content.headers, payload: content.body },
      { maxBytes },
    );
    return { kind: "envelope", envelope, isStructured };
  } catch (error) {
    const mapped =
      error instanceof EnvelopeCorruptError ? readOther(content, { maxBytes, decode }) : undefined;
    return mapped ?? { kind: "undecodable", error: missingBody(content) ?? error };
  }
}

/** `decode` goes first, so that one that unwraps or skips SNS or EventBridge messages itself still receives them. */
function readOther(content: Content, { maxBytes, decode }: ReadSettings): ReadArrival | undefined {
  const mapped = decode && mapMessage(content, decode);
  if (mapped !== undefined && mapped.kind !== "undecodable") return mapped;
  try {
    const { message } = findWrapped(rawMessageOf(content), bodyJson(content.body)) ?? {};
    if (message === undefined) return mapped;
    const inner = { headers: message.headers, payload: message.body };
    const { envelope } = readMessage(inner, { maxBytes });
    return { kind: "envelope", envelope, isStructured: false };
  } catch {
    return mapped; // the content is no CloudEvent either
  }
}

/**
 * The error for a Kafka tombstone, or for a Redis entry that has other fields but lacks the body field. It is more
 * helpful than an error about an empty body.
 */
function missingBody(content: Content): EnvelopeCorruptError | undefined {
  if (content.body.byteLength > 0) return undefined;
  const { rawHeaders, properties } = rawMessageOf(content);
  if (properties.isTombstone === true)
    return new EnvelopeCorruptError(
      undefined,
      `not found: the record is a tombstone: return an event or "skip" for it from the intake's 'decode'`,
    );
  if (properties.missingField === undefined) return undefined;
  const names = rawHeaders.map(([name]) => `'${name}'`).join(", ");
  return new EnvelopeCorruptError(
    undefined,
    `not found: the entry has no field ${properties.missingField}, only ${names}: set the intake's 'field' or 'decode'`,
  );
}

function mapMessage(content: Content, decode: DecodeMessage<"skip">): ReadArrival | undefined {
  try {
    const mapped = decode(rawMessageOf(content));
    if (mapped === undefined) return undefined;
    if (mapped === "skip") return { kind: "skipped" };
    const mappedText = encodeEnvelope(mapped);
    return {
      kind: "envelope",
      envelope: readEnvelope(mappedText),
      mappedText,
      isStructured: false,
    };
  } catch (error) {
    // Replace a syntax error, because a parser's error message quotes the body, which must stay sealed.
    const isQuoting = error instanceof SyntaxError;
    return {
      kind: "undecodable",
      error: isQuoting ? new SyntaxError("decode could not parse the message") : error,
    };
  }
}

export function rawMessageOf({ body, headers, details }: Content): RawMessage {
  const { rawHeaders = Object.entries(headers), properties = {} } = details?.() ?? {};
  return { body, headers, rawHeaders, properties };
}

/** The envelope to dispatch: the sender's attempt count is removed, and a redelivery carries the broker's count. */
export function stampAttempt(envelope: Envelope, attempt: number): Envelope {
  if (attempt > 0) return withAttempt(envelope, attempt);
  if (attemptOf(envelope) === 0 && !(ATTEMPT_EXTENSION in envelope.extensions)) return envelope;
  const { [ATTEMPT_EXTENSION]: _theirs, ...extensions } = envelope.extensions;
  return replaceEnvelope(envelope, { extensions });
}
