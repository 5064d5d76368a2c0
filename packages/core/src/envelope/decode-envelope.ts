import { InvalidJsonError } from "../kernel/errors.ts";
import type { JsonValue } from "../kernel/json.ts";
import { parseUnrounded } from "../kernel/json-text.ts";
import {
  checkByteLimit,
  decodeUtf8,
  notJsonProblem,
  parseJson,
  utf8Bytes,
} from "../kernel/parse-json.ts";
import { isBytes } from "../kernel/realm.ts";
import type { EnvelopeChecks } from "./build-envelope.ts";
import type { Envelope } from "./envelope.ts";
import { DEFAULT_MAX_BYTES } from "./envelope.ts";
import { EnvelopeCorruptError, EnvelopeTooLargeError } from "./errors.ts";
import { parseEnvelope } from "./parse-envelope.ts";

/** Limits for reading an envelope from the wire. */
export interface DecodeOptions extends EnvelopeChecks {
  /** Maximum size in UTF-8 bytes, inclusive; 1 MiB by default. */
  readonly maxBytes?: number;
}

/**
 * Decode an envelope from untrusted text, validating its size, then its JSON, then its shape.
 *
 * An integer that a double would round becomes a string of its digits. Use `readEnvelope` to encode it as a number again.
 *
 * @throws {EnvelopeTooLargeError} if the text is larger than `maxBytes`, before it is parsed
 * @throws {EnvelopeCorruptError} if it is neither text nor UTF-8 bytes, not JSON, too deep, or not an envelope
 */
export function decodeEnvelope(input: string | Uint8Array, options: DecodeOptions = {}): Envelope {
  const parsed = decodeJson(input, options.maxBytes);
  const text = typeof input === "string" ? input : decodeUtf8(input);
  return parseEnvelope(parseUnrounded(text, parsed), options);
}

/**
 * Parse untrusted JSON with the limits of {@link decodeEnvelope}, without validating its shape.
 *
 * @throws as {@link decodeEnvelope}
 */
export function decodeJson(
  input: string | Uint8Array,
  maxBytes: number = DEFAULT_MAX_BYTES,
): JsonValue {
  checkByteLimit("maxBytes", maxBytes);
  if (typeof input !== "string" && !isBytes(input)) {
    throw new EnvelopeCorruptError(undefined, "must be text or bytes");
  }
  const bytes = utf8Bytes(input);
  if (bytes > maxBytes) throw new EnvelopeTooLargeError(bytes, maxBytes);
  try {
    return parseJson(input, { maxBytes });
  } catch (error) {
    if (!(error instanceof InvalidJsonError)) throw error;
    throw new EnvelopeCorruptError(undefined, notJsonProblem(error), { cause: error });
  }
}
