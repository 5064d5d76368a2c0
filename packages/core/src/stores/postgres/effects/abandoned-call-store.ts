import {
  ABANDONED_CLAIMED_MAX,
  ABANDONED_RECHECK_MS,
  LATE_REPORT_MS,
} from "../../../ports/abandoned-call.ts";
import { ABANDONED_ENDINGS, type AbandonedEnding } from "../../../ports/abandoned-ending.ts";
import type { EffectStore } from "../../../ports/engine-store.ts";
import type { Settlement } from "../../../ports/step-commit.ts";
import { NOW } from "../now.ts";
import type { Sql } from "../sql.ts";
import type { Statement } from "../statement.ts";
import { CLAIMED_COLUMNS, type EffectRow, inMs, toEffect } from "./effect-row.ts";
import type { EffectOwner } from "./lease-effects.ts";

const rankOf = (ending: string): string =>
  `array_position('{${ABANDONED_ENDINGS}}'::text[], ${ending})`;

const noteSql = (rows: string): string => `
  INSERT INTO sagascope.abandoned_call AS a (effect_id, project, ending, due_at) ${rows}
  ON CONFLICT (effect_id) DO UPDATE SET ending = excluded.ending, since = excluded.since, due_at = excluded.due_at
  WHERE ${rankOf("excluded.ending")} >= ${rankOf("a.ending")}`;

const NOTE = noteSql("VALUES ($1, $2, $3, clock_timestamp())");

/** Extends an `UPDATE` of a call, so that it also stores the call as abandoned unless the expression `ending` is null. */
export const withEndingSql = (update: string, ending: string): string => `
  WITH updated AS (${update} RETURNING id, project, ${ending} AS ending) ${noteSql(`
    SELECT id, project, ending, clock_timestamp() + interval '${LATE_REPORT_MS} ms' FROM updated WHERE ending IS NOT NULL`)}`;

/** A cancelled call keeps its `leased_by`. If that is this worker, which no longer holds the call, it was never sent. */
const CLAIM = `
  WITH chosen AS MATERIALIZED (
    SELECT a.effect_id, e.id IS NULL AS is_gone, a.ending = 'running' AND e.leased_by = $2 AS is_unsent
    FROM sagascope.abandoned_call a
    LEFT JOIN LATERAL (SELECT id, leased_by FROM sagascope.effect WHERE id = a.effect_id OFFSET 0) e ON true
    WHERE a.project = $1 AND CASE WHEN a.ending = 'running' AND e.leased_by = $2 THEN a.effect_id <> ALL ($3::bigint[])
                                  ELSE a.due_at <= ${NOW} END
    ORDER BY a.due_at LIMIT ${ABANDONED_CLAIMED_MAX} FOR UPDATE OF a SKIP LOCKED
  ), gone AS (
    DELETE FROM sagascope.abandoned_call WHERE effect_id IN (SELECT effect_id FROM chosen WHERE is_gone)
  ), claimed AS (
    UPDATE sagascope.abandoned_call a
    SET ending = CASE WHEN c.is_unsent THEN 'stopped' ELSE a.ending END,
        due_at = clock_timestamp() + interval '${ABANDONED_RECHECK_MS} ms'
    FROM chosen c WHERE a.effect_id = c.effect_id AND NOT c.is_gone
    RETURNING a.effect_id, a.ending, a.since
  )
  SELECT ${CLAIMED_COLUMNS}, e.late, a.ending, ${inMs("clock_timestamp() - a.since")} AS age_ms
  FROM claimed a CROSS JOIN LATERAL (SELECT * FROM sagascope.effect WHERE id = a.effect_id OFFSET 0) e`;

const END = "DELETE FROM sagascope.abandoned_call WHERE effect_id = $1 AND ending = $2";

const END_REPORTED = `
  DELETE FROM sagascope.abandoned_call WHERE effect_id = $1 AND ${rankOf("ending")} <= ${rankOf("$2::text")}`;

/** The statements that store calls as abandoned, in the commit that passes their errors to their machines. */
export function abandonCalls(
  project: string,
  calls: readonly Extract<Settlement, { readonly kind: "effect-abandoned" }>[],
): readonly Statement[] {
  return calls.map(({ effectId }) => ({
    operation: "note abandoned call",
    text: NOTE,
    values: [effectId, project, "timed-out" satisfies AbandonedEnding],
  }));
}

/** The statements that mark abandoned calls as decided, in the commit of their report. */
export function endReportedCalls(
  calls: readonly Extract<Settlement, { readonly kind: "effect-reported" }>[],
): readonly Statement[] {
  return calls.map(({ effectId, ending }) => ({
    operation: "end reported call",
    text: END_REPORTED,
    values: [effectId, ending],
  }));
}

interface Row extends EffectRow {
  readonly late: { readonly error?: string } | null;
  readonly ending: AbandonedEnding;
  readonly age_ms: number;
}

/** The part of `EffectStore` for abandoned calls. */
export function postgresAbandonedCalls(
  sql: Sql,
  { project, workerId }: EffectOwner,
): Pick<EffectStore, "noteAbandoned" | "claimAbandoned" | "endAbandoned"> {
  return {
    async noteAbandoned(effectId, ending) {
      await sql.query("note abandoned call", NOTE, [effectId, project, ending]);
    },
    async claimAbandoned(heldIds) {
      const values = [project, workerId, heldIds];
      return (await sql.query<Row>("claim abandoned calls", CLAIM, values)).map((row) => ({
        effect: toEffect(row),
        ending: row.ending,
        ageMs: row.age_ms,
        lateError: row.late?.error,
      }));
    },
    async endAbandoned(effectId, ending) {
      await sql.query("end abandoned call", END, [effectId, ending]);
    },
  };
}
