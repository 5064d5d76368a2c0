import type { Sql } from "./sql.ts";

const READ = `
  SELECT (SELECT value::text FROM sagascope.setting WHERE key = $1) AS stored,
         floor(extract(epoch FROM clock_timestamp()) * 1000)::float8 AS "nowMs"`;

/** Compares instead of locking, so that a worker that freezes blocks no other. */
const REPLACE = `
  INSERT INTO sagascope.setting AS s (key, value) VALUES ($1, $2::json)
  ON CONFLICT (key) DO UPDATE SET value = excluded.value, updated_at = excluded.updated_at WHERE s.value::text = $3
  RETURNING 1`;

/** Replace a setting atomically. `change` gets the database's time, and may be called again. @returns the new value */
export async function updateSetting<Value>(
  sql: Sql,
  key: string,
  change: (stored: Value | undefined, nowMs: number) => Value,
): Promise<Value> {
  for (;;) {
    const [{ stored = null, nowMs = 0 } = {}] = await sql.query<{
      stored?: string | null;
      nowMs?: number;
    }>("read setting to update", READ, [key]);
    const value = change(stored === null ? undefined : JSON.parse(stored), nowMs);
    const text = JSON.stringify(value);
    if (text === stored) return value;
    if ((await sql.query("update setting", REPLACE, [key, text, stored])).length > 0) return value;
  }
}
