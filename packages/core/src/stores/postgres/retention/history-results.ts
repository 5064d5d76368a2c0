// History may outlive its instance, and then still refers to the outputs of the instance's calls.
import type { Sql } from "../sql.ts";

/** A statement that keeps the results among these deleted rows of `sagascope.effect`, if their instances have history. */
export const keepResultsOf = (calls: string): string => `
  INSERT INTO sagascope.history_result (effect_id, machine_id, subject, step, output, last_step_at)
  SELECT c.id, machine_id, subject, c.ref, c.output, last.at
  FROM (
    SELECT k.*, (SELECT max(h.at) FROM sagascope.history h WHERE h.machine_id = k.machine_id AND h.subject = k.subject) AS at
    FROM (SELECT DISTINCT machine_id, subject FROM ${calls} WHERE is_result) k OFFSET 0) last
  JOIN ${calls} c USING (machine_id, subject)
  WHERE c.is_result AND last.at IS NOT NULL`;

/** History expires by whole weeks, so the rows of the cutoff's own week are not read. */
const DELETE_UNUSED = `
  DELETE FROM sagascope.history_result WHERE effect_id = ANY (ARRAY(
    SELECT effect_id FROM sagascope.history_result r
    WHERE last_step_at < date_trunc('week', $1::timestamptz, 'UTC') AND NOT EXISTS (
      SELECT FROM sagascope.history h WHERE h.machine_id = r.machine_id AND h.subject = r.subject AND h.at <= r.last_step_at OFFSET 0)
    ORDER BY last_step_at LIMIT 2000 FOR UPDATE SKIP LOCKED))
  RETURNING 1`;

/** Delete some of the kept results whose history has expired, and return how many. */
export async function deleteUnusedResults(sql: Sql, historyBefore: Date): Promise<number> {
  return (await sql.query("purge history_result", DELETE_UNUSED, [historyBefore])).length;
}
