import { newId } from "../../../kernel/ids.ts";
import { withHandedOut } from "../../../operations/jobs/count-job.ts";
import { isBulkAction, type ReplayJobRecord } from "../../../ports/replay-jobs.ts";
import type { Sql } from "../sql.ts";
import { passTurns, type Turn } from "./pass-turns.ts";

/** A dead letter that was resolved or deleted meanwhile is skipped. */
const PICK_LETTERS = `
  SELECT i.ordinal, i.lane, i.turn, l.subject, l.id IS NOT NULL AND l.resolved_at IS NULL AS is_open,
         json_build_object('letterId', i.letter_id) AS target, json_build_object('jobId', $5::text) AS parameters
  FROM sagascope.replay_item i LEFT JOIN sagascope.dead_letter l ON l.id = i.letter_id
  WHERE i.job_no = $1 AND i.state = 'ready' ORDER BY i.ordinal LIMIT $2`;

/**
 * An instance that took a step since it was selected may no longer match the filter, so it is skipped; `ifRevision` covers a step
 * after this statement. The parameters are joined as text, because jsonb would reorder a payload's keys.
 */
const PICK_INSTANCES = `
  SELECT i.ordinal, i.lane, i.turn, i.subject,
         EXISTS (SELECT FROM sagascope.instance n
                 WHERE n.machine_id = s.machine_id AND n.subject = i.subject AND n.revision = i.revision) AS is_open,
         json_build_object('machineId', s.machine_id, 'subject', i.subject) AS target,
         (left(json_build_object('jobId', $5::text, 'ifRevision', i.revision)::text, -1)
           || CASE s.parameters::text WHEN '{}' THEN '}' ELSE ',' || substr(s.parameters::text, 2) END)::json AS parameters
  FROM (SELECT * FROM sagascope.replay_item WHERE job_no = $1 AND state = 'ready' ORDER BY ordinal LIMIT $2) i
  JOIN sagascope.letter_selection s ON s.no = (SELECT selection_no FROM sagascope.replay_job WHERE no = $1)`;

/** What is not skipped becomes a command like any other. */
const handOutText = (pick: string): string => `
  WITH picked AS MATERIALIZED (${pick}
  ), named AS MATERIALIZED (
    SELECT p.*, ids.id AS command_id
    FROM (SELECT picked.*, row_number() OVER (ORDER BY ordinal) AS n FROM picked WHERE is_open) p
    JOIN unnest($3::text[]) WITH ORDINALITY AS ids (id, n) ON ids.n = p.n
  ), written AS (
    INSERT INTO sagascope.operator_command
      (id, project, kind, target, parameters, dry_run, force, reason, actor, shard)
    SELECT command_id, $4, $10, target, parameters, $6, $7, $8, $9, sagascope.shard_of(subject)
    FROM named
  ), marked AS (
    UPDATE sagascope.replay_item i
    SET state = CASE WHEN p.is_open THEN 'open' ELSE 'skipped' END, command_id = named.command_id
    FROM picked p LEFT JOIN named ON named.ordinal = p.ordinal
    WHERE i.job_no = $1 AND i.ordinal = p.ordinal
  )
  SELECT lane, turn, is_open AS "isOpen" FROM picked`;

interface PickedRow extends Turn {
  readonly isOpen: boolean;
}

/** Give the next letters to the workers. */
export async function handOut(
  sql: Sql,
  jobNo: number,
  job: ReplayJobRecord,
  limit: number,
): Promise<{ readonly job: ReplayJobRecord; readonly handedOut: number }> {
  if (limit <= 0) return { job, handedOut: 0 };
  const text = handOutText(isBulkAction(job.kind) ? PICK_INSTANCES : PICK_LETTERS);
  const picked = await sql.query<PickedRow>("hand letters out", text, [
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
  ]);
  const skipped = picked.filter(({ isOpen }) => !isOpen);
  await passTurns(sql, jobNo, skipped);
  const handedOut = picked.length - skipped.length;
  return { job: withHandedOut(job, handedOut, skipped.length), handedOut };
}
