import { maskKeptErrors } from "../../../instances/actors/error-masks.ts";
import { redactWhatFits } from "../../../kernel/redaction/redact-what-fits.ts";
import { isReferring } from "../../../ports/referring-form.ts";
import { createDisplayRedaction } from "../../../projects/redaction-rules.ts";
import { fieldEntriesOf } from "../../../projects/searchable-fields.ts";
import { readDeclaredNames } from "../projects/read-declared-names.ts";
import type { Sql } from "../sql.ts";

/** A searchable field with the redaction settings of its machine. */
export interface IndexedField {
  readonly id: number;
  readonly machineId: string;
  readonly field: string;
  readonly redaction: unknown;
}

const READ_SNAPSHOTS =
  "SELECT subject, sagascope.whole(snapshot, true) AS snapshot FROM sagascope.instance WHERE machine_id = $1 AND subject = ANY ($2)";

/** Writes only differences: most steps change no searchable field. */
const WRITE_VALUES = `
  WITH wanted AS MATERIALIZED (
    SELECT * FROM unnest($4::int[], $5::text[], $6::text[], $7::text[], $8::boolean[]) AS w (field_id, key, subject, value, whole)
  ), stored AS MATERIALIZED (
    SELECT v.ctid AS row, v.field_id, v.key, v.subject, v.value, v.whole FROM unnest($3::text[]) AS s (subject)
    CROSS JOIN LATERAL (
      SELECT ctid, * FROM sagascope.instance_field WHERE machine_id = $1 AND subject = s.subject OFFSET 0) v
    WHERE v.field_id = ANY ($2::int[])
  ), gone AS (
    DELETE FROM sagascope.instance_field WHERE ctid = ANY (ARRAY(
      SELECT row FROM stored WHERE (field_id, key, subject) NOT IN (SELECT field_id, key, subject FROM wanted)))
  )
  INSERT INTO sagascope.instance_field (field_id, key, subject, value, whole, machine_id)
  SELECT *, $1 FROM (SELECT * FROM wanted EXCEPT SELECT field_id, key, subject, value, whole FROM stored) changed
  ON CONFLICT (field_id, key, subject) DO UPDATE SET value = excluded.value, whole = excluded.whole`;

/** Index the current values of some fields of some instances of one machine. */
export async function writeFieldValues(
  sql: Sql,
  machineId: string,
  fields: readonly IndexedField[],
  subjects: readonly string[],
): Promise<void> {
  const [first] = fields;
  if (first === undefined || subjects.length === 0) return;
  const names = await readDeclaredNames(sql);
  const redactor = createDisplayRedaction(
    [{ machineId, settings: first.redaction }],
    () => names,
  ).of(machineId);
  const distinct = new Set(subjects);
  const instances = await sql.query<{ subject: string; snapshot: { context?: unknown } | null }>(
    "read snapshots to index",
    READ_SNAPSHOTS,
    [machineId, [...distinct]],
  );
  // An instance with a missing result keeps the values that it had.
  for (const { subject, snapshot } of instances)
    if (isReferring(snapshot)) distinct.delete(subject);
  const rows = instances.flatMap(({ subject, snapshot }) => {
    const masked = redactWhatFits(redactor, maskKeptErrors(snapshot)?.context).value;
    return fields.flatMap(({ id, field }) =>
      fieldEntriesOf(field, snapshot?.context, masked).map((entry) => ({ id, subject, ...entry })),
    );
  });
  const columns = (["id", "key", "subject", "value", "whole"] as const).map((name) =>
    rows.map((row) => row[name]),
  );
  const ids = fields.map(({ id }) => id);
  await sql.query("write field values", WRITE_VALUES, [machineId, ids, [...distinct], ...columns]);
}
