import { OperationRefusedError } from "../../../operations/errors.ts";
import type { BulkAction, InstanceTarget } from "../../../operations/jobs/bulk-action.ts";
import type { LetterSelection } from "../../../ports/replay-jobs.ts";
import type { SqlPool } from "../sql.ts";
import { freezeInstances, type InstanceSelection } from "./freeze-instances.ts";
import { freezeSelection } from "./freeze-selection.ts";

/** Which job to retry, and who asks. */
export interface RetryRequest {
  readonly jobId: string;
  readonly actor: string;
}

const FIND_REPLAY = `SELECT project FROM sagascope.replay_job WHERE id = $1 AND kind = 'replay' AND NOT dry_run`;

const FIND_INSTANCE_JOB = `
  SELECT j.no, j.kind, s.machine_id AS "machineId", s.parameters
  FROM sagascope.replay_job j JOIN sagascope.letter_selection s ON s.no = j.selection_no
  WHERE j.id = $1 AND s.machine_id IS NOT NULL AND NOT j.dry_run`;

const LIST_FAILED_INSTANCES = `
  SELECT n.subject, n.revision FROM sagascope.replay_item i
  JOIN sagascope.instance n ON n.machine_id = $2 AND n.subject = i.subject
  WHERE i.job_no = $1 AND i.state IN ('failed', 'held', 'skipped') AND i.state = 'failed' ORDER BY i.ordinal`;

/**
 * Freeze for another replay the dead letters that failed or were held back in a job, and are still open.
 *
 * @throws {OperationRefusedError} if the job is not a real replay
 */
export async function freezeFailedLetters(
  sql: SqlPool,
  { jobId, actor }: RetryRequest,
): Promise<LetterSelection> {
  const [job] = await sql.query<{ project: string }>("find job to retry", FIND_REPLAY, [jobId]);
  if (job === undefined) {
    throw new OperationRefusedError(`job '${jobId}' is not a real replay of dead letters`);
  }
  return freezeSelection(sql, { project: job.project, filter: { failedIn: jobId }, actor });
}

/**
 * Freeze the instances for which a job failed, at their current revisions, with the job's action.
 *
 * @throws {OperationRefusedError} if the job is not a real job on instances
 */
export async function freezeFailedInstances(
  sql: SqlPool,
  { jobId, actor }: RetryRequest,
): Promise<InstanceSelection> {
  const [job] = await sql.query<{
    readonly no: number;
    readonly kind: string;
    readonly machineId: string;
    readonly parameters: object | null;
  }>("find job to retry", FIND_INSTANCE_JOB, [jobId]);
  if (job === undefined) {
    throw new OperationRefusedError(`job '${jobId}' is not a real job on instances`);
  }
  const { no, kind, machineId, parameters } = job;
  const targets = await sql.query<InstanceTarget>("list failed instances", LIST_FAILED_INSTANCES, [
    no,
    machineId,
  ]);
  const action = { ...parameters, kind } as BulkAction; // `freezeInstances` validates it
  return freezeInstances(sql, { machineId, action, targets, filter: { failedIn: jobId }, actor });
}
