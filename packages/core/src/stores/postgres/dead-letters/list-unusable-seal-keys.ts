import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import { sampleSealed } from "../sealed-columns.ts";
import type { Sql } from "../sql.ts";

/** The ids of the keys in use that the ring lacks, or holds with another secret. It decrypts samples, except those whose loss was accepted. */
export async function listUnusableSealKeys(
  sql: Sql,
  ring: SealKeyRing,
): Promise<readonly string[]> {
  return [...new Set((await sampleSealed(sql, ring)).map(({ keyId }) => keyId))];
}
