import { gunzipSync } from "node:zlib";

/**
 * The maximum size of a decompressed body, since a few kilobytes of gzip can expand to gigabytes. A body that would be
 * larger is left compressed.
 */
export const EXPANDED_BYTES_MAX = 4 * 1_024 * 1_024;

/**
 * Whether a body is gzip. Checks the magic bytes, because frameworks declare the encoding in different headers, or not
 * at all.
 */
export function isGzip(body: Uint8Array): boolean {
  return body[0] === 0x1f && body[1] === 0x8b;
}

/** The content of a gzip body. Any other body is returned as it is, as is one that is corrupt or expands beyond `bytesMax`. */
export function expandedBody(body: Uint8Array, bytesMax: number = EXPANDED_BYTES_MAX): Uint8Array {
  if (!isGzip(body)) return body;
  try {
    return gunzipSync(body, { maxOutputLength: bytesMax });
  } catch {
    return body;
  }
}
