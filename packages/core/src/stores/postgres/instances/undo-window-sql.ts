import { escapedJson } from "../escaped-json.ts";

/** A query for the `chart_id` and `duration` of the charts that declare `undoWithinMs`. */
export const UNDO_WINDOWS = `
  SELECT id AS chart_id, ms::text::float8 * interval '1 millisecond' AS duration FROM (
    SELECT id, ${escapedJson("chart")} #> '{meta,undoWithinMs}' AS ms FROM sagascope.machine_version
    WHERE strpos(chart::text, '"undoWithinMs"') > 0 OFFSET 0) declared
  WHERE json_typeof(ms) = 'number'`;

/** Whether `row` is a completed saga whose declared `undoWithinMs` has not passed. The charts are read once per statement. */
export const isInUndoWindow = (row: string): string => `
  (${row}.phase = 'completed' AND ${row}.finished_at > statement_timestamp()
    - ((SELECT jsonb_object_agg(chart_id, duration) FROM (${UNDO_WINDOWS}) windows) ->> ${row}.chart_id::text)::interval) IS TRUE`;
