import { expect, it, onTestFinished } from "vitest";
import { createTestDatabase } from "../../testing/fixtures/postgres/test-database.ts";
import { fromPgPool } from "./sql.ts";

it("one connection can run a prepared statement both by itself and in a batch", async () => {
  const database = await createTestDatabase();
  onTestFinished(database.drop);
  const sql = fromPgPool(database.openPool(1), { prepared: true });
  const statement = { operation: "read a number", text: "SELECT $1::int AS n", values: [1] };
  await sql.batch("read numbers", [statement]);
  expect(await sql.query(statement.operation, statement.text, [2])).toEqual([{ n: 2 }]);
});
