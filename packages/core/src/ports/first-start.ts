import { readEnvelope } from "../envelope/read-envelope.ts";
import { canonicalJson } from "../kernel/canonical-json.ts";
import type { JsonValue } from "../kernel/json.ts";

/** How many transitions are searched for an instance's start. Only an instance that another event has created needs more than one. */
export const FIRST_STEPS_MAX = 100;

/**
 * The stored event that gave an instance its input. Retention keeps it while the instance runs, and an erasure deletes it
 * with the instance, so no digest of the input is stored.
 */
export interface FirstStart {
  /** The envelope as it was sent; undefined if it has been deleted. */
  readonly envelope: string | undefined;
  /** False if the instance has had no start. `envelope` is then the event that created it. */
  readonly isStart: boolean;
}

/**
 * Whether a further start carries data that the instance has not received; undefined if the first start has been deleted
 * or is unreadable.
 *
 * @param data - as `readEnvelope` reads it, before any schema has run
 */
export function isOtherInput(
  { envelope, isStart }: FirstStart,
  data: JsonValue | undefined,
): boolean | undefined {
  if (envelope === undefined) return undefined;
  if (!isStart && isSameInput(data, undefined)) return false;
  try {
    return !isSameInput(readEnvelope(envelope).data, data);
  } catch {
    return undefined; // a pending start may be corrupt
  }
}

/** Key order does not count, and no input equals an empty one. */
export function isSameInput(one: JsonValue | undefined, other: JsonValue | undefined): boolean {
  return canonicalJson(one ?? {}) === canonicalJson(other ?? {});
}
