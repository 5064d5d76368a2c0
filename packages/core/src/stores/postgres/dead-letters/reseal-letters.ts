import { findOpeningKey, seal, unseal } from "../../../kernel/seal/seal.ts";
import { fingerprintsOf, type SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import { checkedReason } from "../../../operations/jobs/job-request.ts";
import { appendAudit } from "../audit/append-audit.ts";
import { keyIdIn, NOTHING_SEALED, SEALED_COLUMNS, type SealedColumn } from "../sealed-columns.ts";
import type { SqlPool } from "../sql.ts";

const BATCH = 200;

/** A companion can have an older key than its row, for example after an earlier release has resealed the row. */
const nextOf = ({ table, keyId, isLost, companion = "NULL::bytea" }: SealedColumn): string => `
  SELECT id, sealed, ${companion} AS companion, ${isLost} AS "isLost" FROM sagascope.${table}
  WHERE sealed IS NOT NULL AND (${keyId} = ANY ($1::text[]) OR ${keyIdIn(companion)} = ANY ($1::text[])) AND id > $2
  ORDER BY id LIMIT $3 FOR UPDATE`;
const resealOf = ({ table, onReseal, companion }: SealedColumn): string => `
  UPDATE sagascope.${table} t SET sealed = s.sealed${onReseal}${companion ? `, ${companion} = s.companion` : ""}
  FROM unnest($1::text[], $2::bytea[], $3::bytea[]) AS s (id, sealed, companion) WHERE t.id = s.id`;

/** The result of a reseal. */
export interface Resealing {
  /** The number of dead-letter originals that were resealed. */
  readonly resealed: number;
  /** The number of alert channels that were resealed. */
  readonly channels?: number;
  /** The ids of the dead letters and alert channels that could not be decrypted, and stay as they are. */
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
  const counts = { ...NOTHING_SEALED };
  for (const column of SEALED_COLUMNS) {
    for (let after = ""; ; ) {
      const batch = await resealBatch(sql, keys, column, after);
      if (batch === undefined) break;
      counts[column.kind] += batch.resealed;
      broken.push(...batch.broken);
      after = batch.last;
    }
  }
  const { letters: resealed, ...others } = counts;
  const result = { resealed, ...others, broken };
  const detail = { toKey: keys.currentKeyId, ...result };
  const entry = { actor: request.actor, action: "reseal", target: "dead letters", ...reason };
  await sql.transaction("audit resealing", (tx) =>
    appendAudit(tx, [{ ...entry, outcome: "resealed", detail }]),
  );
  return result;
}

function resealBatch(sql: SqlPool, keys: SealKeyRing, column: SealedColumn, after: string) {
  return sql.transaction("reseal dead letters", async (tx) => {
    const olderIds = fingerprintsOf(keys)
      .slice(1)
      .map(({ keyId }) => keyId);
    type Row = { id: string; sealed: Uint8Array; companion: Uint8Array | null; isLost: boolean };
    const rows = await tx.query<Row>("read sealed values", nextOf(column), [
      olderIds,
      after,
      BATCH,
    ]);
    const last = rows.at(-1)?.id;
    if (last === undefined) return undefined;
    const broken: string[] = [];
    const again = rows.flatMap(({ id, sealed, companion, isLost }) => {
      const aad = column.aadOf(id);
      const position = findOpeningKey(keys, sealed, aad);
      if (position === undefined && !isLost) broken.push(id);
      const isCompanionOld = companion && (findOpeningKey(keys, companion, aad) ?? 0) > 0;
      if (position === undefined || (position === 0 && !isCompanionOld)) return [];
      const reseal = (bytes: Uint8Array) => seal(keys, unseal(keys, bytes, aad), aad);
      return [
        { id, sealed: reseal(sealed), companion: isCompanionOld ? reseal(companion) : companion },
      ];
    });
    const columns = (["id", "sealed", "companion"] as const).map((name) =>
      again.map((row) => row[name]),
    );
    if (again.length > 0) await tx.query("write sealed values", resealOf(column), columns);
    return { resealed: again.length, broken, last };
  });
}
