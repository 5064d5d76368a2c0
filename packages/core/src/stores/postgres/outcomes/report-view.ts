import { createHash } from "node:crypto";
import { storeChartTraits } from "../instances/chart-traits.ts";
import { shownStatusSql } from "../instances/shown-status-sql.ts";
import type { Sql } from "../sql.ts";
import { outcomeSql } from "./outcome-sql.ts";

/**
 * The documented view for reporting tools. A release may add columns only at its end. It calls no function that reads a
 * table, so that its readers need no privilege on the tables.
 */
const CREATE_VIEW = `
  CREATE OR REPLACE VIEW sagascope.instance_report AS
  SELECT i.subject, i.machine_id AS machine, chart.version, i.status, i.phase, i.states, i.revision, i.started_at, i.updated_at,
         i.finished_at, i.correlation_id, o.shown_status, o.outcome, o.failed_step, o.reason, o.error, o.accepted_at, o.duration_ms
  FROM sagascope.instance i JOIN sagascope.machine_version chart ON chart.id = i.chart_id
  CROSS JOIN LATERAL (${outcomeSql("chart.traits", shownStatusSql("chart.traits"))}) o`;

/** Identifies this release's definition of the view. The view's comment holds it. */
export const REPORT_VIEW_DIGEST: string = createHash("sha256").update(CREATE_VIEW).digest("hex");

const COMMENT = `One row per instance. Definition ${REPORT_VIEW_DIGEST}`;

const IS_OUTDATED = `
  SELECT to_regclass('sagascope.outcome_tally') IS NOT NULL
    AND obj_description(to_regclass('sagascope.instance_report'), 'pg_class') IS DISTINCT FROM $1 AS "isOutdated"`;

/** Whether the schema has the tables for the view, and lacks this release's definition of it. */
export async function isReportViewOutdated(sql: Sql): Promise<boolean> {
  const [row] = await sql.query<{ isOutdated: boolean }>("check report view", IS_OUTDATED, [
    COMMENT,
  ]);
  return row?.isOutdated === true;
}

/** Create or replace the view. `migrate` does this instead of a migration, so that the view cannot differ from the engine's SQL. */
export async function installReportView(sql: Sql): Promise<void> {
  await sql.query("create report view", CREATE_VIEW);
  await sql.query(
    "describe report view",
    `COMMENT ON VIEW sagascope.instance_report IS '${COMMENT}'`,
  );
  await storeChartTraits(sql, "all");
}
