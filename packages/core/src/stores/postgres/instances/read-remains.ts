import type { DisplayStatus, Remains, ShownAs } from "../../../kernel/display-status.ts";
import { hasAcceptedEffect } from "../../../ledger/ledger-standing.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { ANSWER_RESOLUTIONS } from "../../../ports/ledger-entry.ts";
import { COMPENSATION_PREFIX } from "../../../sagas/saga-names.ts";
import type { Sql } from "../sql.ts";
import { readChartTraits } from "./chart-traits.ts";
import { displayStatusSql, isInDoubtSql } from "./display-status-sql.ts";
import { descendantsOf, withAncestors } from "./family-sql.ts";
import { readLedgers } from "./read-ledger.ts";

/**
 * Whether an operator may have kept an effect of the row's instance, or skipped one of its compensations. `OFFSET 0` keeps
 * the planner from hashing a whole table.
 */
const wasSettledByHand = (row: string): string => `
  (EXISTS (
     SELECT FROM sagascope.dead_letter l
     WHERE l.subject = ${row}.subject AND l.consumer = ${row}.machine_id AND l.resolution IN ('${ANSWER_RESOLUTIONS.kept}', 'skipped') OFFSET 0)
   OR EXISTS (
     SELECT FROM (
       SELECT DISTINCT ON (e.idempotency_key) e.status, e.items FROM sagascope.effect e
       WHERE e.machine_id = ${row}.machine_id AND e.subject = ${row}.subject AND e.kind = 'invoke' AND starts_with(e.ref, '${COMPENSATION_PREFIX}')
       ORDER BY e.idempotency_key, e.id DESC) latest
     WHERE latest.status <> 'done' OR latest.items -> 'isSupplied' IS NOT NULL)
   OR EXISTS (
     SELECT FROM sagascope.instance s
     WHERE s.machine_id = ${row}.machine_id AND s.subject = ${row}.subject
       AND s.snapshot::text LIKE ANY (ARRAY['%"compensationReply":"operator"%', '%"answer":"kept"%']) OFFSET 0))`;

/**
 * A SQL expression over a row `i` of `sagascope.instance`, for {@link withRemains}: its {@link Remains}, except that
 * `in-effect` has yet to be confirmed by its ledger.
 */
export const remainsSql = (traits: string): string => `
  (CASE WHEN i.phase = 'completed' THEN CASE WHEN ${isInDoubtSql(traits)} THEN 'in-doubt' END
        WHEN i.status = 'active' OR i.states <> '{failed}' THEN NULL
        WHEN ${wasSettledByHand("i")} THEN 'in-effect'
        WHEN (${traits} -> 'parents') @> to_jsonb(i.chart_id) THEN
          CASE WHEN EXISTS (SELECT FROM (${descendantsOf("i")}) d WHERE ${wasSettledByHand("d")}) THEN 'in-effect' END END)`;

/** A row with `remainsSql() AS remains`, and possibly `shownAsSql() AS "shownAs"`. */
export interface WithStoredRemains extends InstanceKey {
  readonly displayStatus: DisplayStatus;
  readonly remains: Remains | null;
  readonly shownAs?: ShownAs | null;
}

/**
 * Confirm the rows' `remains`. A row gets that field and `shownAs` only if they have a value.
 *
 * @param read - for a caller that has the ledgers
 */
export async function withRemains<Row extends WithStoredRemains>(
  sql: Sql,
  rows: readonly Row[],
  read: typeof readLedgers = readLedgers,
): Promise<
  (Omit<Row, "remains" | "shownAs"> & { readonly remains?: Remains; readonly shownAs?: ShownAs })[]
> {
  const suspected = rows.filter(
    ({ remains, displayStatus }) =>
      remains === "in-effect" && (displayStatus === "compensated" || displayStatus === "cancelled"),
  );
  const readings = await read(sql, suspected);
  const confirmed = new Set(readings.filter(({ ledger }) => hasAcceptedEffect(ledger)).map(nameOf));
  return rows.map((row) => {
    const { remains, shownAs, ...rest } = row;
    const isShown = remains !== "in-effect" || confirmed.has(nameOf(row));
    return { ...rest, ...(remains && isShown && { remains }), ...(shownAs && { shownAs }) };
  });
}

function nameOf({ machineId, subject }: InstanceKey): string {
  return JSON.stringify([machineId, subject]);
}

const REPAIRS_MAX = 5_000;
const SAGAS_MAX = 1_000;

/**
 * The sagas of the latest repairs that can leave an effect. Commands and dead letters expire independently, and bulk jobs
 * crowd out the latter, so both are read.
 */
const REPAIRED = `
  SELECT machine_id, subject FROM (
    SELECT machine_id, subject, resolution FROM sagascope.dead_letter WHERE resolved_at IS NOT NULL
    ORDER BY resolved_at DESC LIMIT ${REPAIRS_MAX}) resolved
  WHERE resolution IN ('${ANSWER_RESOLUTIONS.kept}', 'skipped')
  UNION
  SELECT coalesce(l.machine_id, c.target ->> 'machineId'), coalesce(l.subject, c.target ->> 'subject') FROM (
    SELECT target FROM sagascope.operator_command
    WHERE finished_at IS NOT NULL AND parameters ->> 'jobId' IS NULL AND NOT dry_run
      AND parameters::text LIKE ANY (ARRAY['%"skip"%', '%"send"%', '%"kept"%'])
    ORDER BY finished_at DESC LIMIT ${REPAIRS_MAX}) c
  LEFT JOIN sagascope.dead_letter l ON l.id = c.target ->> 'letterId'`;

const LIST_SUSPECTED = `
  SELECT i.machine_id AS "machineId", i.subject, ${displayStatusSql("$1::jsonb")} AS "displayStatus", ${remainsSql("$1::jsonb")} AS remains
  FROM (
    SELECT found.* FROM (${withAncestors(REPAIRED)}) k CROSS JOIN LATERAL (
      SELECT * FROM sagascope.instance WHERE machine_id = k.machine_id AND subject = k.subject LIMIT 1) found
    WHERE found.phase IN ('compensated', 'cancelled') ORDER BY found.finished_at DESC LIMIT ${SAGAS_MAX}) i`;

/** The sagas that are shown as `effect_remains`. Only a ledger can tell, so this covers the latest repairs. */
export async function listEffectRemains(sql: Sql): Promise<readonly InstanceKey[]> {
  const rows = await sql.query<WithStoredRemains>("list repaired sagas", LIST_SUSPECTED, [
    await readChartTraits(sql),
  ]);
  return (await withRemains(sql, rows))
    .filter(({ remains }) => remains === "in-effect")
    .map(({ machineId, subject }) => ({ machineId, subject }));
}
