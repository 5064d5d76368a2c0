import { lateInstancesSql, stuckInstancesSql } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { withTraits } from "../instances/status-sql.ts";

/** Why an instance may need an operator. */
export type AttentionKind = "stuck" | "overdue" | "letters";

/** The maximum number of rows scanned for instance keys. */
export const KEYS_MAX = 5_000;

/**
 * A query for the distinct `machine_id` and `subject` of instances that need attention for the given reason. Every row
 * has the same `looked_at`, the number of rows scanned. A `looked_at` above `KEYS_MAX` means that the result is
 * truncated.
 */
export async function attentionKeys(
  prisma: PrismaClient,
  attention: AttentionKind,
): Promise<Prisma.Sql> {
  if (attention === "letters") return WITH_OPEN_LETTERS;
  if (attention === "stuck") {
    return Prisma.sql`
      SELECT machine_id, subject, count(*) OVER () AS looked_at
      FROM (${await withTraits(prisma, stuckInstancesSql)} ORDER BY i.updated_at LIMIT ${KEYS_MAX + 1}) AS stuck`;
  }
  return Prisma.sql`
    SELECT machine_id, subject, count(*) OVER () AS looked_at
    FROM (${await withTraits(prisma, lateInstancesSql)} ORDER BY due_at LIMIT ${KEYS_MAX + 1}) AS overdue`;
}

/**
 * The keys of instances with open dead letters. If truncated, the result keeps the instances with the newest dead
 * letters. The sort order matches the index, so that only the returned rows are read.
 */
const WITH_OPEN_LETTERS = Prisma.sql`
  SELECT machine_id, subject, sum(count(*)) OVER () AS looked_at
  FROM (
    SELECT machine_id, subject FROM sagascope.dead_letter
    WHERE resolved_at IS NULL AND machine_id IS NOT NULL
    ORDER BY captured_at DESC, id LIMIT ${KEYS_MAX + 1}) AS letters
  GROUP BY machine_id, subject`;
