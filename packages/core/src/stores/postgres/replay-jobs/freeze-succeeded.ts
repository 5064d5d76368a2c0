import { OperationRefusedError } from "../../../operations/errors.ts";
import type { BulkAction, InstanceTarget } from "../../../operations/jobs/bulk-action.ts";
import type { SqlPool } from "../sql.ts";
import { freezeInstances, type InstanceSelection } from "./freeze-instances.ts";

const FIND_DRY_RUN = `
  SELECT j.no, j.kind, s.machine_id AS "machineId", s.parameters, s.filter
  FROM sagascope.replay_job j JOIN sagascope.letter_selection s ON s.no = j.selection_no
  WHERE j.id = $1 AND s.machine_id IS NOT NULL AND j.dry_run AND j.state = 'done'`;

const LIST_SUCCEEDED = `
  SELECT i.subject, i.revision FROM sagascope.replay_item i
  JOIN sagascope.instance n ON n.machine_id = $2 AND n.subject = i.subject AND n.revision = i.revision
  WHERE i.job_no = $1 AND i.state = 'succeeded' ORDER BY i.ordinal`;

interface DryRun {
  readonly no: number;
  readonly kind: string;
  readonly machineId: string;
  readonly parameters: object | null;
  readonly filter: object;
}

/**
 * Create a selection, with a dry run's action, of the instances that passed it and have not changed since.
 *
 * @throws {OperationRefusedError} if the job is not a finished dry run on instances
 */
export async function freezeSucceededInstances(
  sql: SqlPool,
  { jobId, actor }: { readonly jobId: string; readonly actor: string },
): Promise<InstanceSelection> {
  const [job] = await sql.query<DryRun>("find dry run", FIND_DRY_RUN, [jobId]);
  if (job === undefined)
    throw new OperationRefusedError(`job '${jobId}' is not a finished dry run on instances`);
  const { no, kind, machineId, parameters, filter } = job;
  const targets = await sql.query<InstanceTarget>("list passed instances", LIST_SUCCEEDED, [
    no,
    machineId,
  ]);
  const action = { ...parameters, kind } as BulkAction; // `freezeInstances` validates it
  return freezeInstances(sql, {
    machineId,
    action,
    targets,
    filter: { ...filter, succeededIn: jobId },
    actor,
  });
}
