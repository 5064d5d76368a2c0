import { createHash } from "node:crypto";

const HEADER_SAFE = /^[ -~]*$/;

/**
 * The idempotency key of a new service call. Services send it as an HTTP header, so a key that is not printable ASCII is hashed.
 * A hashed key has no slash and cannot collide with a readable one. The key is stored with the call and never recomputed.
 *
 * @param number - the revision of the call, or for a saga the number that `SagaRun` describes
 */
export function idempotencyKeyOf(
  machineId: string,
  subject: string,
  ref: string,
  number: number,
): string {
  const key = `${machineId}/${subject}/${ref}/${number}`;
  return HEADER_SAFE.test(key) ? key : `sha256-${createHash("sha256").update(key).digest("hex")}`;
}

/** The number in a key; undefined if the key is hashed. */
export function numberOfKey(key = ""): number | undefined {
  const [, digits] = /\/(\d+)$/.exec(key) ?? [];
  return digits === undefined ? undefined : Number(digits);
}

/** The namespace for URLs, of RFC 9562. */
const UUID_NAMESPACE = Buffer.from("6ba7b8119dad11d180b400c04fd430c8", "hex");

/** An idempotency key as a version 5 UUID. Providers store it, so this function never changes. */
export function uuidOfKey(key: string): string {
  const hex = createHash("sha1").update(UUID_NAMESPACE).update(key).digest("hex");
  const variant = (8 | (Number.parseInt(hex.charAt(16), 16) & 3)).toString(16);
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-5${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20, 32)}`;
}
