import type { DisplayStatus, Remains } from "../../../kernel/display-status.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { ANSWER_RESOLUTIONS } from "../../../ports/ledger-entry.ts";
import { leavesOf, remainsInEffect } from "../../../ports/ledger-standing.ts";
import { COMPENSATION_PREFIX } from "../../../sagas/saga-names.ts";
import type { Sql } from "../sql.ts";
import { isInDoubtSql } from "./display-status-sql.ts";
import { descendantsOf } from "./family-sql.ts";
import { readLedger } from "./read-ledger.ts";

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

/** A row with `remainsSql() AS remains`. */
export interface WithStoredRemains extends InstanceKey {
  readonly displayStatus: DisplayStatus;
  readonly remains: Remains | null;
}

/** Confirm the rows' `remains`. A row of which nothing remains gets no such field. */
export async function withRemains<Row extends WithStoredRemains>(
  sql: Sql,
  rows: readonly Row[],
): Promise<(Omit<Row, "remains"> & { readonly remains?: Remains })[]> {
  const confirmed = [];
  for (const row of rows) {
    const { remains, ...rest } = row;
    const isShown = remains === "in-effect" ? await hasAcceptedEffect(sql, row) : remains !== null;
    confirmed.push(remains && isShown ? { ...rest, remains } : rest);
  }
  return confirmed;
}

/** A resolution without an answer declares that nothing remains, whereas a skip without one leaves the effect. */
async function hasAcceptedEffect(sql: Sql, row: WithStoredRemains): Promise<boolean> {
  if (row.displayStatus !== "compensated" && row.displayStatus !== "cancelled") return false;
  const { ledger = [] } = (await readLedger(sql, row)) ?? {};
  return leavesOf(ledger).some(
    ({ entry }) =>
      remainsInEffect(entry) && (entry.answer === "kept" || entry.declared === "undone"),
  );
}
