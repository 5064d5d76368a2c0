import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import { sampleSealed } from "../sealed-columns.ts";
import type { Sql } from "../sql.ts";

/**
 * The ids of keys in use that are missing from the ring or have a different secret there. Checks by decrypting samples,
 * skipping those whose loss was accepted.
 */
export async function listUnusableSealKeys(
  sql: Sql,
  ring: SealKeyRing,
): Promise<readonly string[]> {
  return [...new Set((await sampleSealed(sql, ring)).map(({ keyId }) => keyId))];
}
