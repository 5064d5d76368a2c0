import { isUtf8 } from "node:buffer";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import { valueAt } from "../kernel/json-pointer.ts";
import { parseExact } from "../kernel/json-text.ts";
import { isBytes } from "../kernel/realm.ts";
import { textOf } from "./raw-headers.ts";

/**
 * Where a value is in a message: a JSON Pointer into the body such as `/order/id`, a header, a broker property such as Kafka's
 * `key`, or a function of the message and its parsed body.
 */
export type MessageField =
  | string
  | { readonly header: string }
  | { readonly property: string }
  | ((message: RawMessage, json: unknown) => string | number | undefined);

/** A body's text without a byte order mark, if it is UTF-8. */
export function bodyText(body: Uint8Array): string | undefined {
  return isUtf8(body) ? new TextDecoder().decode(body) : undefined;
}

/** The largest body that is parsed on arrival. Parsing takes several times a body's size, on the heap. */
export const PARSED_BYTES_MAX = 4 * 1_024 * 1_024;

/** A JSON body, with long numbers as their exact digits; undefined for any other body, and beyond {@link PARSED_BYTES_MAX}. */
export function bodyJson(body: Uint8Array): unknown {
  if (body.byteLength > PARSED_BYTES_MAX) return undefined;
  try {
    return parseExact(bodyText(body) ?? "");
  } catch {
    return undefined;
  }
}

/** The text of a broker property. Binary data, such as a Kafka key of Java's `LongSerializer`, is given as `0x…`. */
export function propertyText(value: unknown): string | undefined {
  const isBinary = isBytes(value) && (!isUtf8(value) || value.includes(0));
  return isBinary ? `0x${Buffer.from(value).toString("hex")}` : textOf(value);
}

/** The text at a field; undefined if it is absent, empty or not a scalar. */
export function readField(
  field: MessageField | undefined,
  message: RawMessage,
  json: unknown,
): string | undefined {
  if (field === undefined) return undefined;
  if (typeof field === "function") return textOf(field(message, json));
  if (typeof field === "string") return textOf(valueAt(json, field));
  if ("property" in field) return propertyText(message.properties[field.property]);
  const name = field.header.toLowerCase();
  return textOf(Object.entries(message.headers).find(([key]) => key.toLowerCase() === name)?.[1]);
}

/** Why a setting is not a {@link MessageField}; undefined if it is one, or is absent. */
export function problemOfField(field: unknown): string | undefined {
  if (field === undefined || typeof field === "function") return undefined;
  if (typeof field === "string" && field.startsWith("/")) return undefined;
  const { header, property } = (field ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof (header ?? property) === "string") return undefined;
  return `must be a JSON Pointer such as '/orderId', { header }, { property } or a function, got ${JSON.stringify(field)}`;
}
