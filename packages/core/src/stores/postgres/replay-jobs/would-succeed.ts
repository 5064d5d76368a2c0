import type { Sql } from "../sql.ts";

/**
 * A query for the ids of the open dead letters that a bulk dry run predicts will succeed. Only an envelope's step can
 * be predicted; other outcomes depend on a service, a destination or another consumer.
 *
 * @param jobId - an SQL expression
 */
export function wouldSucceedIn(jobId: string): string {
  return `
    SELECT l.id FROM sagascope.replay_item i JOIN sagascope.dead_letter l ON l.id = i.letter_id
    WHERE i.job_no = (SELECT no FROM sagascope.replay_job WHERE id = ${jobId} AND dry_run AND kind = 'replay')
      AND i.state = 'succeeded' AND l.source = 'envelope' AND l.resolved_at IS NULL`;
}

const COUNT = `SELECT count(*)::int AS letters FROM (${wouldSucceedIn("$1")}) ids`;

/** How many open dead letters a bulk dry run predicts to succeed. */
export async function countWouldSucceed(sql: Sql, jobId: string): Promise<number> {
  const [row] = await sql.query<{ readonly letters: number }>("count predicted successes", COUNT, [
    jobId,
  ]);
  return row?.letters ?? 0;
}
