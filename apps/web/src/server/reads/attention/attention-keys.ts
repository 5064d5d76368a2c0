import { Prisma, type PrismaClient } from "@sagascope/database";
import { OVERDUE_INSTANCES } from "./count-overdue.ts";
import { fromStuckInstances } from "./list-stuck-groups.ts";

/** Why an instance may need a person. */
export type AttentionKind = "stuck" | "overdue" | "letters";

/** How many rows are looked at for keys; who has more has another problem than a list. */
export const KEYS_MAX = 5_000;

/**
 * A query for `machine_id` and `subject` of the instances that need a person for this reason, each once, and `looked_at`,
 * which is the same in each row: more than `KEYS_MAX` means that there are more.
 */
export async function attentionKeys(
  prisma: PrismaClient,
  attention: AttentionKind,
): Promise<Prisma.Sql> {
  if (attention === "letters") return WITH_OPEN_LETTERS;
  if (attention === "stuck") {
    return Prisma.sql`
      SELECT machine_id, subject, count(*) OVER () AS looked_at
      FROM (SELECT i.machine_id, i.subject ${await fromStuckInstances(prisma)} ORDER BY i.updated_at LIMIT ${KEYS_MAX + 1}) AS stuck`;
  }
  return Prisma.sql`
    SELECT machine_id, subject, count(*) OVER () AS looked_at
    FROM (${OVERDUE_INSTANCES} ORDER BY due_at LIMIT ${KEYS_MAX + 1}) AS overdue`;
}

/** Of very many, those whose letters came last. The order is the index's, so that no more are read than are given. */
const WITH_OPEN_LETTERS = Prisma.sql`
  SELECT machine_id, subject, sum(count(*)) OVER () AS looked_at
  FROM (
    SELECT machine_id, subject FROM sagascope.dead_letter
    WHERE resolved_at IS NULL AND machine_id IS NOT NULL
    ORDER BY captured_at DESC, id LIMIT ${KEYS_MAX + 1}) AS letters
  GROUP BY machine_id, subject`;
