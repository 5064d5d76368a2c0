import pg from "pg";
import { expect, it, onTestFinished } from "vitest";
import { createTestDatabase } from "../../../testing/fixtures/postgres/test-database.ts";
import { fromPg } from "../sql.ts";
import { ConfiguredClient } from "./configured-client.ts";
import { openPool } from "./open-pool.ts";

const VALUES = `
  SELECT 1::int8 AS int8, 2 AS int4, 0.5::float8 AS float, 1.10 AS numeric, true AS bool, 'a' AS text, '\\x01'::bytea AS bytes,
    '{"a":1}'::json AS json, '[1]'::jsonb AS jsonb, '2026-01-01Z'::timestamptz AS at, ARRAY['a'] AS texts, ARRAY[1::int8] AS int8s`;

it("the application's global pg type parsers apply to its own queries, but not to Sagascope's", async () => {
  const database = await createTestDatabase({ migrated: false });
  const pool = openPool(database.url);
  const client = new ConfiguredClient({ connectionString: database.url });
  const { rows, fields } = await database.pool.query(VALUES);
  const defaults = fields.map(
    ({ dataTypeID }) => [dataTypeID, pg.types.getTypeParser(dataTypeID)] as const,
  );
  onTestFinished(async () => {
    for (const [oid, parse] of defaults) pg.types.setTypeParser(oid, parse);
    await Promise.all([pool.end(), client.end()]);
    await database.drop();
  });
  for (const [oid] of defaults) pg.types.setTypeParser(oid, () => "changed");

  await client.connect();
  expect(client.pooledName).toBeUndefined();
  expect((await client.query(VALUES)).rows).toEqual(rows);
  expect((await pool.query(VALUES)).rows).toEqual(rows);
  expect(await fromPg(database.pool).query("read values", VALUES)).toEqual(rows);
  expect((await database.pool.query("SELECT 1 AS own")).rows).toEqual([{ own: "changed" }]);
});
