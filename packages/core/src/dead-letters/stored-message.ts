import { isUtf8 } from "node:buffer";
import type { HeaderValue, RawMessage } from "../envelope/messages/raw-message.ts";
import { isBytes } from "../kernel/realm.ts";

/** Where a message was read. */
export interface MessageOrigin {
  /** The kind of broker, such as `rabbitmq`. */
  readonly broker: string;
  /** The topic or queue. */
  readonly from: string;
  /** For an imported dead letter, the queue, topic or subject where the message failed. */
  readonly failedIn?: string;
}

type StoredBytes = { readonly utf8: string } | { readonly base64: string };

/**
 * A header or property value as JSON. Types that JSON lacks are tagged. Every table (nested map) is tagged too, so that
 * no header can imitate a tag.
 */
type StoredValue =
  | string
  | boolean
  | null
  | StoredBytes
  | { readonly number: string }
  | { readonly bigint: string }
  | { readonly array: readonly StoredValue[] }
  | { readonly table: StoredEntries };

type StoredEntries = readonly (readonly [string, StoredValue])[];

/** The sealed form of a broker message. It is JSON, so that its parts can be unsealed by JSON Pointer. */
interface StoredMessage extends MessageOrigin {
  readonly version: 1;
  readonly body: StoredBytes;
  readonly headers: RawMessage["headers"];
  readonly rawHeaders: StoredEntries;
  readonly properties: StoredEntries;
}

/** A multiple of three, so that base64 pads only the last piece. */
const PIECE_BYTES = 3 * 16_384;
const END = '"}}';

/** Serialise a message without loss, for sealing. The body is encoded in pieces, so that a large one never fills the heap. */
export function packMessage(origin: MessageOrigin, message: RawMessage): Uint8Array {
  const stored: Omit<StoredMessage, "body"> = {
    version: 1,
    ...origin,
    headers: message.headers,
    rawHeaders: packEntries(message.rawHeaders),
    properties: packEntries(Object.entries(message.properties)),
  };
  const body = bufferOf(message.body);
  const encoding = encodingOf(body);
  const start = `${JSON.stringify(stored).slice(0, -1)},"body":{"${encoding}":"`;
  let length = Buffer.byteLength(start) + END.length;
  for (const piece of encodePieces(body, encoding)) length += piece.length;
  const packed = Buffer.allocUnsafe(length);
  let at = packed.write(start);
  for (const piece of encodePieces(body, encoding)) at += packed.write(piece, at, "latin1");
  packed.write(END, at);
  return packed;
}

/** The content of a JSON string, with one character per byte. JSON escapes only ASCII, so a piece may end inside a UTF-8 sequence. */
function* encodePieces(body: Buffer, encoding: "utf8" | "base64"): Generator<string> {
  for (let at = 0; at < body.byteLength; at += PIECE_BYTES) {
    const piece = body.subarray(at, at + PIECE_BYTES);
    yield encoding === "base64"
      ? piece.toString("base64")
      : JSON.stringify(piece.toString("latin1")).slice(1, -1);
  }
}

/** Read what {@link packMessage} wrote. The seal authenticates the bytes, so their shape is trusted. */
export function unpackMessage(packed: Uint8Array): {
  readonly origin: MessageOrigin;
  readonly message: RawMessage;
} {
  const stored = JSON.parse(Buffer.from(packed).toString("utf8")) as StoredMessage;
  return {
    origin: { broker: stored.broker, from: stored.from, failedIn: stored.failedIn },
    message: {
      body: unpackBytes(stored.body),
      headers: stored.headers,
      rawHeaders: unpackEntries(stored.rawHeaders),
      properties: Object.fromEntries(unpackEntries(stored.properties)),
    },
  };
}

function packBytes(bytes: Uint8Array): StoredBytes {
  const buffer = bufferOf(bytes);
  return encodingOf(buffer) === "utf8"
    ? { utf8: buffer.toString("utf8") }
    : { base64: buffer.toString("base64") };
}

function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

function encodingOf(buffer: Buffer): "utf8" | "base64" {
  return isUtf8(buffer) && !buffer.includes(0) ? "utf8" : "base64";
}

function unpackBytes(stored: StoredBytes): Uint8Array {
  return "utf8" in stored ? Buffer.from(stored.utf8) : Buffer.from(stored.base64, "base64");
}

function packEntries(
  entries: readonly (readonly [string, HeaderValue | undefined])[],
): StoredEntries {
  return entries.flatMap(([name, value]) =>
    value === undefined ? [] : [[name, packValue(value)] as const],
  );
}

function unpackEntries(entries: StoredEntries): RawMessage["rawHeaders"] {
  return entries.map(([name, value]) => [name, unpackValue(value)]);
}

function packValue(value: HeaderValue): StoredValue {
  // `String` drops the sign of a negative zero.
  if (typeof value === "number") return { number: Object.is(value, -0) ? "-0" : String(value) };
  if (typeof value === "bigint") return { bigint: String(value) };
  if (typeof value !== "object" || value === null) return value;
  if (isBytes(value)) return packBytes(value);
  return Array.isArray(value)
    ? { array: value.map(packValue) }
    : { table: packEntries(Object.entries(value)) };
}

function unpackValue(stored: StoredValue): HeaderValue {
  if (typeof stored !== "object" || stored === null) return stored;
  if ("number" in stored) return Number(stored.number);
  if ("bigint" in stored) return BigInt(stored.bigint);
  if ("array" in stored) return stored.array.map(unpackValue);
  return "table" in stored ? Object.fromEntries(unpackEntries(stored.table)) : unpackBytes(stored);
}
