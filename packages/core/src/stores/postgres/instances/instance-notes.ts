import { newId } from "../../../kernel/ids.ts";
import { OperationRefusedError } from "../../../operations/errors.ts";
import { checkedReason } from "../../../operations/jobs/job-request.ts";
import { checkedNote, type OperatorNote } from "../../../operations/notes.ts";
import { appendAudit } from "../audit/append-audit.ts";
import { maskTexts } from "../dead-letters/mask-texts.ts";
import type { Sql, SqlPool } from "../sql.ts";

const LIST_NOTES = `
  SELECT id, at, author, note FROM sagascope.instance_note WHERE machine_id = $1 AND subject = $2
  ORDER BY at DESC, id DESC LIMIT 500`;
/** Locks the instance, so that a concurrent deletion is reported as a missing instance instead of a foreign key violation. */
const ADD_NOTE = `
  INSERT INTO sagascope.instance_note (id, machine_id, subject, author, note)
  SELECT $1, machine_id, subject, $4, $5 FROM sagascope.instance WHERE machine_id = $2 AND subject = $3 FOR KEY SHARE
  RETURNING id`;
const NOTIFY_CHANGE = `SELECT pg_notify('sagascope_change', json_build_object('i', ARRAY[$1::text], 'a', 1)::text)`;

/** An instance's newest notes, masked, oldest first. */
export async function listInstanceNotes(
  sql: Sql,
  machineId: string,
  subject: string,
): Promise<OperatorNote[]> {
  const notes = await sql.query<OperatorNote>("list notes of instance", LIST_NOTES, [
    machineId,
    subject,
  ]);
  return maskTexts(sql, notes.toReversed(), "note");
}

export interface InstanceNoteRequest {
  readonly machineId: string;
  readonly subject: string;
  readonly note: string;
  readonly reason?: string;
}

/**
 * Add a note to an instance. Secrets are masked before it is stored. Its audit entry lacks the text, which must not outlive
 * the instance.
 *
 * @throws {OperationRefusedError} if there is no such instance, or the note is empty or too long
 */
export async function noteInstance(
  sql: SqlPool,
  request: InstanceNoteRequest & { readonly actor: string },
): Promise<void> {
  const { machineId, subject, actor } = request;
  const values = [newId(), machineId, subject, actor, checkedNote(request.note)];
  const reason = checkedReason("note", request.reason, false);
  const key = `${machineId}/${subject}`;
  await sql.transaction("add note to instance", async (tx) => {
    const added = await tx.query("add note to instance", ADD_NOTE, values);
    if (added.length === 0)
      throw new OperationRefusedError(`machine '${machineId}' has no instance '${subject}'`);
    await appendAudit(tx, [
      { actor, action: "note", target: `instance ${key}`, ...reason, outcome: "noted", detail: {} },
    ]);
    await tx.query("notify of changes", NOTIFY_CHANGE, [key]);
  });
}
