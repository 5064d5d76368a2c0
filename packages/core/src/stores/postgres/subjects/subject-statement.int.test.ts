import { expect, it, onTestFinished } from "vitest";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { READ_SUBJECT } from "./subject-statement.ts";

const JIT_ABOVE_COST = 100_000; // PostgreSQL's default

it("is estimated too cheap for JIT compilation, however many instances it reads", async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const subjects = Array.from({ length: 200 }, (_, at) => `part-${at}`);
  const machines = subjects.map(() => "part");
  const values = ["order-1", machines, subjects, subjects, subjects, [], "cart-1"];
  const { rows } = await database.pool.query(`EXPLAIN (FORMAT JSON) ${READ_SUBJECT}`, values);
  expect(rows[0]["QUERY PLAN"][0].Plan["Total Cost"]).toBeLessThan(JIT_ABOVE_COST);
});
