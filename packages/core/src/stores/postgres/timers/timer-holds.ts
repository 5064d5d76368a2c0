import type { HoldState } from "../../../ports/intake-store.ts";
import type { Sql } from "../sql.ts";

/** The prefix of the settings that each store a `HoldState`. */
export const HOLD_KEY_PREFIX = "timer-hold.";

const READ = `
  SELECT (SELECT value::text FROM sagascope.setting WHERE key = $1) AS stored,
         floor(extract(epoch FROM clock_timestamp()) * 1000)::float8 AS "nowMs"`;

/** Compares instead of locking, so that a worker that freezes blocks no other. */
const REPLACE = `
  INSERT INTO sagascope.setting AS s (key, value) VALUES ($1, $2::json)
  ON CONFLICT (key) DO UPDATE SET value = excluded.value, updated_at = excluded.updated_at WHERE s.value::text = $3
  RETURNING 1`;

/** See `IntakeStore.updateHold`. */
export async function updateHold(
  sql: Sql,
  project: string,
  intake: string,
  change: (stored: HoldState | undefined, nowMs: number) => HoldState,
): Promise<HoldState> {
  const key = `${HOLD_KEY_PREFIX}${project} ${intake}`;
  for (;;) {
    const [{ stored = null, nowMs = 0 } = {}] = await sql.query<{
      stored?: string | null;
      nowMs?: number;
    }>("read timer hold", READ, [key]);
    const state = change(stored === null ? undefined : JSON.parse(stored), nowMs);
    const values = [key, JSON.stringify(state), stored];
    if ((await sql.query("write timer hold", REPLACE, values)).length > 0) return state;
  }
}

const excusedAt = (field: string): string =>
  `to_timestamp((s.value #>> '{excused,${field}}')::float8 / 1000)`;

/**
 * A JSON object with a time for each machine that was held recently, or NULL. It is evaluated once per statement. Older holds are
 * left out, so that the row of a removed intake does not widen another's.
 */
const byMachine = (time: string): string => `(
  SELECT jsonb_object_agg(machine, at) FROM (
    SELECT machine, ${time} AS at FROM sagascope.setting s, json_array_elements_text(s.value -> 'machines') machine
    WHERE starts_with(s.key, '${HOLD_KEY_PREFIX}') AND ${excusedAt("untilMs")} > statement_timestamp() - interval '1 hour'
    GROUP BY machine) held)`;

/**
 * The time from which a machine's work counts as waiting: `dueAt`, or the end of an intake's hold on its timers. It is never before
 * `dueAt`, so a condition on that column can stay in front of it, for the index.
 */
export const dueAfterHoldSql = (machine: string, dueAt: string): string => `
  CASE WHEN ${dueAt} > (${byMachine(`min(${excusedAt("fromMs")})`)} ->> ${machine})::timestamptz
    THEN greatest(${dueAt}, (${byMachine(`max(${excusedAt("untilMs")})`)} ->> ${machine})::timestamptz) ELSE ${dueAt} END`;
