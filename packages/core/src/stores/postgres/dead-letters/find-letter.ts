import type { JsonValue } from "../../../kernel/json.ts";
import type { LetterRecord } from "../../../ports/records.ts";
import { isOfEarlierLife } from "../instances/life-sql.ts";
import type { Sql } from "../sql.ts";

/** {@link LETTER_COLUMNS} without `sealed`. */
export const UNSEALED_COLUMNS =
  "id, consumer, work_key, source, reason, machine_id, subject, machine_version, structure_hash, topic, event_type, envelope_id, effect_id, revision, redacted_paths, envelope, occurrences, resolved_at, resolution, message_key, CASE WHEN source = 'state' OR reason = 'unknown_outcome' THEN errors END AS named_errors";

/** The columns of a {@link LetterRow}. */
export const LETTER_COLUMNS = `${UNSEALED_COLUMNS}, sealed`;

const FIND_LETTERS = `
  SELECT l.* FROM unnest($1::text[]) AS k (letter_id),
    LATERAL (SELECT ${LETTER_COLUMNS}, project, ${isOfEarlierLife("d")} AS is_of_earlier_life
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
  };
}
