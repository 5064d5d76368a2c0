import type { Sql } from "../sql.ts";

const IS_SAMPLE = "starts_with(key, 'size.')";
const TODAY = "'size.' || to_char(statement_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD')";
/** Retention drops a week at a time, so a shorter period would show either the drop or the growth. */
const IS_RECENT = "updated_at > statement_timestamp() - interval '8 days'";

const RECORD = `
  WITH expired AS (DELETE FROM sagascope.setting WHERE ${IS_SAMPLE} AND NOT ${IS_RECENT})
  INSERT INTO sagascope.setting (key, value)
  SELECT ${TODAY}, to_json(pg_database_size(current_database()))
  WHERE NOT EXISTS (SELECT FROM sagascope.setting WHERE key = ${TODAY})
  ON CONFLICT (key) DO NOTHING`;

const READ = `
  SELECT now.bytes, round((now.bytes - earlier.bytes) / earlier.days) AS "bytesPerDay"
  FROM (SELECT pg_database_size(current_database())::float8 AS bytes OFFSET 0) now
  LEFT JOIN (
    SELECT value::text::float8 AS bytes, extract(epoch FROM statement_timestamp() - updated_at)::float8 / 86400 AS days
    FROM sagascope.setting WHERE ${IS_SAMPLE} AND ${IS_RECENT} AND updated_at <= statement_timestamp() - interval '1 day'
    ORDER BY updated_at LIMIT 1) earlier ON true`;

/** The whole database on disk, including any tables of the application. */
export interface DatabaseSize {
  readonly bytes: number;
  /** The average of about the last week; negative if it shrank. Null until a worker's first sample is a day old. */
  readonly bytesPerDay: number | null;
}

/** Store today's sample, unless it exists. */
export async function recordDatabaseSize(sql: Sql): Promise<void> {
  await sql.query("record database size", RECORD);
}

export async function readDatabaseSize(sql: Sql): Promise<DatabaseSize> {
  const [size] = await sql.query<DatabaseSize>("read database size", READ);
  return size ?? { bytes: 0, bytesPerDay: null };
}
