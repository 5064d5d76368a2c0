import type { Envelope } from "./envelope.ts";

/**
 * The attributes that binary mode sends as headers, with lower-case names. If names differ only in case, the first
 * wins, so an extension cannot override an attribute.
 */
export function binaryAttributesOf(envelope: Envelope): readonly (readonly [string, string])[] {
  const { data, datacontenttype, extensions, ...attributes } = envelope;
  const headers = new Map<string, string>();
  for (const [name, value] of Object.entries({ ...attributes, ...extensions })) {
    if (!headers.has(name.toLowerCase())) headers.set(name.toLowerCase(), String(value));
  }
  headers.delete("data");
  headers.delete("datacontenttype");
  return [...headers];
}
