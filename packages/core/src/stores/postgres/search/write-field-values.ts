import { maskKeptErrors } from "../../../instances/actors/error-masks.ts";
import { redactWhatFits } from "../../../kernel/redaction/redact-what-fits.ts";
import { isReferring } from "../../../ports/referring-form.ts";
import { createDisplayRedaction } from "../../../projects/redaction-rules.ts";
import { fieldAddressesOf, fieldEntriesOf } from "../../../projects/searchable-fields.ts";
import { readDeclaredNames } from "../projects/read-declared-names.ts";
import { fittingSnapshots } from "../results/fitting-snapshots.ts";
import type { Sql } from "../sql.ts";

/** A searchable field with the redaction settings of its machine. */
export interface IndexedField {
  readonly id: number;
  readonly machineId: string;
  readonly field: string;
  readonly redaction: unknown;
}

const READ_SNAPSHOTS = `
  WITH RECURSIVE ${fittingSnapshots("i.machine_id = $1")}
  SELECT ($2::text[])[n] AS subject, whole AS snapshot FROM fitting WHERE n > 0`;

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

const WRITE_ADDRESSES = `
  WITH wanted AS MATERIALIZED (
    SELECT w.field_id, sagascope.address_digest(f.salt, w.address) AS digest, w.subject
    FROM unnest($4::int[], $5::text[], $6::text[]) AS w (field_id, address, subject)
    JOIN sagascope.searchable_field f ON f.id = w.field_id
  ), gone AS (
    DELETE FROM sagascope.instance_address WHERE ctid = ANY (ARRAY(
      SELECT a.ctid FROM unnest($3::text[]) AS s (subject)
      CROSS JOIN LATERAL (
        SELECT ctid, * FROM sagascope.instance_address WHERE machine_id = $1 AND subject = s.subject OFFSET 0) a
      WHERE a.field_id = ANY ($2::int[]) AND (a.field_id, a.digest, a.subject) NOT IN (SELECT * FROM wanted)))
  )
  INSERT INTO sagascope.instance_address (field_id, digest, subject, machine_id)
  SELECT *, $1 FROM wanted ON CONFLICT DO NOTHING`;

/** Index the current values of some fields of some instances of one machine, reading about `bytesMax` at a time. */
export async function writeFieldValues(
  sql: Sql,
  machineId: string,
  fields: readonly IndexedField[],
  subjects: readonly string[],
  bytesMax: number,
): Promise<void> {
  const rest = [...new Set(subjects)];
  while (rest.length > 0)
    rest.splice(0, await writeFitting(sql, machineId, fields, rest, bytesMax));
}

/** @returns how many of the leading subjects are done; at least one */
async function writeFitting(
  sql: Sql,
  machineId: string,
  fields: readonly IndexedField[],
  subjects: readonly string[],
  bytesMax: number,
): Promise<number> {
  const [first] = fields;
  if (first === undefined) return subjects.length;
  const names = await readDeclaredNames(sql);
  const redactor = createDisplayRedaction(
    [{ machineId, settings: first.redaction }],
    () => names,
  ).stored.of(machineId);
  const instances = await sql.query<{ subject: string; snapshot: { context?: unknown } | null }>(
    "read snapshots to index",
    READ_SNAPSHOTS,
    [machineId, subjects, bytesMax],
  );
  // An instance with a missing result keeps the values that it had.
  const replaced = instances.flatMap(({ subject, snapshot }) =>
    isReferring(snapshot) ? [] : [subject],
  );
  const rows = instances.flatMap(({ subject, snapshot }) => {
    if (snapshot === null) return [];
    const masked = redactWhatFits(redactor, maskKeptErrors(snapshot)?.context).value;
    return fields.flatMap(({ id, field }) =>
      fieldEntriesOf(field, snapshot.context, masked).map((entry) => ({ id, subject, ...entry })),
    );
  });
  const addresses = instances.flatMap(({ subject, snapshot }) =>
    fields.flatMap(({ id, field }) =>
      fieldAddressesOf(field, snapshot?.context).map((address) => ({ id, subject, address })),
    ),
  );
  const scope = [machineId, fields.map(({ id }) => id), replaced];
  await sql.query("write field values", WRITE_VALUES, [
    ...scope,
    ...columnsOf(rows, ["id", "key", "subject", "value", "whole"]),
  ]);
  await sql.query("write address digests", WRITE_ADDRESSES, [
    ...scope,
    ...columnsOf(addresses, ["id", "address", "subject"]),
  ]);
  return instances.length;
}

export function columnsOf<Row>(rows: readonly Row[], names: readonly (keyof Row)[]): unknown[][] {
  return names.map((name) => rows.map((row) => row[name]));
}
