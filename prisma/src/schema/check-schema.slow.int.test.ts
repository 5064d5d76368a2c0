import path from "node:path";
import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { checkSchema } from "./check-schema.ts";
import { readSchema } from "./read-schema.ts";

const DESCRIPTION = path.join(import.meta.dirname, "../../schema-description.json");

let database: TestDatabase;

beforeEach(async () => {
  database = await createTestDatabase();
});
afterEach(() => database.drop());

describe("checkSchema", () => {
  it("finds that schema-description.json matches the migrations (regenerate it with vitest -u)", async () => {
    const found = await readSchema(database.pool);
    await expect(`${JSON.stringify(found, null, 2)}\n`).toMatchFileSnapshot(DESCRIPTION);
    expect(await checkSchema(database.pool)).toEqual([]);
  });

  it("gives the same result for any search path", async () => {
    const client = await database.pool.connect();
    try {
      await client.query("SET search_path TO sagascope, public");
      expect(await checkSchema(client)).toEqual([]);
    } finally {
      client.release();
    }
  });

  it("ignores partitions, storage settings and tables in other schemas [OBX-37]", async () => {
    await database.pool.query(`
      SELECT sagascope.ensure_partitions(60);
      ALTER TABLE sagascope.delivery SET (autovacuum_vacuum_scale_factor = 0.5);
      CREATE TABLE public.theirs (id integer)`);
    expect(await checkSchema(database.pool)).toEqual([]);
  });

  it("lets the next release drop a retired object", async () => {
    await database.pool.query(
      "ALTER TABLE sagascope.alert_watch DROP incident_owner, DROP place_owner",
    );
    expect(await checkSchema(database.pool)).toEqual([]);
  });

  it.each<[string, string, string, string]>([
    ["a table", "DROP TABLE sagascope.timer CASCADE", "missing", "table timer"],
    [
      "a column",
      "ALTER TABLE sagascope.topic DROP COLUMN created_at",
      "missing",
      "column topic.created_at",
    ],
    ["an index", "DROP INDEX sagascope.timer_due_idx", "missing", "index timer.timer_due_idx"],
    [
      "an index of a partitioned table",
      "DROP INDEX sagascope.event_id_idx",
      "missing",
      "index event.event_id_idx",
    ],
    [
      "an index's condition",
      "DROP INDEX sagascope.effect_open_idx; CREATE INDEX effect_open_idx ON sagascope.effect (project, due_at)",
      "different",
      "index effect.effect_open_idx",
    ],
    [
      "a CHECK",
      "ALTER TABLE sagascope.instance DROP CONSTRAINT instance_status_check",
      "missing",
      "constraint instance.instance_status_check",
    ],
    [
      "a CHECK's condition",
      `ALTER TABLE sagascope.event DROP CONSTRAINT event_direction_check;
       ALTER TABLE sagascope.event ADD CONSTRAINT event_direction_check CHECK (direction <> '')`,
      "different",
      "constraint event.event_direction_check",
    ],
    [
      "a type",
      "ALTER TABLE sagascope.worker ALTER pid TYPE bigint",
      "different",
      "column worker.pid",
    ],
    [
      "a NOT NULL",
      "ALTER TABLE sagascope.worker ALTER host DROP NOT NULL",
      "different",
      "column worker.host",
    ],
    [
      "a default",
      "ALTER TABLE sagascope.delivery ALTER due_at SET DEFAULT now()",
      "different",
      "column delivery.due_at",
    ],
    [
      "a function's body",
      `CREATE OR REPLACE FUNCTION sagascope.shard_of(subject text) RETURNS smallint LANGUAGE sql IMMUTABLE
       AS $$ SELECT 0::smallint $$`,
      "different",
      "function shard_of(subject text)",
    ],
    [
      "a trigger that sleeps",
      "ALTER TABLE sagascope.audit DISABLE TRIGGER audit_append_only",
      "different",
      "trigger audit.audit_append_only",
    ],
    [
      "the partition that takes the rest",
      "DROP TABLE sagascope.history_default",
      "missing",
      "table history_default",
    ],
    ["a table nobody knows", "CREATE TABLE sagascope.notes (id integer)", "extra", "table notes"],
    [
      "an unknown column",
      "ALTER TABLE sagascope.topic ADD notes text",
      "extra",
      "column topic.notes",
    ],
  ])(
    "reports a missing, changed or extra object: %s [OBX-32] [OBX-37]",
    async (_case, change, kind, what) => {
      await database.pool.query(change);
      const differences = await checkSchema(database.pool);
      expect(differences).toContainEqual(expect.objectContaining({ kind, what }));
      const others = differences.filter((difference) => difference.what !== what);
      expect(others.filter((difference) => !isOnDefaultPartition(difference.what, what))).toEqual(
        [],
      );
    },
  );

  it("reports every table as missing in an unmigrated database [OBX-23]", async () => {
    const empty = await createTestDatabase({ migrated: false });
    try {
      const differences = await checkSchema(empty.pool);
      expect(differences).toContainEqual({
        kind: "missing",
        what: "table event",
        expected: expect.any(String),
      });
      expect(differences.filter(({ what }) => what.startsWith("column"))).toEqual([]);
    } finally {
      await empty.drop();
    }
  });
});

/**
 * Whether `also` is an object of the default partition of the table in `what`. A change to a partitioned table is
 * reported for that partition too.
 */
function isOnDefaultPartition(also: string, what: string): boolean {
  const ofTable = what.replace(/^(\w+) (\w+)\..*$/, "$1 $2_default.");
  return also.startsWith(ofTable);
}
