import { RECEIPT_REVIEW_MS } from "../../../inbox/receipt.ts";
import { instanceByKey } from "../lanes/load-work.ts";
import { NOW } from "../now.ts";
import type { Sql } from "../sql.ts";

/** Receipts per statement; small, so that no lock is held for long. */
const RECEIPTS_MAX = 5_000;

/** Reverses `inboxScope` for one part of receipt `e`. */
const scopePart = (position: number): string =>
  `replace(replace(split_part(e.scope, '/', ${position}), '%2F', '/'), '%25', '%')`;

/** Whether the instance of receipt `e` runs, or has failed and can be resumed. */
export const RECEIPT_IS_IN_USE = `EXISTS (
  SELECT FROM ${instanceByKey(scopePart(2), scopePart(3))} WHERE i.status = 'active' OR i.phase = 'failed')`;

const DELETE_EXPIRED = `
  WITH expired AS (
    SELECT scope, key FROM sagascope.inbox WHERE expires_at <= ${NOW} ORDER BY expires_at LIMIT $1
    FOR UPDATE SKIP LOCKED
  ), forgotten AS (
    DELETE FROM sagascope.inbox i USING expired e WHERE i.scope = e.scope AND i.key = e.key RETURNING 1
  )
  SELECT count(*)::int AS deleted, count(*)::int AS examined FROM forgotten`;

const REVIEW = `
  WITH due AS MATERIALIZED (
    SELECT e.ctid AS place, ${RECEIPT_IS_IN_USE} AS is_in_use FROM sagascope.inbox e
    WHERE review_at <= ${NOW} ORDER BY review_at LIMIT $1 FOR UPDATE OF e SKIP LOCKED
  ), kept AS (
    UPDATE sagascope.inbox SET review_at = ${NOW} + interval '${RECEIPT_REVIEW_MS} milliseconds'
    WHERE ctid = ANY (ARRAY(SELECT place FROM due WHERE is_in_use))
  ), forgotten AS (
    DELETE FROM sagascope.inbox WHERE ctid = ANY (ARRAY(SELECT place FROM due WHERE NOT is_in_use)) RETURNING 1
  )
  SELECT (SELECT count(*)::int FROM forgotten) AS deleted, count(*)::int AS examined FROM due`;

/** Delete the receipts that have expired, or that lasted for an instance that has ended. @returns their number */
export async function forgetReceipts(sql: Sql): Promise<number> {
  let deleted = 0;
  for (const statement of [DELETE_EXPIRED, REVIEW]) {
    for (let examined = RECEIPTS_MAX; examined === RECEIPTS_MAX; ) {
      const [row] = await sql.query<{ deleted: number; examined: number }>(
        "delete expired receipts",
        statement,
        [RECEIPTS_MAX],
      );
      deleted += row?.deleted ?? 0;
      examined = row?.examined ?? 0;
    }
  }
  return deleted;
}
