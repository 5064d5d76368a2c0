import { newId } from "../../../kernel/ids.ts";
import { withDispatchedItems } from "../../../operations/jobs/count-job.ts";
import type { CommandRecord } from "../../../ports/records.ts";
import { isBulkAction, type ReplayJobRecord } from "../../../ports/replay-jobs.ts";
import type { ShardFence } from "../../../ports/step-commit.ts";
import { hadStartedSql } from "../instances/life-sql.ts";
import { COMMAND_LEASE_MS, fenceOf } from "../operations/claim-commands.ts";
import type { Sql } from "../sql.ts";
import { releaseNextItems, type Turn } from "./pass-turns.ts";
import { reviewSkipped } from "./review-items.ts";

/**
 * Selects the job's next ready dead letters. Any that was resolved or deleted meanwhile is skipped (`is_open` is
 * false).
 */
const PICK_LETTERS = `
  SELECT i.ctid AS address, i.ordinal, i.lane, i.turn, l.subject, coalesce(l.machine_id, l.consumer) AS machine_id,
         l.id IS NOT NULL AND l.resolved_at IS NULL AS is_open,
         json_build_object('letterId', i.letter_id) AS target, json_strip_nulls(json_build_object('jobId', $5::text, 'answer', (
           SELECT s.parameters -> 'answer' FROM sagascope.letter_selection s
           WHERE s.no = (SELECT selection_no FROM sagascope.replay_job WHERE no = $1)))) AS parameters
  FROM sagascope.replay_item i LEFT JOIN sagascope.dead_letter l ON l.id = i.letter_id
  WHERE i.job_no = $1 AND i.state = 'ready' ORDER BY i.ordinal LIMIT $2`;

/**
 * Selects the job's next ready instances. An instance that took a step since it was selected may no longer match the
 * filter, so it is skipped; `ifRevision` guards against a step after this statement. The parameters are concatenated as
 * text, because jsonb would reorder a payload's keys.
 */
const PICK_INSTANCES = `
  SELECT i.address, i.ordinal, i.lane, i.turn, i.subject, s.machine_id,
         EXISTS (SELECT FROM sagascope.instance n
                 WHERE n.machine_id = s.machine_id AND n.subject = i.subject AND n.revision = i.revision
                   AND ${hadStartedSql("n", "s.created_at")}) AS is_open,
         json_build_object('machineId', s.machine_id, 'subject', i.subject) AS target,
         (left(json_build_object('jobId', $5::text, 'ifRevision', i.revision)::text, -1)
           || CASE s.parameters::text WHEN '{}' THEN '}' ELSE ',' || substr(s.parameters::text, 2) END)::json AS parameters
  FROM (SELECT ctid AS address, * FROM sagascope.replay_item WHERE job_no = $1 AND state = 'ready' ORDER BY ordinal LIMIT $2) i
  JOIN sagascope.letter_selection s ON s.no = (SELECT selection_no FROM sagascope.replay_job WHERE no = $1)`;

/**
 * Each item that is not skipped becomes an ordinary command. Commands for the shards in `$12` are inserted as already
 * claimed by worker `$11`.
 */
const dispatchText = (pick: string): string => `
  WITH picked AS MATERIALIZED (
    SELECT p.*, CASE WHEN is_open THEN ($3::text[])[row_number() OVER (ORDER BY ordinal)] END AS command_id,
           sagascope.shard_of(subject) AS shard, is_open AND sagascope.shard_of(subject) = ANY ($12::smallint[]) AS is_claimed
    FROM (${pick}) p
  ), written AS (
    INSERT INTO sagascope.operator_command
      (id, project, kind, target, parameters, dry_run, force, reason, actor, shard, status, claimed_by, claimed_until)
    SELECT command_id, $4, $10, CASE WHEN $13 THEN (target::jsonb || '{"includeOldKeys": true}')::json ELSE target END,
           parameters, $6, $7, $8, $9, shard,
           CASE WHEN is_claimed THEN 'running' ELSE 'waiting' END, CASE WHEN is_claimed THEN $11::text END,
           CASE WHEN is_claimed THEN clock_timestamp() + interval '${COMMAND_LEASE_MS} milliseconds' END
    FROM picked WHERE is_open
  ), marked AS (
    UPDATE sagascope.replay_item i
    SET state = CASE WHEN p.is_open THEN 'open' ELSE 'skipped' END, command_id = p.command_id
    FROM picked p WHERE i.ctid = p.address
  )
  SELECT ordinal, lane, turn, is_open AS "isOpen", is_claimed AS "isClaimed", command_id AS id, target, parameters,
         machine_id AS "machineId", subject, ${fenceOf("$4", "picked.shard", "$11")} AS fence
  FROM picked ORDER BY ordinal`;

const DISPATCH_LETTERS = dispatchText(PICK_LETTERS);
const DISPATCH_INSTANCES = dispatchText(PICK_INSTANCES);

/** The worker that advances a job, and the shards whose commands it runs itself. */
export interface Claimant {
  readonly workerId: string;
  readonly shards: readonly number[];
}

interface PickedRow extends Turn, Pick<CommandRecord, "id" | "target" | "parameters"> {
  readonly ordinal: number;
  readonly isOpen: boolean;
  readonly isClaimed: boolean;
  readonly machineId: string;
  readonly subject: string;
  readonly fence: ShardFence | null;
}

interface Dispatched {
  readonly job: ReplayJobRecord;
  readonly handedOut: number;
  readonly claimed: readonly CommandRecord[];
}

/** Dispatch the job's next items as commands. */
export async function dispatchJobItems(
  sql: Sql,
  jobNo: number,
  job: ReplayJobRecord,
  limit: number,
  claimant: Claimant,
): Promise<Dispatched> {
  if (limit <= 0) return { job, handedOut: 0, claimed: [] };
  const text = isBulkAction(job.kind) ? DISPATCH_INSTANCES : DISPATCH_LETTERS;
  const picked = await sql.query<PickedRow>("dispatch job items", text, [
    jobNo,
    limit,
    Array.from({ length: limit }, () => newId()),
    job.project,
    job.id,
    job.dryRun,
    job.force,
    job.reason ?? null,
    job.actor,
    job.kind,
    claimant.workerId,
    claimant.shards,
    job.includeOldKeys === true,
  ]);
  const skipped = picked.filter(({ isOpen }) => !isOpen);
  await releaseNextItems(sql, jobNo, skipped);
  const handedOut = picked.length - skipped.length;
  const claimed = picked.filter(({ isClaimed }) => isClaimed).map((row) => commandOf(job, row));
  const counted = withDispatchedItems(job, handedOut, skipped.length);
  return { job: await reviewSkipped(sql, jobNo, counted, skipped), handedOut, claimed };
}

function commandOf(job: ReplayJobRecord, row: PickedRow): CommandRecord {
  const { kind, dryRun, force, reason, actor } = job;
  const { id, target, parameters, machineId, subject, fence } = row;
  const command = {
    id,
    kind,
    target: job.includeOldKeys ? { ...target, includeOldKeys: true } : target,
    parameters,
    dryRun,
    force,
    actor,
    lane: { machineId, subject },
    ...(fence && { fence }),
  };
  return reason === undefined ? command : { ...command, reason };
}
