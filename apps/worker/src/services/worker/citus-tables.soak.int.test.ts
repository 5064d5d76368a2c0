import { defineProject } from "@sagascope/core";
import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { checkDatabaseState } from "../doctor/check-database-state.ts";
import { runOnce, startWorker } from "./embedded-worker.ts";

/** A stand-in for Citus: its catalog's columns, in its schema, without the extension. */
const CATALOG = `
  SET LOCAL allow_system_table_mods = on;
  CREATE TABLE pg_catalog.pg_dist_partition (
    logicalrelid regclass NOT NULL, partmethod "char" NOT NULL, partkey text,
    colocationid integer NOT NULL DEFAULT 0, repmodel "char" NOT NULL DEFAULT 'c', autoconverted boolean DEFAULT false);
  CREATE TABLE public.instance (tenant int)`;

/** `partmethod`, `repmodel` and `colocationid` of each table type, as in Citus's `IsCitusTableTypeInternal`. */
const TYPES = {
  hash: ["h", "s", 1],
  reference: ["n", "t", 2],
  "single-shard": ["n", "s", 3],
  local: ["n", "s", 0],
} as const;

const project = defineProject({ name: "shop", topics: ["events"] });
const quiet = { debug() {}, info() {}, warn() {}, error() {} };
let database: TestDatabase;

beforeAll(async () => {
  database = await createTestDatabase();
  await database.pool.query(CATALOG);
});
beforeEach(() => database.pool.query("DELETE FROM pg_dist_partition"));
afterAll(() => database.drop());

const manage = (table: string, type: keyof typeof TYPES) =>
  database.pool.query(
    "INSERT INTO pg_dist_partition (logicalrelid, partmethod, repmodel, colocationid) VALUES ($1, $2, $3, $4)",
    [table, ...TYPES[type]],
  );
const options = () => ({ databaseUrl: database.url, logger: quiet });
const diagnose = async () =>
  (await checkDatabaseState(database.url)).find(({ what }) => what === "Citus");

describe("a Citus database (simulated)", () => {
  it.each(["hash", "reference", "single-shard"] as const)(
    "is refused by workers and doctor if Sagascope's tables are %s tables, and the error names them",
    async (type) => {
      await manage("sagascope.instance", type);
      await manage("sagascope.history", type);
      const named = expect.stringContaining("distributes sagascope.history, sagascope.instance;");
      const refusal = { code: "DISTRIBUTED_TABLES", message: named };

      await expect(startWorker(project, options())).rejects.toMatchObject(refusal);
      await expect(runOnce(project, { ...options(), migrate: false })).rejects.toMatchObject(
        refusal,
      );
      expect(await diagnose()).toMatchObject({
        state: "problem",
        found: named,
        mend: expect.stringContaining("undistribute_table"),
      });
    },
  );

  it("works if only the application's tables are distributed", async () => {
    await manage("public.instance", "hash");

    const worker = await startWorker(project, options());
    expect(worker.status()).toBe("ok");
    await worker.stop();
    expect(await diagnose()).toBeUndefined();
  });

  it("causes only a warning if Sagascope's tables are Citus local tables on the coordinator", async () => {
    await manage("sagascope.timer", "local");

    await expect(runOnce(project, options())).resolves.toBeDefined();
    expect(await diagnose()).toMatchObject({
      state: "warning",
      found: expect.stringContaining("sagascope.timer"),
    });
  });
});
