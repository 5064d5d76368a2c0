import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { defineOutboxTable } from "../../packages/core/src/stores/postgres/outbox/table/outbox-table.ts";
import { outboxTableSql } from "../../packages/core/src/stores/postgres/outbox/table/outbox-table-sql.ts";
import type { TestDatabase } from "../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { migrate } from "../../prisma/src/migrate.ts";
import { checkSchema } from "../../prisma/src/schema/check-schema.ts";
import { restoreDatabase } from "./released-database.ts";

const read = (page: string): string =>
  readFileSync(new URL(`../../${page}`, import.meta.url), "utf8");

/** The statements in the SQL blocks of a Markdown text. */
const statementsIn = (text: string): string[] =>
  [...text.matchAll(/```sql\n(.*?)```/gs)]
    .flatMap(([, block = ""]) => block.split(/;$/m))
    .filter((statement) => statement.trim() !== "");

const [STEPS = "", PAST_HARM = ""] = read("UPGRADING.md").split("\n## Check for past harm\n");

let database: TestDatabase;

beforeAll(async () => {
  database = await restoreDatabase("format-7");
});
afterAll(() => database.drop());

it("the upgrade steps' statements run on a database of 0.7, and the migrations keep their indexes", async () => {
  const listIndexes = async (): Promise<number[]> =>
    (await database.pool.query("SELECT indexrelid FROM pg_index")).rows.map(
      ({ indexrelid }) => indexrelid,
    );
  // A database has had `effect_retrying_idx` since 0.5.
  const statements = statementsIn(STEPS + read("CHANGELOG.md")).filter(
    (statement) => !statement.includes("effect_retrying_idx"),
  );
  const existing = new Set(await listIndexes());
  for (const statement of statements) await database.pool.query(statement);
  const built = (await listIndexes()).filter((index) => !existing.has(index));

  await migrate(database.url);

  expect(built.length).toBeGreaterThanOrEqual(6);
  expect(await listIndexes()).toEqual(expect.arrayContaining(built));
  expect(await checkSchema(database.pool)).toEqual([]);
});

it("every query for past harm runs on the migrated database", async () => {
  await migrate(database.url);
  await database.pool.query(
    `CREATE SCHEMA shop; ${outboxTableSql(defineOutboxTable({ table: "shop.outbox" }))}`,
  );
  const queries = statementsIn(PAST_HARM);

  expect(queries.length).toBeGreaterThan(20);
  for (const query of queries)
    await expect(database.pool.query(query), query).resolves.toMatchObject({ command: "SELECT" });
});
