import { unseal } from "../../../kernel/seal/seal.ts";
import type { SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import type { Sql } from "../sql.ts";

/** Two samples, because different secrets may have been used under one id. */
const SAMPLES = `
  SELECT k.key_id AS "keyId", l.id, l.sealed
  FROM (SELECT seal_key_id AS key_id, min(id) AS first, max(id) AS last FROM sagascope.dead_letter
        WHERE sealed IS NOT NULL AND seal_key_lost IS NULL GROUP BY 1) k
  JOIN sagascope.dead_letter l ON l.id IN (k.first, k.last)
  ORDER BY 1`;

/** The ids of the keys in use that the ring lacks, or holds with another secret. It decrypts up to two originals per key, except those whose loss was accepted. */
export async function listUnusableSealKeys(
  sql: Sql,
  ring: SealKeyRing,
): Promise<readonly string[]> {
  type Sample = { readonly keyId: string; readonly id: string; readonly sealed: Uint8Array };
  const unusable = new Set<string>();
  for (const { keyId, id, sealed } of await sql.query<Sample>("sample seal keys", SAMPLES)) {
    try {
      unseal(ring, sealed, id);
    } catch {
      unusable.add(keyId);
    }
  }
  return [...unusable];
}
