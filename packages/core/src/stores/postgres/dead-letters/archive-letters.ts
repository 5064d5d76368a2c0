import { OperationRefusedError } from "../../../operations/errors.ts";
import { checkedReason } from "../../../operations/jobs/job-request.ts";
import type { SelectionPurpose } from "../../../ports/replay-jobs.ts";
import { appendAudit } from "../audit/append-audit.ts";
import type { Sql, SqlPool } from "../sql.ts";

const ARCHIVE = `
  UPDATE sagascope.dead_letter SET archived_at = clock_timestamp()
  WHERE id = ANY ($1::text[]) AND resolved_at IS NOT NULL AND archived_at IS NULL RETURNING id`;
const RESTORE = `
  UPDATE sagascope.dead_letter SET archived_at = NULL
  WHERE id = ANY ($1::text[]) AND archived_at IS NOT NULL RETURNING id`;
const NOTIFY_CHANGE = `SELECT pg_notify('sagascope_change', '{"d":1,"a":1}')`;

const WOULD_ARCHIVE = `
  SELECT id FROM sagascope.dead_letter
  WHERE id = ANY ($1::text[]) AND resolved_at IS NOT NULL AND archived_at IS NULL`;
const WOULD_RESTORE =
  "SELECT id FROM sagascope.dead_letter WHERE id = ANY ($1::text[]) AND archived_at IS NOT NULL";

const FIND_SELECTION =
  "SELECT no, purpose, letters, hash FROM sagascope.letter_selection WHERE id = $1";
const LIST_LETTERS = `
  SELECT letter_id AS id FROM sagascope.letter_selection_item WHERE selection_no = $1 ORDER BY ordinal`;

/**
 * Maximum dead letters per request. Each gets its own audit entry, and other writers wait for the audit chain's lock
 * meanwhile.
 */
const IDS_MAX = 10_000;

/** Explicit ids, or a frozen selection with a hash proving that it is the one the operator saw. */
export type ArchiveTarget =
  | { readonly ids: readonly string[] }
  | { readonly selectionId: string; readonly hash: string };

/** The dead letters to archive or restore. */
export type ArchiveRequest = ArchiveTarget & {
  readonly kind: "archive" | "restore";
  /** Only report which dead letters would change. */
  readonly dryRun?: boolean;
  readonly actor: string;
  readonly reason?: string;
};

/**
 * Archive resolved dead letters, or restore them. Open ones, and those already in that state, are unchanged.
 *
 * @returns the ids that changed, or would in a dry run
 * @throws {ReplayRefusedError} without a reason, unless it is a dry run
 * @throws {OperationRefusedError} if there are no dead letters or too many, or the selection does not match
 */
export async function archiveLetters(
  sql: SqlPool,
  request: ArchiveRequest,
): Promise<readonly string[]> {
  const { kind, actor, dryRun = false } = request;
  const reason = checkedReason(kind, request.reason, !dryRun);
  const ids = await idsOf(sql, kind, request);
  if (ids.length === 0 || ids.length > IDS_MAX) {
    throw new OperationRefusedError(
      `${kind}: 1 to ${IDS_MAX} dead letters at once, got ${ids.length}`,
    );
  }
  if (dryRun) {
    const text = kind === "archive" ? WOULD_ARCHIVE : WOULD_RESTORE;
    return idsIn(await sql.query<{ id: string }>(`find dead letters to ${kind}`, text, [ids]));
  }
  return sql.transaction(`${kind} dead letters`, async (tx) => {
    const text = kind === "archive" ? ARCHIVE : RESTORE;
    const moved = idsIn(await tx.query<{ id: string }>(`${kind} dead letters`, text, [ids]));
    await appendAudit(
      tx,
      moved.map((id) => ({
        actor,
        action: kind,
        target: `dead letter ${id}`,
        ...reason,
        outcome: kind === "archive" ? "archived" : "restored",
        detail: {},
      })),
    );
    await tx.query("notify of changes", NOTIFY_CHANGE);
    return moved;
  });
}

interface Selection {
  readonly no: number;
  readonly purpose: SelectionPurpose;
  readonly letters: number;
  readonly hash: string;
}

async function idsOf(
  sql: Sql,
  kind: "archive" | "restore",
  meant: ArchiveTarget,
): Promise<readonly string[]> {
  if ("ids" in meant) return meant.ids;
  const { selectionId, hash } = meant;
  const [found] = await sql.query<Selection>("find selection", FIND_SELECTION, [selectionId]);
  if (found?.purpose !== kind || found.hash !== hash) {
    throw new OperationRefusedError(
      `${kind}: there is no selection '${selectionId}' for this action with this hash: preview it again`,
    );
  }
  if (found.letters > IDS_MAX) {
    throw new OperationRefusedError(
      `${kind}: at most ${IDS_MAX} dead letters at once, got ${found.letters}: narrow the filter`,
    );
  }
  const ids = idsIn(await sql.query<{ id: string }>("list selection", LIST_LETTERS, [found.no]));
  if (ids.length !== found.letters) {
    throw new OperationRefusedError(
      `${kind}: retention is deleting the selection: preview it again`,
    );
  }
  return ids;
}

function idsIn(rows: readonly { readonly id: string }[]): readonly string[] {
  return rows.map(({ id }) => id);
}
