import type { JsonObject } from "../../../kernel/json.ts";
import type { ApprovalPermission } from "../../../operations/commands/approval.ts";
import { maskTexts } from "../dead-letters/mask-texts.ts";
import type { Sql } from "../sql.ts";

/**
 * Lists requests, except those whose selection no longer has the requested hash. Retention and erasure clear that hash,
 * after which the request can never be used.
 */
const LIST = `
  SELECT a.id, a.permission, a.target_id AS "targetId", a.hash, a.dry_run_id AS "dryRunId", a.options, a.reason, a.state,
         a.requested_by AS "requestedBy", a.requester_ids AS "requesterIds", a.decided_by AS "decidedBy", a.expires_at AS "expiresAt",
         s.project, s.letters AS count, s.filter, s.machine_id AS "machineId", s.action
  FROM sagascope.approval a LEFT JOIN sagascope.letter_selection s ON s.id = a.target_id
  WHERE a.state <> 'used' AND a.expires_at > clock_timestamp() AND (s.hash = a.hash OR ($1 AND a.permission = 'erase'))
  ORDER BY a.state = 'rejected', a.created_at DESC`;

const MEMBERS_MAX = 20;

/** Each selection's first members and latest dry run. A resolution needs no dry run, so its request names none. */
const DESCRIBE = `
  SELECT s.id,
         ARRAY(SELECT coalesce(i.subject, nullif(l.subject, ''), i.letter_id, '')
               FROM sagascope.letter_selection_item i LEFT JOIN sagascope.dead_letter l ON l.id = i.letter_id
               WHERE i.selection_no = s.no AND i.ordinal <= ${MEMBERS_MAX} ORDER BY i.ordinal) AS members,
         (SELECT d.id FROM sagascope.replay_job d WHERE d.selection_no = s.no AND d.dry_run
          ORDER BY d.state = 'done' DESC, d.created_at DESC LIMIT 1) AS "dryRunId"
  FROM sagascope.letter_selection s WHERE s.id = ANY ($1::text[])`;

const EXPIRE = "DELETE FROM sagascope.approval WHERE expires_at <= statement_timestamp()";

/** A request for approval. The fields of its selection are null for an erasure. */
export interface ApprovalView {
  readonly id: string;
  readonly permission: ApprovalPermission;
  readonly targetId: string;
  readonly hash: string;
  readonly dryRunId: string | null;
  readonly options: {
    readonly force?: boolean;
    readonly includeOldKeys?: boolean;
    readonly canary?: number;
    readonly canaryWaitMs?: number;
    readonly pauseShare?: number;
    readonly parallel?: number;
    readonly ratePerSecond?: number;
  };
  readonly reason: string;
  readonly state: "pending" | "approved" | "rejected";
  readonly requestedBy: string;
  readonly requesterIds: readonly string[];
  readonly decidedBy: string | null;
  readonly expiresAt: Date;
  readonly project: string | null;
  readonly count: number | null;
  /** The subjects of the first dead letters or instances. Absent for an erasure. */
  readonly members?: readonly string[];
  readonly filter: JsonObject | null;
  readonly machineId: string | null;
  readonly action: JsonObject | null;
}

/**
 * The requests that are neither used nor expired, open ones first.
 *
 * @param reader - gets the reasons of their own requests unmasked, because starting one repeats its reason
 */
export async function listApprovals(
  sql: Sql,
  withErasures: boolean,
  reader?: string,
): Promise<readonly ApprovalView[]> {
  const requests = await sql.query<ApprovalView>("list approvals", LIST, [withErasures]);
  if (requests.length === 0) return [];
  const selections = await sql.query<Pick<ApprovalView, "id" | "members" | "dryRunId">>(
    "list selections of approvals",
    DESCRIBE,
    [requests.map(({ targetId }) => targetId)],
  );
  const masked = await maskTexts(sql, requests, "reason");
  return requests.map((stored, at) => {
    const request = stored.requestedBy === reader ? stored : (masked[at] ?? stored);
    const found = selections.find(({ id }) => id === request.targetId);
    return found
      ? { ...request, members: found.members, dryRunId: request.dryRunId ?? found.dryRunId }
      : request;
  });
}

/** Delete expired requests. The audit log keeps their history. */
export async function expireApprovals(sql: Sql): Promise<void> {
  await sql.query("expire approvals", EXPIRE);
}
