import { findOpeningKey } from "../../../kernel/seal/seal.ts";
import { fingerprintsOf, type SealKeyRing } from "../../../kernel/seal/seal-key-ring.ts";
import { checkedReason } from "../../../operations/jobs/job-request.ts";
import { appendAudit } from "../audit/append-audit.ts";
import {
  NOTHING_SEALED,
  SEALED_COLUMNS,
  SEALED_LETTERS,
  type SealedColumn,
  type SealedCounts,
} from "../sealed-columns.ts";
import type { Sql, SqlPool } from "../sql.ts";

const BATCH = 200;

/** Reads the next batch of sealed values, omitting the bytes of those whose key id is not in the key ring. */
const nextOf = ({ table, keyId, isLost }: SealedColumn): string => `
  SELECT id, ${keyId} AS "keyId", ${isLost} AS "isLost",
         CASE WHEN ${keyId} = ANY ($1::text[]) THEN sealed END AS sealed
  FROM sagascope.${table} WHERE sealed IS NOT NULL AND id > $2 ORDER BY id LIMIT ${BATCH}`;
const MARK_LOST =
  "UPDATE sagascope.dead_letter SET seal_key_lost = true WHERE id = ANY ($1::text[])";

interface Original {
  readonly id: string;
  readonly keyId: string;
  readonly isLost: boolean;
  /** The key ring position of the key that decrypts this original; undefined if none does. */
  readonly position: number | undefined;
}

/** Which keys decrypt the sealed values. */
export interface SealedSurvey {
  /** Each key of the ring, the current one first. */
  readonly keys: readonly (SealedCounts & {
    readonly keyId: string;
    readonly fingerprint: string;
  })[];
  /** The values that no key decrypts, by key id. `lost` counts the originals whose loss was accepted. */
  readonly unreadable: readonly (SealedCounts & {
    readonly keyId: string;
    readonly lost: number;
  })[];
}

/**
 * Find out which keys decrypt the sealed values. It decrypts every value, because the same key id may have been used
 * for different secrets.
 */
export async function surveySealed(sql: Sql, ring: SealKeyRing | undefined): Promise<SealedSurvey> {
  const keys = (ring === undefined ? [] : fingerprintsOf(ring)).map((key) => ({
    ...key,
    ...NOTHING_SEALED,
  }));
  const unreadable = new Map<string, SealedSurvey["unreadable"][number]>();
  for (const column of SEALED_COLUMNS) {
    const { kind } = column;
    for await (const batch of readSealed(sql, ring, column)) {
      for (const { keyId, isLost, position } of batch) {
        const key = position === undefined ? undefined : keys[position];
        const use = unreadable.get(keyId) ?? { keyId, ...NOTHING_SEALED, lost: 0 };
        if (key !== undefined) key[kind] += 1;
        else
          unreadable.set(keyId, { ...use, [kind]: use[kind] + 1, lost: use.lost + Number(isLost) });
      }
    }
  }
  return { keys, unreadable: [...unreadable.values()] };
}

/**
 * Mark the originals that the ring cannot decrypt, so that they no longer stop workers. Their bytes are kept. Audited.
 *
 * @returns how many were marked
 * @throws {ReplayRefusedError} if no reason is given
 */
export async function acceptKeyLoss(
  sql: SqlPool,
  ring: SealKeyRing,
  request: { readonly actor: string; readonly reason?: string },
): Promise<number> {
  const reason = checkedReason("accept-loss", request.reason);
  const ids: string[] = [];
  for await (const batch of readSealed(sql, ring, SEALED_LETTERS))
    for (const { id, isLost, position } of batch)
      if (position === undefined && !isLost) ids.push(id);
  await sql.transaction("accept the loss of a seal key", async (tx) => {
    for (let from = 0; from < ids.length; from += BATCH)
      await tx.query("mark originals as lost", MARK_LOST, [ids.slice(from, from + BATCH)]);
    const entry = {
      actor: request.actor,
      action: "accept-key-loss",
      target: "dead letters",
      ...reason,
    };
    await appendAudit(tx, [{ ...entry, outcome: "accepted", detail: { letters: ids.length } }]);
  });
  return ids.length;
}

async function* readSealed(
  sql: Sql,
  ring: SealKeyRing | undefined,
  column: SealedColumn,
): AsyncGenerator<readonly Original[]> {
  type Row = Omit<Original, "position"> & { readonly sealed: Uint8Array | null };
  for (let after: string | undefined = ""; after !== undefined; ) {
    const rows: readonly Row[] = await sql.query<Row>("read originals", nextOf(column), [
      ring?.keyIds ?? [],
      after,
    ]);
    yield rows.map(({ sealed, ...row }) => ({
      ...row,
      position: ring && sealed ? findOpeningKey(ring, sealed, column.aadOf(row.id)) : undefined,
    }));
    after = rows.at(-1)?.id;
  }
}
