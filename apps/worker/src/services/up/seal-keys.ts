import { parseSealKeys } from "@sagascope/core";
import { generateSealKey, listUnusableSealKeys, openCheckedPool } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";

/** A key ring with one new key, in the format of SAGASCOPE_SEAL_KEYS. */
export function createSealKeys(): string {
  return `k1:${generateSealKey()}`;
}

/**
 * Warn if the keys cannot decrypt stored originals. The worker decides whether it may start with such keys, but its own
 * warning appears only in its log file.
 */
export async function warnOfUnusableKeys(
  { databaseUrl, sealKeys }: { readonly databaseUrl: string; readonly sealKeys: string },
  note: (text: string) => void,
): Promise<void> {
  const pool = openCheckedPool(databaseUrl, { max: 1 });
  try {
    const [keyId] = await listUnusableSealKeys(fromPg(pool), parseSealKeys(sealKeys));
    if (keyId === undefined) return;
    note(
      `warning: stored dead letters or alert channels were sealed with a key '${keyId}' that is not loaded; see 'sagascope seal-keys list'`,
    );
  } catch {
    // Ignore errors here, because the worker reports malformed keys and database failures.
  } finally {
    await pool.end();
  }
}
