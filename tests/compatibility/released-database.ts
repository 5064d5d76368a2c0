import { readFileSync } from "node:fs";
import pg from "pg";
import { expect } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { migrate } from "../../prisma/src/migrate.ts";
import { checkSchema } from "../../prisma/src/schema/check-schema.ts";

/** The seal key with which the releases wrote their databases. */
export const SETTINGS = { SAGASCOPE_SEAL_KEYS: `k1:${Buffer.alloc(32).toString("base64")}` };
/** The options with which a command applies its action. */
export const FOR_REAL: string[] = ["--no-dry-run", "--yes", "--reason", "after the upgrade"];

/** Load the dump in a format's folder into a new database. */
export async function restoreDatabase(format: string): Promise<TestDatabase> {
  const database = await createTestDatabase({ migrated: false });
  const client = new pg.Client(database.url); // a separate connection, because the dump changes its session's settings
  await client.connect();
  await client.query(readFileSync(new URL(`${format}/database.sql`, import.meta.url), "utf8"));
  await client.end();
  return database;
}

/**
 * Migrate to the current schema, and assert that every stored value is unchanged.
 *
 * @param ofDeleted - the transitions that the dump keeps of a deleted instance whose subject was used again
 */
export async function expectLosslessMigration(
  { pool, url }: TestDatabase,
  ofDeleted: readonly object[] = [],
): Promise<void> {
  // A migration may add a setting.
  const reads = await pool.query(`
    SELECT format('SELECT ROW(%s)::text FROM sagascope.%I %s ORDER BY 1', string_agg(quote_ident(column_name), ','), table_name,
                  CASE table_name WHEN 'setting' THEN format('WHERE key = ANY (%L)', ARRAY(SELECT key FROM sagascope.setting)) END) AS text
    FROM information_schema.columns WHERE table_schema = 'sagascope' AND table_name NOT IN ('_prisma_migrations', 'oldest_release') GROUP BY table_name`);
  const readAll = () =>
    Promise.all(reads.rows.map(async ({ text }) => (await pool.query(text)).rows));
  const before = await readAll();
  expect(before.flat().length).toBeGreaterThan(100);
  await migrate(url); // also fails if a released migration was edited
  expect(await checkSchema(pool)).toEqual([]);
  expect(await readAll()).toEqual(before);
  const disowned = await pool.query(`
    SELECT subject, h.revision FROM sagascope.history h JOIN sagascope.instance i USING (machine_id, subject) WHERE h.at < i.started_at ORDER BY 1, 2`);
  expect(disowned.rows, "transitions that would look like an earlier life's").toEqual(ofDeleted);
}

/** Run a command that must succeed, and parse its result. */
export async function runCommand({ url }: TestDatabase, argv: readonly string[]): Promise<unknown> {
  const run = await runHere({ ...SETTINGS, DATABASE_URL: url }, [...argv, "--json"]);
  expect(run.code, run.stderr).toBe(0);
  return JSON.parse(run.stdout);
}
