import { isUtf8 } from "node:buffer";

const QUOTED = /^"([^"\\]*(?:\\.[^"\\]*)*)"$/s;
const ESCAPES = /(?:%[0-9a-f]{2})+/gi;
const TO_ESCAPE = /[^!-~]|["%]/gu;

/** Write an attribute as a header value: percent-encoded UTF-8 (CloudEvents HTTP binding 1.0, section 3.1.3.2). */
export function encodeHeaderText(text: string): string {
  return text.replace(TO_ESCAPE, (character) => encodeURIComponent(character));
}

/**
 * Decode a header value: unquote it, for older producers, then percent-decode it once. A percent sign that does not
 * start an escape is kept.
 *
 * @returns `undefined` if the escapes are not UTF-8
 */
export function decodeHeaderText(value: string): string | undefined {
  const quoted = QUOTED.exec(value)?.[1];
  const text = quoted === undefined ? value : quoted.replace(/\\(.)/gs, "$1");
  try {
    return fromRawUtf8(text).replace(ESCAPES, (escapes) => decodeURIComponent(escapes));
  } catch {
    return undefined;
  }
}

/**
 * Repair a header that was sent as raw UTF-8. Many clients send UTF-8 without percent-encoding it, and Node reads
 * header bytes as Latin-1.
 */
function fromRawUtf8(text: string): string {
  if (!/[\u0080-\u00ff]/.test(text) || /[\u0100-\uffff]/.test(text)) return text;
  const bytes = Buffer.from(text, "latin1");
  return isUtf8(bytes) ? bytes.toString("utf8") : text;
}
