import type { Erasure } from "../../../operations/erasure/erasure.ts";
import { describeErasurePlan } from "../../../operations/erasure/erasure-words.ts";
import { findShare } from "../shares/find-share.ts";
import type { Sql } from "../sql.ts";

const IS_PLANNED = "plan IS NOT NULL AND expires_at > clock_timestamp()";

const FIND = `
  SELECT id, hash, counts, CASE WHEN ${IS_PLANNED} THEN plan -> 'found' END AS plan,
         CASE WHEN finished_at IS NOT NULL THEN 'done' WHEN ${IS_PLANNED} THEN 'planned' ELSE 'expired' END AS status,
         created_by AS "createdBy", created_at AS "createdAt", expires_at AS "expiresAt", erased_by AS "erasedBy",
         finished_at AS "finishedAt"
  FROM sagascope.erasure WHERE id = $1`;

const EXPIRE = `
  WITH plans AS (UPDATE sagascope.erasure SET plan = NULL WHERE plan IS NOT NULL AND expires_at <= statement_timestamp())
  DELETE FROM sagascope.erased_message WHERE expires_at <= statement_timestamp()`;

/** A dry run or a finished erasure. */
export async function findErasure(sql: Sql, id: string): Promise<Erasure | undefined> {
  const [row] = await sql.query<Omit<Erasure, "words">>("find erasure", FIND, [id]);
  return row && { ...row, words: describeErasurePlan(row, await findShare(sql)) };
}

/** Delete the customer names from expired dry runs, and delete the digests whose deduplication window has ended. */
export async function expireErasures(sql: Sql): Promise<void> {
  await sql.query("expire erasures", EXPIRE);
}
