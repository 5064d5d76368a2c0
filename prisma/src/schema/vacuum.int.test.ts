import { readFileSync } from "node:fs";
import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, expect, it } from "vitest";

const PAGE = new URL("../../../docs/how-to/deploy.md", import.meta.url);

let database: TestDatabase;
beforeAll(async () => {
  database = await createTestDatabase();
});
afterAll(() => database.drop());

/** The documented `<threshold> <scale factor>` of each table, from the sizing guide. */
function documentedSettings(): Readonly<Record<string, string>> {
  const rows = [...readFileSync(PAGE, "utf8").matchAll(/^\| (`.+`) \| ([\d,]+) \| ([\d.]+) \|$/gm)];
  return Object.fromEntries(
    rows.flatMap(([, tables = "", threshold = "", share]) =>
      [...tables.matchAll(/`(\w+)`/g)].map(([, table]) => [
        table,
        `${threshold.replaceAll(",", "")} ${share}`,
      ]),
    ),
  );
}

it("high-churn tables have the vacuum settings in the sizing guide, and no other table has custom ones [OPS-07]", async () => {
  const { rows } = await database.pool.query<{ name: string; options: readonly string[] }>(
    `SELECT relname AS name, reloptions AS options FROM pg_class
     WHERE relnamespace = 'sagascope'::regnamespace AND relkind = 'r' AND NOT relispartition
       AND reloptions::text LIKE '%autovacuum%'`,
  );
  const found = rows.map(({ name, options }) => {
    const setting = (option: string) =>
      options.find((each) => each.startsWith(`autovacuum_vacuum_${option}=`))?.split("=")[1];
    return [name, `${setting("threshold")} ${setting("scale_factor")}`];
  });
  expect(Object.fromEntries(found)).toEqual(documentedSettings());
});
