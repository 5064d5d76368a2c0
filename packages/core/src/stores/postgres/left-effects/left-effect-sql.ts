import type { InstanceKey } from "../../../ports/engine-store.ts";
import { withAncestors } from "../instances/family-sql.ts";
import type { Sql } from "../sql.ts";
import { type LeftEffectRow, readLeftEffects } from "./read-left-effects.ts";

/** The most changes whose ledgers a reader reads itself. Older ones count once a worker has indexed them. */
const UNINDEXED_MAX = 100;

const LIST_UNINDEXED = `
  SELECT machine_id AS "machineId", subject FROM (${withAncestors(
    `SELECT DISTINCT machine_id, subject FROM (
      SELECT * FROM sagascope.left_effect_change ORDER BY no DESC LIMIT ${UNINDEXED_MAX}) newest`,
  )}) k`;

/**
 * The rows that replace those of the latest changes in `sagascope.left_effect`, so that a list shows a change at once. The
 * result is the text of a JSON object, whose keys are `machine/subject`.
 */
export async function readUnindexedEffects(sql: Sql): Promise<string> {
  const keys = await sql.query<InstanceKey>("list unindexed rollbacks", LIST_UNINDEXED);
  return readEffectsByName(sql, keys);
}

/** Like {@link readUnindexedEffects}, for the given instances. */
export async function readEffectsByName(sql: Sql, keys: readonly InstanceKey[]): Promise<string> {
  const byName = new Map<string, LeftEffectRow[]>(
    keys.map(({ machineId, subject }) => [`${machineId}/${subject}`, []]),
  );
  for (const row of await readLeftEffects(sql, keys))
    byName.get(`${row.machine_id}/${row.subject}`)?.push(row);
  return JSON.stringify(Object.fromEntries(byName));
}

const ROW = "e (machine_id text, subject text, step_machine_id text, step text, is_kept boolean)";

const nameOf = (row: string): string => `(${row}.machine_id || '/' || ${row}.subject)`;

/** Whether a row `e` of `sagascope.left_effect` still counts under what the current code declares. */
const COUNTS = `(e.is_kept OR NOT EXISTS (
  SELECT FROM sagascope.machine m WHERE m.machine_id = e.step_machine_id AND e.step = ANY (m.may_remain)))`;

/** Whether the index has an effect that counts for a row `i` of `sagascope.instance`. */
export const HAS_INDEXED_EFFECT: string = `EXISTS (
  SELECT FROM sagascope.left_effect e WHERE e.machine_id = i.machine_id AND e.subject = i.subject AND ${COUNTS} OFFSET 0)`;

/**
 * Whether a row `i` of `sagascope.instance` has rolled back and left an effect.
 *
 * @param unindexed - a `jsonb` expression for the result of {@link readUnindexedEffects}
 */
export const hasLeftEffectSql = (unindexed: string): string => `
  (CASE WHEN i.phase NOT IN ('compensated', 'cancelled') THEN false
        WHEN jsonb_exists(${unindexed}, ${nameOf("i")})
          THEN EXISTS (SELECT FROM jsonb_to_recordset(${unindexed} -> ${nameOf("i")}) AS ${ROW} WHERE ${COUNTS})
        ELSE ${HAS_INDEXED_EFFECT} END)`;

/**
 * A query for the effects that count, with the columns of `sagascope.left_effect`.
 *
 * @param unindexed - as for {@link hasLeftEffectSql}
 */
export const leftEffectsSql = (unindexed: string): string => `
  SELECT * FROM (
    SELECT machine_id, subject, step_machine_id, step, is_kept, ended_at FROM sagascope.left_effect e
    WHERE NOT jsonb_exists(${unindexed}, ${nameOf("e")})
    UNION ALL
    SELECT e.*, (SELECT finished_at FROM sagascope.instance WHERE machine_id = e.machine_id AND subject = e.subject)
    FROM jsonb_each(${unindexed}) AS saga, jsonb_to_recordset(saga.value) AS ${ROW}) e
  WHERE ${COUNTS}`;
