import type { MintId } from "../../kernel/ids.ts";
import { newId } from "../../kernel/ids.ts";
import type { JsonValue } from "../../kernel/json.ts";
import { parseExact } from "../../kernel/json-text.ts";
import { decodeUtf8, parseJson } from "../../kernel/parse-json.ts";
import { EnvelopeCorruptError } from "../errors.ts";
import { encodeBody } from "./encode-body.ts";

export const CONTENT_TYPE_HEADER = "content-type";
/** The header that holds a message's correlation id. Every message has it. */
const CORRELATION_HEADER = "correlation_id";
/**
 * Records an id that a message's creator did not choose. It is a hidden property of the message's `text` function, so
 * that a spread copy keeps it, and a comparison of the fields does not see it.
 */
const GENERATED_ID = Symbol.for("sagascope.generatedId");

/** A queue or broker message: a byte payload, string headers and an ordering key. */
export interface Message {
  /** An opaque id; use it as the deduplication key. */
  readonly id: string;
  readonly topic: string;
  /** The ordering key: messages with the same key stay in order. For an envelope, this is its subject. */
  readonly key?: string;
  readonly payload: Uint8Array;
  readonly headers: Readonly<Record<string, string>>;
  /** Number of deliveries, including this one; 0 if it has not been dispatched. */
  readonly attempts: number;
  readonly createdAt?: Date;
  /**
   * The payload as text.
   *
   * @throws {InvalidJsonError} if it is not UTF-8
   */
  text(): string;
  /**
   * The payload as JSON. A number beyond ±(2^53 − 1) is a string of its exact digits.
   *
   * @throws {InvalidJsonError} if it is not JSON, or nested too deeply
   */
  json(): JsonValue;
}

/** The input of `createMessage`. */
export interface NewMessage {
  /** The topic by which relays and subscribers select the message. */
  readonly topic: string;
  /** Bytes, text, or anything that can be written as JSON; see `encodeBody`. */
  readonly body: unknown;
  /** The ordering key; none by default. */
  readonly key?: string;
  /** Headers to add, which override the generated ones. Names are case-insensitive. */
  readonly headers?: Readonly<Record<string, string>>;
  /**
   * The id that consumers receive, also after a retry or replay. Without one, an outbox table assigns the id that
   * `publishMessages` returns.
   */
  readonly id?: string;
  /** The message's correlation id; a new one by default. */
  readonly correlationId?: string;
  /** The number of attempts so far; 0 by default. */
  readonly attempts?: number;
  /** When the message was written; unset by default. */
  readonly createdAt?: Date;
}

/**
 * Create a message: the body as bytes, with headers for its content type and its correlation id.
 *
 * @throws {InvalidJsonError} if the body cannot be serialized
 * @throws {EnvelopeCorruptError} naming a header that is not a string
 */
export function createMessage(fields: NewMessage, mintId: MintId = newId): Message {
  const { topic, body, key, id = mintId(), attempts = 0, createdAt } = fields;
  const { payload, contentType } = encodeBody(body);
  const headers = { ...checkHeaders(fields.headers) };
  addHeader(headers, CONTENT_TYPE_HEADER, contentType);
  if (!hasHeader(headers, CORRELATION_HEADER)) {
    addHeader(headers, CORRELATION_HEADER, fields.correlationId ?? mintId());
  }
  const text = (): string => decodeUtf8(payload);
  if (fields.id === undefined) Object.defineProperty(text, GENERATED_ID, { value: id });
  return {
    id,
    topic,
    ...(key === undefined ? {} : { key }),
    payload,
    headers: Object.freeze(headers),
    attempts,
    ...(createdAt === undefined ? {} : { createdAt }),
    text,
    json: () =>
      parseExact(
        decodeUtf8(payload),
        parseJson(payload, { maxBytes: Math.max(payload.byteLength, 1) }),
      ),
  };
}

/**
 * Create one message per body on a topic, each with its own id and, unless one is given, its own correlation id.
 *
 * @throws as {@link createMessage}, in which case no message is created
 */
export function createMessages(
  bodies: readonly unknown[],
  shared: Omit<NewMessage, "body" | "id">,
  mintId: MintId = newId,
): readonly Message[] {
  return bodies.map((body) => createMessage({ ...shared, body }, mintId));
}

/** The id that a message's creator chose; undefined if it has none, or a generated one. */
export function chosenIdOf(message: {
  readonly id?: string;
  readonly text?: (() => string) & { readonly [GENERATED_ID]?: string };
}): string | undefined {
  const { id, text } = message;
  return id === text?.[GENERATED_ID] ? undefined : String(id ?? "") || undefined;
}

function addHeader(headers: Record<string, string>, name: string, value: string | undefined): void {
  if (value !== undefined && !hasHeader(headers, name)) headers[name] = value;
}

function hasHeader(headers: Readonly<Record<string, string>>, name: string): boolean {
  return Object.keys(headers).some((given) => given.toLowerCase() === name);
}

function checkHeaders(headers: NewMessage["headers"] = {}): Readonly<Record<string, string>> {
  for (const [name, value] of Object.entries(headers)) {
    if (typeof value !== "string") throw new EnvelopeCorruptError(name, "must be text as a header");
  }
  return headers;
}
