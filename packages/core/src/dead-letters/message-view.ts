import { binaryHeaderNumber } from "../brokers/binary-header-number.ts";
import { bodyText } from "../brokers/message-field.ts";
import { plainValue } from "../brokers/raw-headers.ts";
import type { HeaderValue, RawHeaders, RawMessage } from "../envelope/messages/raw-message.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { escapePointerName } from "../kernel/json-pointer.ts";
import { parseTagged, textDepth } from "../kernel/json-text.ts";
import { isBytes } from "../kernel/realm.ts";
import { unwrapBody } from "./body-encoding.ts";
import type { Masking, Redacted } from "./capture.ts";

/** Size and depth limits for displaying a JSON body. A larger or deeper body is shown only after unsealing. */
const SHOWN_BYTES_MAX = 256 * 1_024;
const SHOWN_DEPTH_MAX = 32;
const MASK = "***";
/**
 * The maximum length of a name such as the subject or event type. At up to three bytes per character, a name fits in an
 * index entry.
 */
export const NAME_CHARACTERS_MAX = 500;

/**
 * A broker message in readable form, unmasked. Compressed or prefixed JSON is unwrapped. Other binary data appears as `{ base64 }`.
 */
export interface MessageView extends JsonObject {
  readonly body: JsonValue;
  readonly headers: JsonObject;
  readonly properties: JsonObject;
}

/** Convert a broker message to a {@link MessageView}. */
export function messageView(message: RawMessage): MessageView {
  const properties = Object.entries(message.properties).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value] as const],
  );
  return {
    body: structuredBody(unwrapBody(message.body).content) ?? bytesView(message.body),
    headers: tableView(message.rawHeaders),
    properties: tableView(properties),
  };
}

/**
 * The view with its secrets masked, safe to store. Redaction rules work on key names, so a body that is not a JSON
 * object or array is masked entirely.
 *
 * @param original - the message before an edit, whose secrets the remaining headers may still quote
 */
export function maskedMessageView(
  message: RawMessage,
  capture: Masking,
  original?: RawMessage,
): Redacted {
  const headers = tableView(message.rawHeaders);
  const content = unwrapBody(message.body, SHOWN_BYTES_MAX).content;
  const json = content.byteLength > SHOWN_BYTES_MAX ? undefined : structuredBody(content);
  const body = json === undefined ? { value: MASK, paths: [""] } : capture.redact(json, undefined);
  const quotable = [
    ...(body.paths.length > 0 && json !== undefined ? [json] : []),
    ...(original && maskedMessageView(original, capture).paths.length > 0
      ? [messageView(original)]
      : []),
  ];
  const parts = {
    body: message.body.byteLength === 0 ? { value: "", paths: [] } : body,
    headers: maskedHeaders(headers, quotable, capture),
    properties: maskedProperties(message, capture),
  };
  const entries = Object.entries(parts);
  return storable({
    value: Object.fromEntries(entries.map(([name, { value }]) => [name, value])),
    paths: entries.flatMap(([name, { paths }]) => paths.map((path) => `/${name}${path}`)),
  });
}

/** A message's properties with their secrets masked, safe to store. */
export function maskedProperties(message: RawMessage, capture: Masking): Redacted {
  const { properties } = messageView({ ...message, body: new Uint8Array(), rawHeaders: [] });
  return storable(capture.redact(properties, undefined));
}

/**
 * Redact the headers, and also scrub their text: an exception stored in a header may quote secrets from the body or
 * from another header.
 */
function maskedHeaders(
  headers: JsonObject,
  quotable: readonly JsonValue[],
  capture: Masking,
): Redacted {
  const masked = capture.redact(headers, undefined);
  if ((quotable.length === 0 && masked.paths.length === 0) || !isJsonObject(masked.value))
    return masked;
  const paths = new Set(masked.paths);
  const entries = Object.entries(masked.value).map(([name, value]) => {
    const scrubbed =
      typeof value === "string" ? capture.scrub(value, undefined, [...quotable, headers]) : value;
    if (scrubbed !== value) paths.add(`/${escapePointerName(name)}`);
    return [name, scrubbed];
  });
  return { value: Object.fromEntries(entries), paths: [...paths] };
}

function structuredBody(body: Uint8Array): JsonValue | undefined {
  const text = bodyText(body) ?? "";
  try {
    return /^\s*[{[]/.test(text) && textDepth(text) <= SHOWN_DEPTH_MAX
      ? parseTagged(text)
      : undefined;
  } catch {
    return undefined;
  }
}

function bytesView(bytes: Uint8Array): JsonValue {
  const text = bodyText(bytes);
  return text === undefined || text.includes("\0")
    ? { base64: Buffer.from(bytes).toString("base64") }
    : text;
}

/** Convert header entries to an object. The values of a repeated name become a list. */
function tableView(entries: RawHeaders): JsonObject {
  const byName = new Map<string, JsonValue[]>();
  for (const [name, value] of entries) {
    const values = byName.get(name) ?? [];
    values.push(valueView(binaryHeaderNumber(name, value) ?? plainValue(value)));
    byName.set(name, values);
  }
  return Object.fromEntries(
    [...byName].map(([name, values]) => [name, values.length > 1 ? values : (values[0] ?? null)]),
  );
}

function valueView(value: HeaderValue): JsonValue {
  if (typeof value === "bigint") return parseTagged(String(value));
  if (typeof value === "number") return Number.isFinite(value) ? value : String(value);
  if (typeof value !== "object" || value === null) return value;
  if (isBytes(value)) return bytesView(value);
  if (Array.isArray(value)) return value.map(valueView);
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, valueView(one)]));
}

/** Replace NUL and lone surrogates with U+FFFD, because PostgreSQL rejects both. The sealed original keeps them. */
export function storable<Value>(value: Value): Value {
  const escapes = /\\(?:\\|u0000|ud[89a-f][0-9a-f]{2})/g;
  return JSON.parse(
    JSON.stringify(value).replace(escapes, (found) => (found === "\\\\" ? found : "\uFFFD")),
  );
}
