import type { Sql } from "./sql.ts";

const READ = "SELECT value FROM sagascope.setting WHERE key = $1";

const WRITE = `
  INSERT INTO sagascope.setting (key, value) VALUES ($1, $2::json)
  ON CONFLICT (key) DO UPDATE SET value = excluded.value, updated_at = excluded.updated_at`;

/** Whether a stored setting is `true`. A missing setting counts as false. */
export async function isSettingEnabled(sql: Sql, key: string): Promise<boolean> {
  const [row] = await sql.query<{ value: unknown }>("read setting", READ, [key]);
  return row?.value === true;
}

/** Store a setting as JSON, replacing any earlier value. */
export async function writeSetting(sql: Sql, key: string, value: unknown): Promise<void> {
  await sql.query("write setting", WRITE, [key, JSON.stringify(value)]);
}
