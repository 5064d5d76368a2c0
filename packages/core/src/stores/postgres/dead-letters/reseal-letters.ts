import { findOpeningKey, seal, unseal } from "../../../kernel/seal/seal.ts";
import { fingerprintsOf, type SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import { checkedReason } from "../../../operations/jobs/job-request.ts";
import { resealChannels } from "../alerts/channel-secrets.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { Sql, SqlPool } from "../sql.ts";

const BATCH = 200;

const COUNT_KEYS = `
  SELECT seal_key_id AS "keyId", count(*)::int AS letters FROM sagascope.dead_letter
  WHERE sealed IS NOT NULL GROUP BY 1 ORDER BY 1`;
const NEXT = `
  SELECT id, sealed, seal_key_lost AS "isLost" FROM sagascope.dead_letter
  WHERE sealed IS NOT NULL AND seal_key_id = ANY ($1::text[]) AND id > $2
  ORDER BY id LIMIT $3 FOR UPDATE`;
const RESEAL = `
  UPDATE sagascope.dead_letter l SET sealed = s.sealed, seal_key_id = $3, seal_key_lost = NULL
  FROM unnest($1::text[], $2::bytea[]) AS s (id, sealed) WHERE l.id = s.id`;

/** The number of originals sealed with one key. */
export interface SealKeyUse {
  readonly keyId: string;
  readonly letters: number;
}

/** The keys in use. An unused key can be removed from the key ring. */
export function listSealKeyUse(sql: Sql): Promise<readonly SealKeyUse[]> {
  return sql.query<SealKeyUse>("count seal keys", COUNT_KEYS);
}

/** What sealing again came to. */
export interface Resealing {
  readonly resealed: number;
  /** Originals that could not be opened, and stay as they are. */
  readonly broken: readonly string[];
}

/**
 * Re-encrypt with the current key every original and alert channel sealed with another key of the ring. It commits in batches,
 * so an interruption loses no progress. The total is audited at the end.
 *
 * @throws {ReplayRefusedError} if no reason is given
 */
export async function resealLetters(
  sql: SqlPool,
  keys: SealKeyRing,
  request: { readonly actor: string; readonly reason?: string },
): Promise<Resealing> {
  const reason = checkedReason("reseal", request.reason);
  const broken: string[] = [];
  let resealed = 0;
  for (let after = ""; ; ) {
    const batch = await resealSome(sql, keys, after);
    if (batch === undefined) break;
    resealed += batch.resealed;
    broken.push(...batch.broken);
    after = batch.last;
  }
  await sql.transaction("seal alert channels again", (tx) => resealChannels(tx, keys));
  const detail = { toKey: keys.currentKeyId, resealed, broken };
  const entry = { actor: request.actor, action: "reseal", target: "dead letters", ...reason };
  await sql.transaction("audit sealing again", (tx) =>
    appendAudit(tx, [{ ...entry, outcome: "resealed", detail }]),
  );
  return { resealed, broken };
}

function resealSome(sql: SqlPool, keys: SealKeyRing, after: string) {
  return sql.transaction("seal letters again", async (tx) => {
    const olderIds = fingerprintsOf(keys)
      .slice(1)
      .map(({ keyId }) => keyId);
    type Row = { id: string; sealed: Uint8Array; isLost: boolean | null };
    const rows = await tx.query<Row>("read sealed", NEXT, [olderIds, after, BATCH]);
    const last = rows.at(-1)?.id;
    if (last === undefined) return undefined;
    const broken: string[] = [];
    const again = rows.flatMap(({ id, sealed, isLost }) => {
      const position = findOpeningKey(keys, sealed, id);
      if (position === undefined && !isLost) broken.push(id);
      if (position === undefined || position === 0) return [];
      return [{ id, sealed: seal(keys, unseal(keys, sealed, id), id) }];
    });
    const columns = [again.map(({ id }) => id), again.map(({ sealed }) => sealed)];
    if (again.length > 0) await tx.query("write sealed", RESEAL, [...columns, keys.currentKeyId]);
    return { resealed: again.length, broken, last };
  });
}
