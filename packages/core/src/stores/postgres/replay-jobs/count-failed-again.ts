import { withFailedAgain } from "../../../operations/jobs/count-job.ts";
import type { ReplayJobRecord } from "../../../ports/replay-jobs.ts";
import type { Sql } from "../sql.ts";
import { holdBack, type Turn } from "./pass-turns.ts";

const BATCH = 2_000;

/**
 * Dead letters that were imported again after a job sent them, and that the job has not counted yet. Matches a partial
 * index's predicate.
 */
export const UNCOUNTED = "sent_job_id IS NOT NULL AND occurrences > sent_occurrence";

/**
 * Marks a job's items whose messages failed again. The cost depends on the number of failures, not on the job's size. A
 * dead letter that is locked, or whose item is still open, is left for the next poll. One command may have sent the
 * message of several dead letters.
 */
const COUNT = `
  WITH taken AS (
    UPDATE sagascope.dead_letter l SET sent_job_id = NULL
    WHERE l.id = ANY (ARRAY(
      SELECT id FROM sagascope.dead_letter
      WHERE ${UNCOUNTED} AND sent_job_id = $2 AND sent_command_id <> ALL (ARRAY(
        SELECT command_id FROM sagascope.replay_item WHERE job_no = $1 AND state = 'open'))
      LIMIT ${BATCH} FOR NO KEY UPDATE SKIP LOCKED))
    RETURNING sent_command_id AS command_id, last_seen_at
  )
  UPDATE sagascope.replay_item i SET failed_again_at = t.at
  FROM (SELECT command_id, min(last_seen_at) AS at FROM taken GROUP BY 1) t,
    LATERAL (SELECT ctid AS address FROM sagascope.replay_item WHERE command_id = t.command_id AND sent_at IS NOT NULL OFFSET 0) found
  WHERE i.ctid = found.address AND i.failed_again_at IS NULL
  RETURNING i.lane, i.turn,
    i.sent_at > (SELECT coalesce(resumed_at, '-infinity') FROM sagascope.replay_job WHERE no = $1) AS "isSinceResume"`;

const FIND_UNCOUNTED = `SELECT FROM sagascope.dead_letter WHERE ${UNCOUNTED} AND sent_job_id = $1 LIMIT 1`;

/** Count the messages of a locked job that failed again, and hold back the unsent dead letters of their subjects. */
export async function countFailedAgain(
  sql: Sql,
  jobNo: number,
  job: ReplayJobRecord,
): Promise<{ readonly job: ReplayJobRecord; readonly failed: number }> {
  if (job.kind !== "replay" || job.dryRun) return { job, failed: 0 };
  if ((await sql.query("find failures of job", FIND_UNCOUNTED, [job.id])).length === 0)
    return { job, failed: 0 };
  const rows = await sql.query<Turn & { isSinceResume: boolean }>("count failures of job", COUNT, [
    jobNo,
    job.id,
  ]);
  const held =
    job.state === "running" || job.state === "paused" ? await holdBack(sql, jobNo, rows) : 0;
  const counted = withFailedAgain(job, rows, held);
  // Reset `watchedMs` so that the canary cannot pass in this poll: some failures may have been left for the next poll.
  return {
    job: { ...counted, sends: counted.sends && { ...counted.sends, watchedMs: 0 } },
    failed: rows.length,
  };
}
