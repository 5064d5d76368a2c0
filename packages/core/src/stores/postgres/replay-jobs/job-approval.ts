import { DEFAULT_RETURN_WAIT_MS } from "../../../dead-letters/send-status.ts";
import type {
  ApprovalRequestedError,
  ApprovalRequester,
} from "../../../operations/commands/approval.ts";
import type { JobRequest } from "../../../operations/jobs/job-request.ts";
import type { JobSettings } from "../../../ports/replay-jobs.ts";
import { type Approved, claimApproval } from "../approvals/claim-approval.ts";
import type { Sql } from "../sql.ts";

/**
 * Lists a selection's completed dry runs that are still valid. A real job changes what a later job would do, so dry
 * runs that started before a real job ended are excluded.
 */
const LIST_DRY_RUNS = `
  SELECT d.id FROM sagascope.replay_job d JOIN sagascope.letter_selection s ON s.no = d.selection_no
  WHERE s.id = $1 AND d.dry_run AND d.state = 'done' AND d.force = $2 AND d.include_old_keys = $3
    AND NOT EXISTS (SELECT FROM sagascope.replay_job j
                    WHERE j.selection_no = s.no AND NOT j.dry_run AND coalesce(j.finished_at, 'infinity') > d.created_at)
  ORDER BY d.created_at DESC`;

/**
 * {@link claimApproval} for a job that is not a dry run. The selection's id determines the action being approved. A job
 * that resolves dead letters has no dry run.
 */
export function claimJobApproval(
  sql: Sql,
  request: JobRequest & ApprovalRequester,
  purpose: string,
  settings: JobSettings,
): Promise<Approved | ApprovalRequestedError> {
  const { selectionId: targetId, hash } = request;
  const {
    dryRun: _dryRun,
    actor: _actor,
    reason = "",
    canaryWaitMs = DEFAULT_RETURN_WAIT_MS,
    force,
    ...pace
  } = settings;
  const action = { targetId, hash, reason };
  if (purpose === "resolve")
    return claimApproval(sql, request, { ...action, permission: "resolve", options: {} });
  return claimApproval(sql, request, {
    ...action,
    permission: purpose === "replay" || purpose === "lookup" ? "replay" : "operate",
    options: purpose === "replay" ? { ...pace, force, canaryWaitMs } : { ...pace, force },
    listDryRuns: async () => {
      const rows = await sql.query<{ id: string }>("list dry runs", LIST_DRY_RUNS, [
        targetId,
        force,
        settings.includeOldKeys === true,
      ]);
      return rows.map(({ id }) => id);
    },
  });
}
