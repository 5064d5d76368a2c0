import { createHash } from "node:crypto";
import type { InstanceKey } from "../ports/engine-store.ts";
import { keyTagOf } from "../ports/key-tag.ts";

const HEADER_SAFE = /^[ -~]*$/;
/** Many providers accept 255 characters, and an item of a `forEach` adds its index. */
const TAGGED_LENGTH_MAX = 245;

/**
 * The idempotency key of a new service call. Services send it as an HTTP header, so a key that is not printable ASCII is hashed.
 * So is a long key with a tag. A hashed key has no slash and cannot collide with a readable one. The key of a saga's step is
 * computed again for its compensation, so the result for an existing instance must never change.
 *
 * @param number - the revision of the call, or for a saga the number that `SagaRun` describes
 */
export function idempotencyKeyOf(
  { machineId, subject, snapshot }: InstanceKey & { readonly snapshot: unknown },
  ref: string,
  number: number,
): string {
  const tag = keyTagOf(snapshot);
  const key = `${machineId}/${subject}/${tag === undefined ? "" : `${tag}/`}${ref}/${number}`;
  const isReadable =
    HEADER_SAFE.test(key) && (tag === undefined || key.length <= TAGGED_LENGTH_MAX);
  return isReadable ? key : `sha256-${createHash("sha256").update(key).digest("hex")}`;
}

/** The number in a key; undefined if the key is hashed. */
export function numberOfKey(key = ""): number | undefined {
  const [, digits] = /\/(\d+)$/.exec(key) ?? [];
  return digits === undefined ? undefined : Number(digits);
}
