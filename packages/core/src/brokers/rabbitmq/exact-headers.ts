import { isUtf8 } from "node:buffer";
import type { ChannelModel, Message } from "amqplib";
import type { HeaderValue, RawHeaders } from "../../envelope/messages/raw-message.ts";
import { isBytes } from "../../kernel/realm.ts";
import { BrokerNotReadyError } from "../errors.ts";
import { NAME } from "./rabbitmq-errors.ts";

/** The private part of amqplib's connection that turns received bytes into frames. */
interface FrameSource {
  /** The bytes that are not yet parsed, in amqplib 2.3.1. */
  rest?: unknown;
  /** The same in amqplib 2.4.4. */
  unparsed?: { readonly bytes?: unknown };
  recvFrame?: () => false | Frame;
}

interface Frame {
  readonly channel?: number;
  /** Absent from heartbeats and body frames. */
  readonly id?: number;
  readonly fields?: { readonly headers?: object };
}

const CONTENT_HEADER_FRAME = 2;
/** The offset of a frame's class id. In a method frame, the method id follows. */
const ID_AT = 7;
/**
 * The offset of the property flags in a content header frame: after the frame header (7 bytes), class, weight and body
 * size.
 */
const FLAGS_AT = 19;
/** The flags of content type and content encoding, the two properties that precede the headers. */
const PRECEDING_FLAGS = [0x8000, 0x4000];

const tables = new WeakMap<object, Buffer>();

/**
 * Keep the bytes of every header table that a connection receives. amqplib decodes all numbers as doubles, which rounds 64-bit
 * integers and loses their width, and it has no option to prevent that.
 *
 * @returns a check that throws unless the bytes of the frames received so far could be read. Call it before consuming,
 *   because a quorum queue counts every delivery that is not acknowledged.
 */
export function keepHeaderBytes(model: ChannelModel): () => void {
  const source = model.connection as FrameSource;
  const receive = source.recvFrame?.bind(source);
  const seen = new WeakSet<object>();
  let isWorking: boolean | undefined;
  if (receive !== undefined)
    source.recvFrame = () => {
      const bytes = source.unparsed?.bytes ?? source.rest;
      const frame = receive();
      // `recvFrame` calls itself until a frame is complete, so only the innermost call sees the whole frame.
      if (!frame || frame.id === undefined || seen.has(frame)) return frame;
      seen.add(frame);
      const isFrame = Buffer.isBuffer(bytes) && startsWithFrame(bytes, frame);
      isWorking = isFrame && isWorking !== false;
      const headers = frame.fields?.headers;
      if (isFrame && headers !== undefined) tables.set(headers, tableBytes(bytes));
      return frame;
    };
  return () => {
    if (!isWorking) throw unreadableHeaders();
  };
}

/**
 * A message's headers, with numbers in amqplib's `{ "!": type, value }` notation so that they are resent with their
 * original types.
 *
 * @throws {BrokerNotReadyError} if their bytes were not kept
 */
export function exactHeaders({ properties: { headers } }: Message): RawHeaders {
  if (headers === undefined) return [];
  const bytes = tables.get(headers);
  if (bytes === undefined) throw unreadableHeaders();
  return readTable(bytes);
}

/** The encoded size of a header table. A number without a type counts as the widest. */
export function tableSize(entries: RawHeaders): number {
  return entries.reduce(
    (sum, [name, value]) => sum + 1 + Buffer.byteLength(name) + valueSize(value),
    4,
  );
}

function valueSize(value: HeaderValue): number {
  if (typeof value === "string" || isBytes(value)) return 5 + Buffer.byteLength(value);
  if (typeof value === "boolean") return 2;
  if (typeof value !== "object") return 9;
  if (value === null) return 1;
  if (Array.isArray(value)) return value.reduce<number>((sum, one) => sum + valueSize(one), 5);
  const table = value as Readonly<Record<string, HeaderValue>>;
  const [width] = Object.values(NUMBERS).find(([, type]) => type === table["!"]) ?? [];
  const entries = Object.entries(table["!"] === "object" ? (table.value ?? {}) : table);
  return 1 + (width ?? tableSize(entries));
}

function unreadableHeaders(): BrokerNotReadyError {
  return new BrokerNotReadyError(
    NAME,
    "nothing is imported, because the exact bytes of headers cannot be read with this version of amqplib: install amqplib@2.4.4",
  );
}

/** Whether the bytes start with a method or content header frame that has this frame's channel and id. */
function startsWithFrame(bytes: Buffer, { channel, id }: Frame): boolean {
  if (bytes.length < ID_AT + 4 || bytes.readUInt16BE(1) !== channel) return false;
  const isHeader = bytes[0] === CONTENT_HEADER_FRAME;
  return id === (isHeader ? bytes.readUInt16BE(ID_AT) : bytes.readUInt32BE(ID_AT));
}

function tableBytes(frame: Buffer): Buffer {
  const flags = frame.readUInt16BE(FLAGS_AT);
  let at = FLAGS_AT + 2;
  for (const flag of PRECEDING_FLAGS) if (flags & flag) at += 1 + frame.readUInt8(at);
  return frame.subarray(at + 4, at + 4 + frame.readUInt32BE(at));
}

type Read = (bytes: Buffer) => HeaderValue;

/** The numeric types by RabbitMQ's type tag: width in bytes, amqplib's name for the type, and a reader. */
const NUMBERS: Readonly<Record<string, readonly [number, string, Read]>> = {
  b: [1, "int8", (bytes) => bytes.readInt8()],
  B: [1, "uint8", (bytes) => bytes.readUInt8()],
  s: [2, "int16", (bytes) => bytes.readInt16BE()],
  u: [2, "uint16", (bytes) => bytes.readUInt16BE()],
  I: [4, "int32", (bytes) => bytes.readInt32BE()],
  i: [4, "uint32", (bytes) => bytes.readUInt32BE()],
  l: [8, "int64", (bytes) => bytes.readBigInt64BE()],
  T: [8, "timestamp", (bytes) => bytes.readBigUInt64BE()],
  f: [4, "float", (bytes) => bytes.readFloatBE()],
  d: [8, "double", (bytes) => bytes.readDoubleBE()],
  D: [5, "decimal", (bytes) => ({ places: bytes.readUInt8(), digits: bytes.readUInt32BE(1) })],
};

function readTable(bytes: Buffer): [string, HeaderValue][] {
  const entries: [string, HeaderValue][] = [];
  for (let at = 0; at < bytes.length; ) {
    const nameEnd = at + 1 + bytes.readUInt8(at);
    const [value, size] = readValue(bytes.subarray(nameEnd));
    entries.push([bytes.toString("utf8", at + 1, nameEnd), value]);
    at = nameEnd + size;
  }
  return entries;
}

function readArray(bytes: Buffer): HeaderValue[] {
  const values: HeaderValue[] = [];
  for (let at = 0; at < bytes.length; ) {
    const [value, size] = readValue(bytes.subarray(at));
    values.push(value);
    at += size;
  }
  return values;
}

/**
 * Read one value, and return it with its size in bytes, including the type tag. amqplib has already rejected unknown
 * tags.
 */
function readValue(bytes: Buffer): readonly [HeaderValue, number] {
  const tag = bytes.toString("latin1", 0, 1);
  const number = NUMBERS[tag];
  if (number !== undefined) {
    const [width, type, read] = number;
    return [{ "!": type, value: read(bytes.subarray(1)) }, 1 + width];
  }
  if (tag === "V") return [null, 1];
  if (tag === "t") return [bytes[1] !== 0, 2];
  const size = 5 + bytes.readUInt32BE(1);
  const content = bytes.subarray(5, size);
  if (tag === "A") return [readArray(content), size];
  if (tag !== "F") return [tag === "S" && isUtf8(content) ? content.toString() : content, size];
  const table = Object.fromEntries(readTable(content));
  return ["!" in table ? { "!": "object", value: table } : table, size];
}
