import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import { sampleSealed } from "../sealed-columns.ts";
import type { Sql } from "../sql.ts";

/**
 * The ids of seal keys in use that are missing from the key ring, or have a different secret there. Checks by
 * decrypting sample values, except those whose loss an operator has accepted.
 */
export async function listUnusableSealKeys(
  sql: Sql,
  ring: SealKeyRing,
): Promise<readonly string[]> {
  return [...new Set((await sampleSealed(sql, ring)).map(({ keyId }) => keyId))];
}
