import {
  findKeyMismatch,
  type KeyMismatch,
  type SealedSample,
} from "../../../kernel/seal/key-mismatch.ts";
import {
  fingerprintsOf,
  type KeyFingerprint,
  type SealKeyRing,
} from "../../../kernel/seal/seal-key-ring.ts";
import { LONG_STATEMENT } from "../replay-jobs/long-statement.ts";
import { SEALED_CHANNELS, sampleSealed } from "../sealed-columns.ts";
import type { Sql, SqlPool } from "../sql.ts";

/** Serializes key checks, so that if two workers start at once, the second sees the keys of the first. */
const LOCK = "SELECT pg_advisory_xact_lock(hashtextextended('sagascope seal keys ' || $1, 0))";

const sample = (name: string, condition: string, order: string): string => `(
  SELECT '${name}' AS name, id, seal_key_id AS "keyId", sealed FROM sagascope.dead_letter
  WHERE project = $1 AND sealed IS NOT NULL AND seal_key_lost IS NULL AND ${condition} ORDER BY captured_at ${order} LIMIT 1)`;
const SAMPLES = [
  sample("oldest", "true", "ASC"),
  sample("oldestOpen", "resolved_at IS NULL", "ASC"),
  sample("newest", "true", "DESC"),
].join(" UNION ALL ");

const OTHER_WORKERS = `
  SELECT seal_keys AS keys FROM sagascope.worker
  WHERE project = $1 AND id <> $2 AND seal_keys IS NOT NULL AND stopped_at IS NULL
    AND heartbeat_at > clock_timestamp() - interval '30 s'`;
const RECORD = "UPDATE sagascope.worker SET seal_keys = $2::json WHERE id = $1";

/** Compare a registered worker's keys with those that its project uses, and record their fingerprints unless they are wrong. */
export function checkSealKeys(
  sql: SqlPool,
  { project, workerId }: { readonly project: string; readonly workerId: string },
  ring: SealKeyRing,
): Promise<KeyMismatch | undefined> {
  return sql.transaction("check seal keys", async (tx) => {
    await tx.query("allow a long statement", LONG_STATEMENT);
    await tx.query("lock seal keys", LOCK, [project]);
    const mismatch = await findProjectKeyMismatch(tx, { project, workerId }, ring);
    if (!mismatch?.isWrongKey)
      await tx.query("record seal keys", RECORD, [workerId, JSON.stringify(fingerprintsOf(ring))]);
    return mismatch ?? (await mismatchWithChannels(tx, ring));
  });
}

/** Compare keys with those of a project's dead letters and of its other workers. Writes nothing. */
export async function findProjectKeyMismatch(
  sql: Sql,
  { project, workerId = "" }: { readonly project: string; readonly workerId?: string },
  ring: SealKeyRing,
): Promise<KeyMismatch | undefined> {
  // Read workers first: a worker that stops between the two reads has already committed the values it sealed.
  const workers = await sql.query<{ keys: readonly KeyFingerprint[] }>(
    "list seal keys of workers",
    OTHER_WORKERS,
    [project, workerId],
  );
  const samples = await sql.query<SealedSample & { name: string }>(
    "read sample originals",
    SAMPLES,
    [project],
  );
  return findKeyMismatch(ring, {
    ...Object.fromEntries(samples.map((row) => [row.name, row])),
    workers: workers.map(({ keys }) => keys),
  });
}

/**
 * Check the keys against the alert channels' secrets. A mismatch is only a warning, because channels belong to no
 * project and their secrets can be entered again.
 */
async function mismatchWithChannels(sql: Sql, ring: SealKeyRing): Promise<KeyMismatch | undefined> {
  const [unusable] = await sampleSealed(sql, ring, [SEALED_CHANNELS]);
  return (
    unusable && {
      problem: `alert channels were sealed with a key '${unusable.keyId}' that is not loaded, so their alerts cannot be sent`,
      fix: "Add that key to SAGASCOPE_SEAL_KEYS, or enter the channels' secrets again in the console",
      isWrongKey: false,
    }
  );
}
