import { machineIdOf, type Project } from "../../../projects/define-project.ts";
import { machineRedactionOf } from "../../../projects/machine-settings.ts";
import type { Sql } from "../sql.ts";

/**
 * A field whose redaction settings changed counts as a new field, because values indexed under the old settings may
 * need masking.
 */
const SET_FIELDS = `
  WITH declared AS (
    SELECT * FROM unnest($2::text[], $3::text[], $4::text[]) AS d (machine_id, field, redaction)
  ), retired AS (
    UPDATE sagascope.searchable_field f SET retired = true
    WHERE f.project = $1 AND NOT f.retired
      AND (f.machine_id, f.field, f.redaction::text) NOT IN (SELECT * FROM declared)
  )
  INSERT INTO sagascope.searchable_field (project, machine_id, field, redaction, backfill_from, indexed_since)
  SELECT $1, d.machine_id, d.field, d.redaction::json, '', clock_timestamp()
  FROM declared d
  WHERE NOT EXISTS (
    SELECT FROM sagascope.searchable_field f
    WHERE f.project = $1 AND NOT f.retired
      AND (f.machine_id, f.field, f.redaction::text) = (d.machine_id, d.field, d.redaction))`;

/** Store a project's searchable fields. New ones are backfilled by `indexFields`; removed ones stop matching at once. */
export async function registerFields(sql: Sql, project: Project): Promise<void> {
  const fields = project.machines.flatMap((machine, index) =>
    (machine.searchable ?? []).map((field) => ({
      machineId: machineIdOf(machine, index),
      field,
      redaction: JSON.stringify(machineRedactionOf(machine, project.redaction)),
    })),
  );
  await sql.query("register searchable fields", SET_FIELDS, [
    project.name,
    fields.map(({ machineId }) => machineId),
    fields.map(({ field }) => field),
    fields.map(({ redaction }) => redaction),
  ]);
}
