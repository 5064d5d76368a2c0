import { InvalidConfigError, InvalidJsonError } from "./errors.ts";
import type { JsonValue } from "./json.ts";
import { jsonDepthExceeds, MAX_JSON_DEPTH, someJson } from "./json.ts";
import { readJson } from "./read-json.ts";

/** Limits for {@link parseJson}. */
export interface ParseJsonOptions {
  /** Maximum size in UTF-8 bytes, inclusive. Checked before decoding and parsing. */
  readonly maxBytes: number;
  /** Maximum nesting depth. */
  readonly maxDepth?: number;
}

/**
 * Extracts the position from a `JSON.parse` error message. Anchored to the end, because a match elsewhere could come
 * from the input that the message quotes.
 */
const POSITION_AT_END = /at position (\d+)(?: \(line \d+ column \d+\))?$/;

const utf8 = new TextDecoder("utf-8", { fatal: true });

/**
 * Parse untrusted JSON text (RFC 8259).
 *
 * - A key `__proto__` or `constructor` becomes an own property; no prototype changes.
 * - The last of duplicate keys wins.
 * - `NaN` and `Infinity` are rejected, as are numbers too large for a double, such as `1e999`.
 * - An integer beyond 2^53 becomes the nearest double. Callers that need its digits must keep the original bytes.
 * - A byte order mark is skipped in bytes, but rejected in a string.
 *
 * @throws {InvalidJsonError} if the text is too large (`size`), not UTF-8, not JSON, or too deep
 */
export function parseJson(input: string | Uint8Array, options: ParseJsonOptions): JsonValue {
  const { maxBytes, maxDepth = MAX_JSON_DEPTH } = options;
  checkByteLimit("maxBytes", maxBytes);
  if (exceedsBytes(input, maxBytes)) {
    throw new InvalidJsonError("size", `the text is larger than ${maxBytes} bytes`);
  }
  const value = parseText(typeof input === "string" ? input : decodeUtf8(input));
  if (jsonDepthExceeds(value, maxDepth)) {
    throw new InvalidJsonError("depth", `the text is nested too deeply, the limit is ${maxDepth}`);
  }
  if (someJson(value, (part) => typeof part === "number" && !Number.isFinite(part))) {
    throw new InvalidJsonError("number", "the text holds a number that is too large");
  }
  return value;
}

export function utf8Bytes(input: string | Uint8Array): number {
  return typeof input === "string" ? Buffer.byteLength(input, "utf8") : input.byteLength;
}

/**
 * Decode UTF-8 strictly; a leading byte order mark is dropped.
 *
 * @throws {InvalidJsonError} (`encoding`) if the bytes are not UTF-8
 */
export function decodeUtf8(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes);
  } catch {
    throw new InvalidJsonError("encoding", "the text is not UTF-8");
  }
}

/** @throws {InvalidConfigError} if the limit is not a positive integer */
export function checkByteLimit(setting: string, maxBytes: number): void {
  if (!Number.isInteger(maxBytes) || maxBytes < 1) {
    throw new InvalidConfigError(setting, `must be an integer of at least 1, got ${maxBytes}`);
  }
}

/** A string has at least as many UTF-8 bytes as UTF-16 units, so `length` alone catches most oversized strings. */
function exceedsBytes(input: string | Uint8Array, maxBytes: number): boolean {
  return input.length > maxBytes || utf8Bytes(input) > maxBytes;
}

function parseText(text: string): JsonValue {
  try {
    return readJson(text);
  } catch (error) {
    throw syntaxError(text, error);
  }
}

/**
 * Build a syntax error that keeps only the position. The parser's own message quotes the input, which may hold secrets.
 */
function syntaxError(text: string, error: unknown): InvalidJsonError {
  if (error instanceof RangeError) {
    return new InvalidJsonError("depth", "the text is nested too deeply");
  }
  if (text.trim() === "") return new InvalidJsonError("syntax", "the text is empty");
  const position = POSITION_AT_END.exec(error instanceof Error ? error.message : "")?.[1];
  const where = position === undefined ? "" : ` at position ${position}`;
  return new InvalidJsonError("syntax", `the text ${NOT_JSON}unexpected character or end${where}`);
}

const NOT_JSON = "is not JSON: ";

/** Format a {@link parseJson} error to follow the name of the input: `is not JSON: the text is empty`. */
export function notJsonProblem({ message }: InvalidJsonError): string {
  return NOT_JSON + message.replace(`the text ${NOT_JSON}`, "");
}
