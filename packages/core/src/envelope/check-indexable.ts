import type { Envelope } from "./envelope.ts";
import { EnvelopeCorruptError } from "./errors.ts";

/**
 * The maximum size of an indexed attribute. A PostgreSQL index entry holds about 2,700 bytes, which these attributes
 * share with other columns.
 */
export const INDEXED_BYTES_MAX = 2_048;

const INDEXED = ["id", "type", "subject", "correlationid", "causationid"] as const;

/** @throws {EnvelopeCorruptError} naming an attribute that is too long for a database index */
export function checkIndexable(envelope: Envelope): void {
  for (const name of INDEXED) {
    const value = envelope[name];
    if (typeof value === "string" && Buffer.byteLength(value) > INDEXED_BYTES_MAX) {
      throw new EnvelopeCorruptError(name, `exceeds ${INDEXED_BYTES_MAX} bytes of UTF-8`);
    }
  }
}
