import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { asPiece, concatTexts } from "../../kernel/pieced-text.ts";
import {
  createTestDatabase,
  type TestDatabase,
} from "../../testing/fixtures/postgres/test-database.ts";
import { overRows, type Row } from "./over-rows.ts";
import { fromPgPool } from "./sql.ts";
import { toArrayLiteral } from "./statement.ts";

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase({ migrated: false });
});
afterAll(() => database.drop());

const echo = overRows(
  "echo",
  { name: "text", n: "int", list: "text[]", body: "json", brief: "json text" },
  (rows) =>
    `SELECT to_json(ARRAY[to_json(name), to_json(n), to_json(list), to_json(body::text), to_json(brief)]) AS row FROM ${rows} r`,
);

const unit = fc.constantFrom(...'"\\,{}[] \n\t\u001e\u0001nuä😀', "NULL", "null");
const text = fc.string({ unit, maxLength: 6 });
const json = fc.oneof(
  fc.json(),
  text.map((one) => ` { "a" :\n${JSON.stringify(`${one}\0`)}, "b": 1.00 } `),
);
const row = fc.tuple(
  fc.option(text),
  fc.option(fc.integer()),
  fc.array(text, { maxLength: 3 }),
  json,
  fc.option(json, { freq: 2 }),
);

describe("overRows", () => {
  it("passes rows to Postgres unchanged and in order, both in a batch and as a single query", async () => {
    const sql = fromPgPool(database.pool);
    await fc.assert(
      fc.asyncProperty(fc.array(row, { minLength: 1, maxLength: 4 }), async (rows) => {
        const statement = echo(
          rows.map(([name, n, list, ...rest]) => [name, n, toArrayLiteral(list), ...rest]),
        );
        const [batched = []] = await sql.batch("echo", [statement]);
        const queried = await sql.query<{ row: unknown }>("echo", statement.text, statement.values);

        expect(batched.map(([one]) => JSON.parse(one ?? ""))).toEqual(rows);
        expect(queried.map((one) => one.row)).toEqual(rows);
      }),
      { numRuns: 300 },
    );
  });

  it.each([false, true])("passes JSON in pieces unchanged (prepared: %s)", async (prepared) => {
    const parts = [
      "[",
      JSON.stringify("ä😀".repeat(500)),
      ",",
      JSON.stringify("a".repeat(70_000)),
      "]",
    ];
    const rowsWith = <Text>(long: Text) => [
      ["one", 1, "{}", long, null],
      ["twö", 2, "{}", "{}", long],
      [null, null, "{}", long, "1"],
    ];
    const send = (rows: readonly Row[]) =>
      fromPgPool(database.pool, { prepared }).batch("echo", [echo(rows), echo(rows.slice(0, 1))]);
    const pieced = concatTexts(parts.map(asPiece));
    expect(pieced).toHaveProperty("pieces");
    expect(await send(rowsWith(pieced))).toEqual(await send(rowsWith(parts.join(""))));
  });
});
