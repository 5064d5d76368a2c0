import type { DisplayStatus, Remains, ShownAs } from "../../../kernel/display-status.ts";
import { leftEffectsOf } from "../../../ledger/left-effects.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { HAS_INDEXED_EFFECT } from "../left-effects/left-effect-sql.ts";
import type { Sql } from "../sql.ts";
import { isInDoubtSql } from "./display-status-sql.ts";
import { descendantsOf } from "./family-sql.ts";
import { readLedgers } from "./read-ledger.ts";

/** `OFFSET 0` keeps the planner from hashing a whole table. */
const isUnindexed = (row: string): string => `EXISTS (
  SELECT FROM sagascope.left_effect_change c WHERE c.machine_id = ${row}.machine_id AND c.subject = ${row}.subject OFFSET 0)`;

/**
 * A SQL expression over a row `i` of `sagascope.instance`, for {@link withRemains}: its {@link Remains}, or `unindexed` if only
 * its ledger can tell.
 */
export const remainsSql = (traits: string): string => `
  (CASE WHEN i.phase = 'completed' THEN CASE WHEN ${isInDoubtSql(traits)} THEN 'in-doubt' END
        WHEN i.status = 'active' OR i.states <> '{failed}' THEN NULL
        WHEN ${isUnindexed("i")} THEN 'unindexed'
        WHEN CASE WHEN (${traits} -> 'parents') @> to_jsonb(i.chart_id)
          THEN EXISTS (SELECT FROM (${descendantsOf("i")}) d WHERE ${isUnindexed("d")}) END THEN 'unindexed'
        WHEN ${HAS_INDEXED_EFFECT} THEN 'in-effect' END)`;

/** A row with `remainsSql() AS remains`, and possibly `shownAsSql() AS "shownAs"`. */
export interface WithStoredRemains extends InstanceKey {
  readonly displayStatus: DisplayStatus;
  readonly remains: Remains | "unindexed" | null;
  readonly shownAs?: ShownAs | null;
}

/**
 * Decide the rows' `remains`. A row gets that field and `shownAs` only if they have a value.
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
  const isUndone = ({ displayStatus }: Row): boolean =>
    displayStatus === "compensated" || displayStatus === "cancelled";
  const readings = await read(
    sql,
    rows.filter((row) => row.remains === "unindexed" && isUndone(row)),
  );
  const confirmed = new Set(
    readings
      .filter(({ machineId, ledger }) => leftEffectsOf(machineId, ledger).length > 0)
      .map(nameOf),
  );
  const remainsOf = (row: Row): Remains | undefined => {
    if (row.remains === null || row.remains === "in-doubt") return row.remains ?? undefined;
    const isLeft = row.remains === "in-effect" || confirmed.has(nameOf(row));
    return isLeft && isUndone(row) ? "in-effect" : undefined;
  };
  return rows.map((row) => {
    const { remains: _stored, shownAs, ...rest } = row;
    const remains = remainsOf(row);
    return { ...rest, ...(remains && { remains }), ...(shownAs && { shownAs }) };
  });
}

function nameOf({ machineId, subject }: InstanceKey): string {
  return JSON.stringify([machineId, subject]);
}
