import { readFileSync } from "node:fs";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { MIGRATIONS_DIR, readMigrations } from "./migrate.ts";
import { checkSchema } from "./schema/check-schema.ts";

const UPGRADE_STEPS = ["CHANGELOG.md", "UPGRADING.md"]
  .map((page) => readFileSync(new URL(`../../${page}`, import.meta.url), "utf8"))
  .join("\n");

const MIGRATIONS = [
  {
    migration: "retrying_calls",
    index: "effect_retrying_idx",
    undo: "ALTER INDEX sagascope.effect_retrying_idx RENAME TO effect_retry_idx",
  },
  {
    migration: "call_turns",
    index: "effect_turn_idx",
    undo: "DROP INDEX sagascope.effect_turn_idx",
  },
  {
    migration: "action_order",
    index: "effect_action_idx",
    undo: "DROP INDEX sagascope.effect_action_idx",
  },
  {
    migration: "gate_index",
    index: "effect_gate_idx",
    undo: "DROP INDEX sagascope.effect_gate_idx",
  },
  {
    migration: "priority_indexes",
    index: "effect_priority_idx",
    undo: "DROP INDEX sagascope.effect_priority_idx",
  },
  {
    migration: "parked_index",
    index: "effect_parked_idx",
    undo: "DROP INDEX sagascope.effect_parked_idx",
  },
];

it.each(
  MIGRATIONS.flatMap(
    (one) =>
      [
        [one.migration, "keeps the index that the documented statement has built", true, one],
        [one.migration, "replaces that index if its build was interrupted", false, one],
      ] as const,
  ),
)("the migration %s %s", async (migration, _title, isValid, { index, undo }) => {
  const id = `'sagascope.${index}'::regclass`;
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const run = async (text = "") => (await database.pool.query(text)).rows;
  const readIndex = () =>
    run(`SELECT indexrelid, indisvalid FROM pg_index WHERE indexrelid = ${id}`);
  const migrations = await readMigrations(MIGRATIONS_DIR);
  await run(undo);
  await run(new RegExp(`^CREATE INDEX CONCURRENTLY ${index}[^;]+`, "m").exec(UPGRADE_STEPS)?.[0]);
  await run(`UPDATE pg_index SET indisvalid = ${isValid} WHERE indexrelid = ${id}`);
  const [before] = await readIndex();

  await run(migrations.find(({ name }) => name.endsWith(`_${migration}`))?.sql);

  const [after] = await readIndex();
  expect([after.indisvalid, after.indexrelid === before.indexrelid]).toEqual([true, isValid]);
  expect(await checkSchema(database.pool)).toEqual([]);
});
