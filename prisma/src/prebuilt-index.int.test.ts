import { readFile } from "node:fs/promises";
import { createTestDatabase } from "@sagascope/core/testing";
import { expect, it, onTestFinished } from "vitest";
import { MIGRATIONS_DIR, readMigrations } from "./migrate.ts";
import { checkSchema } from "./schema/check-schema.ts";

const INDEX = "'sagascope.effect_retrying_idx'::regclass";

it.each([
  ["keeps the index that the changelog's statement has built", true],
  ["replaces that index if its build was interrupted", false],
])("the migration for retrying calls %s", async (_title, isValid) => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const run = async (text = "") => (await database.pool.query(text)).rows;
  const readIndex = () =>
    run(`SELECT indexrelid, indisvalid FROM pg_index WHERE indexrelid = ${INDEX}`);
  const changelog = await readFile(new URL("../../CHANGELOG.md", import.meta.url), "utf8");
  const migrations = await readMigrations(MIGRATIONS_DIR);
  await run("ALTER INDEX sagascope.effect_retrying_idx RENAME TO effect_retry_idx");
  await run(/^CREATE INDEX CONCURRENTLY effect_retrying_idx[^;]+/m.exec(changelog)?.[0]);
  await run(`UPDATE pg_index SET indisvalid = ${isValid} WHERE indexrelid = ${INDEX}`);
  const [before] = await readIndex();

  await run(migrations.find(({ name }) => name.endsWith("_retrying_calls"))?.sql);

  const [after] = await readIndex();
  expect([after.indisvalid, after.indexrelid === before.indexrelid]).toEqual([true, isValid]);
  expect(await checkSchema(database.pool)).toEqual([]);
});
