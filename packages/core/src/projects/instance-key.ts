import { INDEXED_BYTES_MAX } from "../envelope/check-indexable.ts";
import { MAX_ATTRIBUTE_CHARACTERS } from "../envelope/envelope.ts";
import { pointerNames } from "../kernel/json-pointer.ts";
import { memberTexts } from "../kernel/json-text.ts";
import { InvalidProjectError } from "./errors.ts";
import type { ProjectDefinition } from "./project.ts";

const KEY_FROM = /^(?:\/data(?:\/(?:[^~\p{Cc}]|~[01])*)?|[A-Za-z0-9]+)$/u;
const UNUSABLE = /^ *$|[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]/u;

/** The error message for an event without an instance key. */
export const MISSING_KEY =
  "the event has no instance key: send a 'subject', or the field that 'keyFrom' names on its topic or route";

/** @throws {InvalidProjectError} if a `keyFrom` is neither a pointer into the data nor an attribute name */
export function requireKeySources({ topics, routes }: ProjectDefinition): void {
  for (const [list, entries] of Object.entries({ topics, routes })) {
    for (const [index, entry] of entries.entries()) {
      const keyFrom = typeof entry === "string" ? undefined : entry.keyFrom;
      if (keyFrom === undefined || (typeof keyFrom === "string" && KEY_FROM.test(keyFrom)))
        continue;
      throw new InvalidProjectError(
        `${list}[${index}].keyFrom`,
        "must be a JSON Pointer such as '/data/orderId' or an attribute name such as 'partitionkey'",
      );
    }
  }
}

/**
 * Extract the instance key that `keyFrom` selects in an encoded envelope. The key is a string that is valid as a
 * subject, or a number in its original text form. `sagascope.event_key` is the same function in SQL.
 */
export function instanceKeyOf(
  envelope: string,
  keyFrom: string | null | undefined,
): string | undefined {
  if (keyFrom === undefined || keyFrom === null) return undefined;
  const path = keyFrom.startsWith("/") ? pointerNames(keyFrom) : [keyFrom];
  const json = path.reduce((text, name) => memberTexts(text).get(name) ?? "null", envelope);
  if (!/^["\d-]/.test(json)) return undefined;
  const key: string = json.startsWith('"') ? JSON.parse(json) : json;
  const fits =
    Buffer.byteLength(key) <= INDEXED_BYTES_MAX && [...key].length <= MAX_ATTRIBUTE_CHARACTERS;
  return fits && !UNUSABLE.test(key) ? key : undefined;
}

/** The error for a project that sets `keyFrom` on a topic of another project. */
export function foreignKeySourceError(topic: string, owner: string): InvalidProjectError {
  return new InvalidProjectError(
    "topics",
    `'${topic}' belongs to project '${owner}', which sets its 'keyFrom'; set 'keyFrom' on your routes instead`,
  );
}
