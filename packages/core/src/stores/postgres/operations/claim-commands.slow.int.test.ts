import { expect, it } from "vitest";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { fromPgPool } from "../sql.ts";
import { claimCommands } from "./claim-commands.ts";

const ADD = `
  INSERT INTO sagascope.operator_command (id, project, kind, target, parameters, dry_run, actor)
  SELECT id, 'shop', 'replay', '{}', '{}', true, 'test' FROM unnest($1::text[]) AS id`;

it("claimCommands respects its limit even when stale planner statistics say that the table has one row", async (context) => {
  const database = await createTestDatabase();
  context.onTestFinished(() => database.drop());
  const { pool } = database;
  await pool.query(ADD, [["a"]]);
  await pool.query("ANALYZE sagascope.operator_command");
  await pool.query(ADD, [["b", "c"]]);

  const owner = { project: "shop", workerId: "w", leaseMs: 60_000 };
  expect(await claimCommands(fromPgPool(pool), owner, [], 1)).toHaveLength(1);
});
