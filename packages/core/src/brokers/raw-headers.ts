import { isUtf8 } from "node:buffer";
import type { HeaderValue, RawHeaders, RawMessage } from "../envelope/messages/raw-message.ts";
import { isBytes } from "../kernel/realm.ts";
import { MARKER_HEADER } from "./dead-letter-queue.ts";

/** A value without the wrappers that carry its AMQP type. */
export function plainValue(value: HeaderValue | undefined): HeaderValue {
  if (typeof value !== "object" || value === null || isBytes(value)) return value ?? null;
  if (Array.isArray(value)) return value.map(plainValue);
  const table = value as Readonly<Record<string, HeaderValue>>;
  if (table["!"] !== undefined && table["!"] !== "object" && "value" in table)
    return plainValue(table.value);
  const entries = Object.entries(table["!"] === "object" ? (table.value ?? {}) : table);
  return Object.fromEntries(entries.map(([name, inner]) => [name, plainValue(inner)]));
}

/** The text of a scalar or of UTF-8 bytes. Empty text counts as absent. */
export function textOf(value: unknown): string | undefined {
  if (isBytes(value)) return isUtf8(value) ? Buffer.from(value).toString() || undefined : undefined;
  const isScalar = ["string", "number", "bigint", "boolean"].includes(typeof value);
  return isScalar ? String(value) || undefined : undefined;
}

/** Parse a count from a header; undefined if it is invalid. */
export function countOf(value: unknown): number | undefined {
  const text = textOf(value);
  return text !== undefined && /^\d{1,9}$/.test(text) ? Number(text) : undefined;
}

/** Parse a time from a header; undefined if it is invalid. */
export function timeOf(value: string | number | undefined): Date | undefined {
  const time = new Date(value ?? Number.NaN);
  const year = time.getUTCFullYear();
  return year >= 1970 && year <= 9999 ? time : undefined;
}

/** The headers that have a text form. If a name is repeated, the last value wins. */
export function textHeaders(rawHeaders: RawHeaders): Record<string, string> {
  return Object.fromEntries(
    rawHeaders.flatMap(([name, value]) => {
      const text = textOf(plainValue(value));
      return text === undefined ? [] : [[name, text] as const];
    }),
  );
}

/** The message without the headers that match `removed`, and with the replay marker if one is given. */
export function withMarker(
  message: RawMessage,
  marker: HeaderValue | undefined,
  removed?: RegExp,
): RawMessage {
  const kept = message.rawHeaders.filter(
    ([name]) => name !== MARKER_HEADER && !removed?.test(name),
  );
  const rawHeaders = marker === undefined ? kept : [...kept, [MARKER_HEADER, marker] as const];
  return { ...message, rawHeaders, headers: textHeaders(rawHeaders) };
}
