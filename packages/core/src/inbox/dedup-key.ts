import { type Envelope, MAX_ATTRIBUTE_CHARACTERS } from "../envelope/envelope.ts";
import { InvalidDedupKeyError } from "./errors.ts";

/**
 * How envelopes are deduplicated. `id` uses the envelope's id. `causationid` uses the id of the envelope that caused
 * it, so that an upstream event republished under a new id is not handled twice. A function returns the key, or
 * undefined to skip deduplication. If it throws, the envelope fails as if its step had thrown.
 */
export type DedupKey = "id" | "causationid" | ((envelope: Envelope) => string | null | undefined);

/** Characters that stores cannot keep as text: control characters and lone surrogates. */
const FORBIDDEN = /[\p{Cc}\p{Cs}]/u;

/**
 * An envelope's deduplication key, or undefined if it is not deduplicated.
 *
 * @throws {InvalidDedupKeyError} if the project's function returns a key that is not a string, is empty, is longer than
 *   an id may be, or is not printable. Errors thrown by that function propagate.
 */
export function dedupKeyOf(rule: DedupKey, envelope: Envelope): string | undefined {
  if (rule === "id") return envelope.id;
  // Fall back to the envelope's id if `causationid` is absent or empty; some senders write an empty one.
  if (rule === "causationid") return envelope.causationid || envelope.id;
  return checkKey(rule(envelope));
}

function checkKey(key: unknown): string | undefined {
  if (key === undefined || key === null) return undefined;
  if (typeof key !== "string") throw new InvalidDedupKeyError(`must be text, got ${typeof key}`);
  if (key === "") throw new InvalidDedupKeyError("must not be empty");
  if ([...key].length > MAX_ATTRIBUTE_CHARACTERS) {
    throw new InvalidDedupKeyError(`exceeds ${MAX_ATTRIBUTE_CHARACTERS} characters`);
  }
  if (FORBIDDEN.test(key)) throw new InvalidDedupKeyError("must be printable text");
  return key;
}
