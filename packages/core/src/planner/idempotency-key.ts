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
