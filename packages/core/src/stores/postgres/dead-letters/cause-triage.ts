import { newId } from "../../../kernel/ids.ts";
import { OperationRefusedError } from "../../../operations/errors.ts";
import { checkedReason } from "../../../operations/jobs/job-request.ts";
import { checkedNote, type OperatorNote, trimmedText } from "../../../operations/notes.ts";
import { appendAudit } from "../audit/append-audit.ts";
import { LONG_STATEMENT } from "../replay-jobs/long-statement.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { selectsFingerprintSql, withFamily } from "./cause-sql.ts";
import { maskTexts } from "./mask-texts.ts";

const NAME_CHARACTERS_MAX = 200;

const FIND_ASSIGNMENT = `
  SELECT g.assignee, g.assigned_by AS "assignedBy", g.assigned_at AS "assignedAt"
  FROM sagascope.letter_group g WHERE g.fingerprint IN ${withFamily("$1")} ORDER BY g.assigned_at DESC LIMIT 1`;
const LIST_NOTES = `
  SELECT id, at, author, note FROM sagascope.letter_note WHERE fingerprint IN ${withFamily("$1")} ORDER BY at, id LIMIT 500`;
const ASSIGN = `
  INSERT INTO sagascope.letter_group (fingerprint, assignee, assigned_by) VALUES ($1, $2, $3)
  ON CONFLICT (fingerprint) DO UPDATE
    SET assignee = excluded.assignee, assigned_by = excluded.assigned_by, assigned_at = clock_timestamp()`;
const ADD_NOTE =
  "INSERT INTO sagascope.letter_note (id, fingerprint, author, note) VALUES ($1, $2, $3, $4)";
const CAUSES_MAX = 1_000;
const LIST_CAUSES = `
  SELECT DISTINCT l.fingerprint
  FROM sagascope.letter_selection s
  JOIN sagascope.letter_selection_item i ON i.selection_no = s.no
  JOIN sagascope.dead_letter l ON l.id = i.letter_id
  WHERE s.id = $1 AND s.hash = $2 AND s.purpose = 'assign' ORDER BY 1 LIMIT $3`;
const HAS_LETTERS = `SELECT 1 FROM sagascope.dead_letter WHERE ${selectsFingerprintSql("$1")} LIMIT 1`;
const NOTIFY_CHANGE = `SELECT pg_notify('sagascope_change', '{"d":1,"a":1}')`;

/** A cause's assignee and its notes, oldest first. */
export interface CauseTriage {
  readonly assignee: string | null;
  readonly assignedBy: string | null;
  readonly assignedAt: Date | null;
  readonly notes: readonly OperatorNote[];
}

export async function findCauseTriage(sql: Sql, fingerprint: string): Promise<CauseTriage> {
  const [[care], notes] = await Promise.all([
    sql.query<Omit<CauseTriage, "notes">>("find assignment of group", FIND_ASSIGNMENT, [
      fingerprint,
    ]),
    sql.query<OperatorNote>("list notes of group", LIST_NOTES, [fingerprint]),
  ]);
  return {
    ...(care ?? { assignee: null, assignedBy: null, assignedAt: null }),
    notes: await maskTexts(sql, notes, "note"),
  };
}

/**
 * Assign a cause to a person; undefined unassigns it.
 *
 * @throws {OperationRefusedError} if there is no such cause, or the name is too long
 */
export function assignLetterGroup(
  sql: SqlPool,
  request: {
    readonly fingerprint: string;
    readonly assignee?: string;
    readonly actor: string;
    readonly reason?: string;
  },
): Promise<void> {
  const { fingerprint } = request;
  const assignee = trimmedText("assignee", request.assignee ?? "", NAME_CHARACTERS_MAX);
  return care(sql, request, assignee === "" ? "unassigned" : "assigned", { assignee }, (tx) =>
    tx.query("assign group", ASSIGN, [
      fingerprint,
      assignee === "" ? null : assignee,
      request.actor,
    ]),
  );
}

/**
 * Assign every cause in a frozen selection to a person; undefined unassigns them.
 *
 * @returns the causes' fingerprints
 * @throws {OperationRefusedError} if there is no such selection with this hash, it has too many causes, or the name is too long
 */
export async function assignSelection(
  sql: SqlPool,
  request: {
    readonly selectionId: string;
    readonly hash: string;
    readonly assignee?: string;
    readonly actor: string;
    readonly reason?: string;
  },
): Promise<readonly string[]> {
  const { selectionId, hash, actor } = request;
  const assignee = trimmedText("assignee", request.assignee ?? "", NAME_CHARACTERS_MAX);
  const reason = checkedReason("assign", request.reason);
  return sql.transaction("assign selection", async (tx) => {
    await tx.query("allow a long statement", LONG_STATEMENT);
    const values = [selectionId, hash, CAUSES_MAX + 1];
    const causes = (
      await tx.query<{ fingerprint: string }>("list causes of selection", LIST_CAUSES, values)
    ).map(({ fingerprint }) => fingerprint);
    if (causes.length === 0) {
      throw new OperationRefusedError(
        `assign: there is no selection '${selectionId}' of dead letters with this hash: preview it again`,
      );
    }
    if (causes.length > CAUSES_MAX) {
      throw new OperationRefusedError(
        `assign: at most ${CAUSES_MAX} causes at once: narrow the filter`,
      );
    }
    const name = assignee === "" ? null : assignee;
    for (const fingerprint of causes)
      await tx.query("assign group", ASSIGN, [fingerprint, name, actor]);
    const outcome = assignee === "" ? "unassigned" : "assigned";
    const detail = { assignee, selectionId };
    await appendAudit(
      tx,
      causes.map((fingerprint) => ({
        actor,
        action: "group",
        target: `cause ${fingerprint}`,
        outcome,
        detail,
        ...reason,
      })),
    );
    await tx.query("notify of changes", NOTIFY_CHANGE);
    return causes;
  });
}

/**
 * Add a note to a cause. Secrets are masked before it is stored.
 *
 * @throws {OperationRefusedError} if there is no such cause, or the note is empty or too long
 */
export function noteLetterGroup(
  sql: SqlPool,
  request: {
    readonly fingerprint: string;
    readonly note: string;
    readonly actor: string;
    readonly reason?: string;
  },
): Promise<void> {
  const { fingerprint, actor } = request;
  const note = checkedNote(request.note);
  return care(sql, request, "noted", { note }, (tx) =>
    tx.query("add note to group", ADD_NOTE, [newId(), fingerprint, actor, note]),
  );
}

async function care(
  sql: SqlPool,
  request: { readonly fingerprint: string; readonly actor: string; readonly reason?: string },
  outcome: string,
  detail: Readonly<Record<string, string>>,
  write: (tx: Sql) => Promise<unknown>,
): Promise<void> {
  const { fingerprint, actor } = request;
  const reason = checkedReason("group", request.reason, false);
  await sql.transaction("update group", async (tx) => {
    const letters = await tx.query("find dead letters of group", HAS_LETTERS, [fingerprint]);
    if (letters.length === 0) throw new OperationRefusedError(`no cause '${fingerprint}'`);
    await write(tx);
    const target = `cause ${fingerprint}`;
    await appendAudit(tx, [{ actor, action: "group", target, ...reason, outcome, detail }]);
    await tx.query("notify of changes", NOTIFY_CHANGE);
  });
}
