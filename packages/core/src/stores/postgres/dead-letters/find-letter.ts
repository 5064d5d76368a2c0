import type { StoredEdit } from "../../../dead-letters/letter-edits.ts";
import type { JsonValue } from "../../../kernel/json.ts";
import type { LetterRecord } from "../../../ports/records.ts";
import { isOfEarlierLife } from "../instances/life-sql.ts";
import type { Sql } from "../sql.ts";
import { type EditEntry, type OriginalColumn, unstoredEditSql } from "./find-edits.ts";

/** {@link LETTER_COLUMNS} without `sealed` and the edit. */
export const UNSEALED_COLUMNS =
  "id, consumer, work_key, source, reason, machine_id, subject, machine_version, structure_hash, topic, event_type, envelope_id, effect_id, revision, redacted_paths, envelope, occurrences, resolved_at, resolution, message_key, CASE WHEN source = 'state' OR reason = 'unknown_outcome' THEN errors END AS named_errors";

/** The columns of a {@link LetterRow}. */
export const LETTER_COLUMNS = `${UNSEALED_COLUMNS}, sealed, edit, original, original_sealed, edited_at`;

/**
 * `LetterRecord.changedCopyId` of dead letter `d`. A work key ends with the digests of the body and the destination, and a
 * marker begins with the work key. Only a message that was sent can come back, which spares first replays the search.
 */
const CHANGED_COPY_SQL = `CASE WHEN d.source = 'external' AND d.envelope_id IS NOT NULL AND EXISTS (
    SELECT FROM (SELECT outcome FROM sagascope.audit WHERE target = 'dead letter ' || d.id OFFSET 0) a
    WHERE a.outcome IN ('processed', 'unknown')) THEN (
  SELECT n.id FROM (SELECT * FROM sagascope.dead_letter WHERE envelope_id = d.envelope_id OFFSET 0) n
  WHERE n.project = d.project AND n.consumer = d.consumer AND n.captured_at > coalesce(d.edited_at, d.captured_at)
    AND split_part(n.work_key, '.', 2) <> split_part(d.work_key, '.', 2)
    AND split_part(n.work_key, '.', 3) = split_part(d.work_key, '.', 3)
    AND strpos(n.envelope::text, split_part(d.work_key, ':', 2)) > 0
  ORDER BY n.captured_at DESC LIMIT 1) END`;

const FIND_LETTERS = `
  SELECT l.* FROM unnest($1::text[]) AS k (letter_id),
    LATERAL (SELECT ${LETTER_COLUMNS}, project, ${isOfEarlierLife("d")} AS is_of_earlier_life,
                    ${unstoredEditSql("d")} AS unstored_edit, ${CHANGED_COPY_SQL} AS changed_copy_id
             FROM sagascope.dead_letter d WHERE id = k.letter_id OFFSET 0) l
  WHERE l.project = $2`;

/** The input of {@link toLetter}. */
export interface LetterRow {
  readonly id: string;
  readonly consumer: string;
  readonly work_key: string;
  readonly source: LetterRecord["source"];
  readonly reason: string;
  readonly machine_id: string | null;
  readonly subject: string;
  readonly machine_version: string | null;
  readonly structure_hash: string | null;
  readonly topic: string | null;
  readonly event_type: string;
  readonly envelope_id: string | null;
  readonly effect_id: string | null;
  readonly revision: number | null;
  readonly redacted_paths: readonly string[];
  readonly envelope: JsonValue;
  readonly sealed: Uint8Array | null;
  readonly occurrences: number;
  readonly resolved_at: Date | null;
  readonly resolution: string | null;
  readonly message_key: string | null;
  readonly is_of_earlier_life?: boolean;
  readonly edit?: Omit<StoredEdit, "original"> | null;
  readonly original?: OriginalColumn | null;
  readonly original_sealed?: Uint8Array | null;
  readonly edited_at?: Date | null;
  readonly unstored_edit?: EditEntry | null;
  readonly changed_copy_id?: string | null;
  readonly named_errors: readonly { readonly name: string }[] | null;
}

/** Dead letters with their sealed originals, for workers only. Returns one result per id, in order. */
export async function findLetters(
  sql: Sql,
  project: string,
  letterIds: readonly string[],
): Promise<readonly (LetterRecord | undefined)[]> {
  const rows = await sql.query<LetterRow>("find dead letters", FIND_LETTERS, [letterIds, project]);
  const byId = new Map(rows.map((row) => [row.id, toLetter(row)]));
  return letterIds.map((id) => byId.get(id));
}

export function toLetter(row: LetterRow): LetterRecord {
  return {
    id: row.id,
    consumer: row.consumer,
    workKey: row.work_key,
    source: row.source,
    reason: row.reason,
    machineId: row.machine_id ?? undefined,
    subject: row.subject,
    machineVersion: row.machine_version ?? undefined,
    structureHash: row.structure_hash ?? undefined,
    topic: row.topic ?? undefined,
    eventType: row.event_type,
    envelopeId: row.envelope_id ?? undefined,
    effectId: row.effect_id ?? undefined,
    revision: row.revision ?? undefined,
    errorName: row.named_errors?.at(-1)?.name,
    redactedPaths: row.redacted_paths,
    redactedEnvelope: row.envelope,
    sealed: row.sealed ?? undefined,
    occurrences: row.occurrences,
    resolvedAt: row.resolved_at ?? undefined,
    resolution: row.resolution ?? undefined,
    messageKey: row.message_key ?? undefined,
    ...(row.is_of_earlier_life && { isOfEarlierLife: true }),
    ...editOf(row),
    ...(row.edited_at && { editedAt: row.edited_at }),
    ...(row.unstored_edit && { unstoredEdit: { actor: row.unstored_edit.actor } }),
    ...(row.changed_copy_id && { changedCopyId: row.changed_copy_id }),
  };
}

function editOf({ edit, original, original_sealed }: LetterRow): Pick<LetterRecord, "edit"> {
  if (!edit || !original) return {};
  const { envelope: redactedEnvelope, redactedPaths } = original;
  const sealed = original_sealed ?? undefined;
  return { edit: { ...edit, original: { redactedEnvelope, redactedPaths, sealed } } };
}
