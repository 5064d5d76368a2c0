import { OperationRefusedError } from "../../../operations/errors.ts";
import type { BulkAction, InstanceTarget } from "../../../operations/jobs/bulk-action.ts";
import type { LetterSelection } from "../../../ports/replay-jobs.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { freezeInstances, type InstanceSelection } from "./freeze-instances.ts";
import { freezeSelection } from "./freeze-selection.ts";

/** The job to retry, and the requesting actor. */
export interface RetryRequest {
  readonly jobId: string;
  readonly actor: string;
}

const FIND_REPLAY = `SELECT project, kind FROM sagascope.replay_job WHERE id = $1 AND kind IN ('replay', 'lookup') AND NOT dry_run`;

const FIND_INSTANCE_JOB = `
  SELECT j.kind, s.machine_id AS "machineId", s.parameters
  FROM sagascope.replay_job j JOIN sagascope.letter_selection s ON s.no = j.selection_no
  WHERE j.id = $1 AND s.machine_id IS NOT NULL AND NOT j.dry_run`;

/**
 * The instances that failed in job `$1`, except those that have since succeeded in a retry job, including a retry of a
 * retry. A saga whose undo has begun needs a resume, not another undo.
 */
const FAILED_INSTANCES = `
  FROM sagascope.replay_job j JOIN sagascope.letter_selection s ON s.no = j.selection_no
  JOIN sagascope.replay_item i ON i.job_no = j.no
  JOIN sagascope.instance n ON n.machine_id = s.machine_id AND n.subject = i.subject
  WHERE j.id = $1 AND i.state IN ('failed', 'held', 'skipped') AND i.state = 'failed' AND i.outcome IS DISTINCT FROM 'compensation_failed'
    AND i.subject NOT IN (
      WITH RECURSIVE retry AS (
        SELECT origin.id, origin.no FROM sagascope.replay_job origin WHERE origin.id = $1
        UNION ALL
        SELECT later.id, later.no FROM retry
        JOIN sagascope.letter_selection chosen ON chosen.machine_id IS NOT NULL AND chosen.filter ->> 'failedIn' = retry.id
        JOIN sagascope.replay_job later ON later.selection_no = chosen.no AND NOT later.dry_run)
      SELECT done.subject FROM retry JOIN sagascope.replay_item done ON done.job_no = retry.no
      WHERE done.subject IS NOT NULL AND done.state = 'succeeded')`;

const LIST_FAILED_INSTANCES = `SELECT n.subject, n.revision ${FAILED_INSTANCES} ORDER BY i.ordinal`;

const COUNT_LEFT = `
  SELECT ((SELECT count(*) ${FAILED_INSTANCES}) + (
    SELECT count(*) FROM sagascope.replay_item i JOIN sagascope.dead_letter l ON l.id = i.letter_id
    WHERE i.job_no = (SELECT no FROM sagascope.replay_job WHERE id = $1)
      AND (i.state IN ('failed', 'held') OR i.failed_again_at IS NOT NULL) AND l.resolved_at IS NULL))::int AS count`;

/** How many dead letters or instances a retry of a job would select. */
export async function countLeftToRetry(sql: Sql, jobId: string): Promise<number> {
  const [row] = await sql.query<{ count: number }>("count items to retry", COUNT_LEFT, [jobId]);
  return row?.count ?? 0;
}

/**
 * Create a selection for another replay or lookup, from the still open dead letters that failed or were held back in a job.
 *
 * @throws {OperationRefusedError} if the job is not a real replay or lookup
 */
export async function freezeFailedLetters(
  sql: SqlPool,
  { jobId, actor }: RetryRequest,
): Promise<LetterSelection> {
  type Row = { project: string; kind: "replay" | "lookup" };
  const [job] = await sql.query<Row>("find job to retry", FIND_REPLAY, [jobId]);
  if (job === undefined) {
    throw new OperationRefusedError(`job '${jobId}' is not a real replay of dead letters`);
  }
  return freezeSelection(sql, {
    project: job.project,
    purpose: job.kind,
    filter: { failedIn: jobId },
    actor,
  });
}

/**
 * Create a selection, with the job's action, of the instances that failed in a job and have not succeeded in a retry.
 * They are frozen at their current revisions.
 *
 * @throws {OperationRefusedError} if the job is not a real job on instances
 */
export async function freezeFailedInstances(
  sql: SqlPool,
  { jobId, actor }: RetryRequest,
): Promise<InstanceSelection> {
  const [job] = await sql.query<{
    readonly kind: string;
    readonly machineId: string;
    readonly parameters: object | null;
  }>("find job to retry", FIND_INSTANCE_JOB, [jobId]);
  if (job === undefined) {
    throw new OperationRefusedError(`job '${jobId}' is not a real job on instances`);
  }
  const { kind, machineId, parameters } = job;
  const targets = await sql.query<InstanceTarget>("list failed instances", LIST_FAILED_INSTANCES, [
    jobId,
  ]);
  const action = { ...parameters, kind } as BulkAction; // `freezeInstances` validates it
  return freezeInstances(sql, { machineId, action, targets, filter: { failedIn: jobId }, actor });
}
