import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { createTestDatabase, type TestDatabase } from "@sagascope/core/internal/testing";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { MIGRATIONS_DIR, MigrationError, migrate, readMigrations } from "./migrate.ts";
import { checkSchema } from "./schema/check-schema.ts";

describe("migrate", () => {
  let database: TestDatabase;
  let dir: string;

  beforeEach(async () => {
    database = await createTestDatabase({ migrated: false });
    dir = await mkdtemp(path.join(os.tmpdir(), "sagascope-migrations-"));
    await writeMigration("1_boxes", "CREATE TABLE sagascope.box (id int PRIMARY KEY)");
  });
  afterEach(async () => {
    await database.drop();
    await rm(dir, { recursive: true });
  });

  it("applies pending migrations in order, and each only once", async () => {
    expect(await migrate(database.url, dir)).toEqual(["1_boxes"]);
    await writeMigration("2_lids", "ALTER TABLE sagascope.box ADD COLUMN lid text");

    expect(await migrate(database.url, dir)).toEqual(["2_lids"]);
    expect(await migrate(database.url, dir)).toEqual([]);
    await database.pool.query("INSERT INTO sagascope.box (id, lid) VALUES (1, 'round')");
  });

  it("lets one of several concurrent callers apply a migration while the others wait", async () => {
    const applied = await Promise.all(Array.from({ length: 5 }, () => migrate(database.url, dir)));

    expect(applied.flat()).toEqual(["1_boxes"]);
  });

  describe("while a reader holds the second of its two tables", () => {
    const WAITING = `SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'relation'`;
    const RECORD_TIMEOUT = "CREATE TABLE used AS SELECT current_setting('lock_timeout') AS timeout";
    const readTimeout = async () =>
      (await database.pool.query("TABLE sagascope.used")).rows[0].timeout;

    async function start(url = database.url) {
      await writeMigration("2_lids", "CREATE TABLE lid (id int)");
      await migrate(url, dir);
      await writeMigration(
        "3_sizes",
        `ALTER TABLE box ADD size int; ALTER TABLE lid ADD size int; ${RECORD_TIMEOUT}`,
      );
      const reader = database.openPool(1);
      reader.options.idleTimeoutMillis = 0;
      await reader.query("BEGIN; SELECT FROM sagascope.lid");
      const nowMs = performance.now();
      const clock = vi.spyOn(performance, "now").mockReturnValue(nowMs);
      onTestFinished(() => clock.mockRestore());
      const onWait = vi.fn();
      const migrated = migrate(url, dir, { onWait });
      await vi.waitUntil(async () => (await database.pool.query(WAITING)).rowCount, 20_000);
      return { reader, clock, onWait, migrated };
    }

    it("yields, so that the reader is not aborted as a deadlock", async () => {
      const { reader, migrated } = await start();
      // PostgreSQL checks each wait once, after a second. From then on, only the reader could be the victim.
      await delay(1_200);
      await reader.query("SELECT FROM sagascope.box; COMMIT");
      expect(await migrated).toEqual(["3_sizes"]);
    });

    it("waits for the whole lock timeout after five seconds", async () => {
      const { reader, clock, onWait, migrated } = await start();
      clock.mockReturnValue(performance.now() + 5_001);
      await vi.waitUntil(() => onWait.mock.calls.length, 20_000);
      await reader.query("COMMIT");
      await migrated;
      expect(await readTimeout()).toBe("5s");
    });

    it("keeps a shorter lock timeout from the URL", async () => {
      const url = new URL(database.url);
      url.searchParams.set("lock_timeout", "150");
      const { reader, migrated } = await start(url.href);
      await reader.query("COMMIT");
      await migrated;
      expect(await readTimeout()).toBe("150ms");
    });
  });

  it("rolls back a failing migration completely, and names it in the error", async () => {
    await writeMigration("2_broken", "CREATE TABLE sagascope.half (id int); SELECT nonsense");

    await expect(migrate(database.url, dir)).rejects.toThrow(
      /^migration '2_broken' could not be applied: column "nonsense" does not exist$/,
    );
    const { rows } = await database.pool.query("SELECT to_regclass('sagascope.half') AS half");
    expect(rows).toEqual([{ half: null }]);
    await writeMigration("2_broken", "CREATE TABLE sagascope.half (id int)");
    expect(await migrate(database.url, dir)).toEqual(["2_broken"]);
  });

  it("refuses a database if an applied migration has since been changed", async () => {
    await migrate(database.url, dir);
    await writeMigration("1_boxes", "CREATE TABLE sagascope.crate (id int)");

    await expect(migrate(database.url, dir)).rejects.toThrow(MigrationError);
    await expect(migrate(database.url, dir)).rejects.toMatchObject({ migration: "1_boxes" });
  });

  it("brings an empty database to this version's schema", async () => {
    const names = (await readMigrations(MIGRATIONS_DIR)).map((file) => file.name);

    expect(await migrate(database.url)).toEqual(names);
  });

  it("upgrades a database of an earlier version, adding the missing objects and keeping its data [TRB-19] [OBX-23]", async () => {
    await rm(path.join(dir, "1_boxes"), { recursive: true });
    const [first, ...later] = await readMigrations(MIGRATIONS_DIR);
    if (first === undefined) throw new Error("there are no migrations");
    await writeMigration(first.name, first.sql);
    await migrate(database.url, dir);
    await database.pool.query("INSERT INTO sagascope.topic (name, project) VALUES ('t', 'kept')");
    const lacking = (await checkSchema(database.pool)).map(({ kind, what }) => `${kind} ${what}`);
    const added = ["timer.taken_by", "timer.attempts", "worker.session_lost_at"];
    expect(lacking).toEqual(expect.arrayContaining(added.map((name) => `missing column ${name}`)));

    expect(await migrate(database.url)).toEqual(later.map(({ name }) => name));

    expect(await checkSchema(database.pool)).toEqual([]);
    const { rows } = await database.pool.query("SELECT name, project FROM sagascope.topic");
    expect(rows).toEqual([{ name: "t", project: "kept" }]);
  });

  async function writeMigration(name: string, sql: string): Promise<void> {
    await mkdir(path.join(dir, name), { recursive: true });
    await writeFile(path.join(dir, name, "migration.sql"), sql);
  }
});
