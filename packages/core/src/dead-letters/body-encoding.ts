import { isUtf8 } from "node:buffer";
import { deflateSync, gunzipSync, gzipSync, inflateSync } from "node:zlib";

/**
 * The maximum size of a decompressed body, since a few kilobytes can expand to gigabytes. A body that would be larger
 * is left compressed.
 */
export const EXPANDED_BYTES_MAX = 4 * 1_024 * 1_024;
/** Confluent's wire format starts with a zero byte and a four-byte schema id. */
const SCHEMA_PREFIX_BYTES = 5;

/** A way of wrapping a body's content. */
interface BodyEncoding {
  readonly name: "gzip" | "deflate" | "schema-registry";
  /** Checks the first bytes, because frameworks declare an encoding in different headers, wrongly or not at all. */
  matches(body: Uint8Array): boolean;
  decode(body: Uint8Array, limit: { readonly maxOutputLength: number }): Uint8Array;
  encode(content: Uint8Array, original: Uint8Array): Uint8Array;
}

const ENCODINGS: readonly BodyEncoding[] = [
  {
    name: "gzip",
    matches: ([first, second]) => first === 0x1f && second === 0x8b,
    decode: (body, limit) => gunzipSync(body, limit),
    encode: (content) => gzipSync(content),
  },
  {
    name: "deflate",
    // The zlib header of RFC 1950: compression method 8, and a checksum.
    matches: ([first = 0, second = 0]) => (first & 0x8f) === 8 && (first * 256 + second) % 31 === 0,
    decode: (body, limit) => inflateSync(body, limit),
    encode: (content) => deflateSync(content),
  },
  {
    name: "schema-registry",
    matches: (body) => body[0] === 0 && startsLikeJson(body.subarray(SCHEMA_PREFIX_BYTES)),
    decode: (body) => body.subarray(SCHEMA_PREFIX_BYTES),
    encode: (content, original) =>
      Buffer.concat([original.subarray(0, SCHEMA_PREFIX_BYTES), content]),
  },
];

/** A body's content, and how the body wrapped it. */
export interface UnwrappedBody {
  readonly content: Uint8Array;
  readonly encoding?: BodyEncoding;
}

/**
 * Decompress a body, or remove the Schema Registry prefix of a JSON body. Any other body is its own content, as is one
 * that is corrupt or expands beyond `bytesMax`.
 */
export function unwrapBody(body: Uint8Array, bytesMax: number = EXPANDED_BYTES_MAX): UnwrappedBody {
  const encoding = ENCODINGS.find(({ matches }) => matches(body));
  try {
    return { content: encoding?.decode(body, { maxOutputLength: bytesMax }) ?? body, encoding };
  } catch {
    return { content: body };
  }
}

function startsLikeJson(bytes: Uint8Array): boolean {
  return /^\s*[{[]/.test(Buffer.from(bytes.subarray(0, 64)).toString("latin1")) && isUtf8(bytes);
}
