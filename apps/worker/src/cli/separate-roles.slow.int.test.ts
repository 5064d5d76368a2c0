import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { createClient, defineProject, defineSaga, silentLogger } from "@sagascope/core";
import { endAbandonedSessions } from "@sagascope/core/internal";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { fromPgPool, openPool } from "@sagascope/core/postgres";
import { MIGRATIONS_DIR, migrate } from "@sagascope/database/migrate";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { compactPartition } from "../../../../packages/core/src/stores/postgres/retention/compact-partition.ts";
import { runOnce } from "../index.ts";
import { checkDatabaseState } from "../services/doctor/check-database-state.ts";
import { runHere } from "./testing/run-here.ts";

const ROLES = ["owner", "worker", "operator", "administrator"] as const;
type Role = (typeof ROLES)[number];

const GUIDE = new URL("../../../../docs/how-to/deploy.md", import.meta.url);
const [CREATE_OWNER = "", CREATE_MEMBER = ""] =
  readFileSync(GUIDE, "utf8").match(/(?<=```sql\n)[^`]+/g) ?? [];

/** The first migration of 0.5.0, which alters every partition. */
const LZ4 = "20261230000000";
const NEXT = "29990101000000_next";
const NOT_OWNED = `
  SELECT relname AS name FROM pg_class WHERE relnamespace = 'sagascope'::regnamespace AND relowner <> $1::text::regrole
  UNION ALL SELECT proname FROM pg_proc WHERE pronamespace = 'sagascope'::regnamespace AND proowner <> $1::text::regrole`;

const order = defineSaga("order")
  .step("pack", { invoke: async () => 1 })
  .machine();
const project = defineProject({ name: "shop", machines: [order] });

/** Add a migration that alters every partition and adds one. */
function withNextMigration(folder: string): string {
  mkdirSync(path.join(folder, NEXT));
  writeFileSync(
    path.join(folder, NEXT, "migration.sql"),
    "ALTER TABLE sagascope.history ADD note text; CREATE TABLE sagascope.event_pnext PARTITION OF sagascope.event FOR VALUES FROM ('2999-01-01') TO ('2999-01-08')",
  );
  return folder;
}

/**
 * A database that grants nothing to PUBLIC. An administrator who is no superuser has run the guide's statements in it,
 * for an owner of the schema and two members.
 */
async function provision() {
  const database = await createTestDatabase({ migrated: false });
  const name = new URL(database.url).pathname.slice(1);
  const roleOf = (role: Role) => `${name}_${role}`;
  const [owner, administrator] = [roleOf("owner"), roleOf("administrator")];
  await database.pool.query(`
    CREATE ROLE ${administrator} LOGIN PASSWORD 'test' CREATEROLE CREATEDB;
    ALTER DATABASE ${name} OWNER TO ${administrator};
    REVOKE ALL ON DATABASE ${name} FROM PUBLIC; DROP SCHEMA public`);
  const folders = mkdtempSync(path.join(tmpdir(), "sagascope-roles-"));
  onTestFinished(async () => {
    const all = ROLES.map(roleOf).join(", ");
    await database.pool.query(
      `ALTER DATABASE ${name} OWNER TO CURRENT_USER; DROP OWNED BY ${all} CASCADE; DROP ROLE ${all}`,
    );
    await database.drop();
    rmSync(folders, { recursive: true });
  });
  const urlOf = (role: Role) =>
    Object.assign(new URL(database.url), { username: roleOf(role), password: "test" }).href;
  const runAs = async (role: Role, text: string): Promise<void> => {
    const pool = openPool(urlOf(role));
    await pool.query(text).finally(() => pool.end());
  };
  const createMember = (role: Role) => CREATE_MEMBER.replace("shop_worker", roleOf(role));
  await runAs(
    "administrator",
    `${CREATE_OWNER}${createMember("worker")}${createMember("operator")}`
      .replaceAll(/(?<!SCHEMA )\bsagascope\b/g, owner)
      .replaceAll(/\bshop\b/g, name)
      .replaceAll("…", "test"),
  );
  return {
    name,
    roleOf,
    urlOf,
    admin: async (text: string) => (await database.pool.query(text)).rows,
    notOwned: async () => (await database.pool.query(NOT_OWNED, [owner])).rows,
    runAs,
    /** Run the statements in a message, each as the role that it names. */
    async follow(advice = "") {
      const steps = [...advice.matchAll(/as (?:the administrator|role '(\w+)').*?, run: (.+)/g)];
      expect(steps, advice).not.toEqual([]);
      for (const [, named, statements = ""] of steps)
        await runAs(ROLES.find((role) => roleOf(role) === named) ?? "administrator", statements);
    },
    cli: (role: Role, line: string) => runHere({ DATABASE_URL: urlOf(role) }, line.split(" ")),
    /** A folder with the migrations whose names sort before `end`. */
    migrationsBefore(end: string) {
      const folder = path.join(folders, end);
      const filter = (file: string) => path.relative(MIGRATIONS_DIR, file) < end;
      cpSync(MIGRATIONS_DIR, folder, { recursive: true, filter });
      return folder;
    },
  };
}

it("installation, work, retention, erasure and an upgrade need only the documented privileges, whichever member runs them", async () => {
  const { urlOf, admin, notOwned, runAs, cli, migrationsBefore } = await provision();
  const work = (role: Role) =>
    runOnce(project, { databaseUrl: urlOf(role), logger: silentLogger, env: {} });
  const succeed = async (role: Role, line: string) => {
    const { code, stdout, stderr } = await cli(role, `${line} --json`);
    expect(code, stderr).toBe(0);
    return JSON.parse(stdout);
  };

  await work("worker"); // installs the schema, and adds partitions
  const client = createClient({ databaseUrl: urlOf("operator") });
  onTestFinished(() => client.close());
  for (const subject of ["old", "erased"]) await client.start(order, subject);
  await work("worker");
  expect(await client.result(order, "old")).toEqual({ pack: 1 });
  await client.start(order, "pending");
  expect(await notOwned()).toEqual([]);

  // Move two subjects' events to an expired week, in a partition that the worker adds and compacts.
  const week = "date_trunc('week', now() - interval '70 days', 'UTC')";
  await runAs(
    "worker",
    `
    CREATE TABLE sagascope.event_pold PARTITION OF sagascope.event FOR VALUES FROM (${week}) TO (${week} + interval '7 days');
    UPDATE sagascope.event SET recorded_at = ${week} WHERE subject <> 'erased';
    UPDATE sagascope.delivery SET event_at = ${week}`,
  );
  const pool = openPool(urlOf("worker"));
  await fromPgPool(pool).transaction("compact", (sql) =>
    compactPartition(sql, "events", "event_pold"),
  );
  await pool.end();
  await succeed("operator", "retention purge --events 30d --no-dry-run --yes --reason age");
  expect(await admin("SELECT to_regclass('sagascope.event_pold') AS week")).toEqual([
    { week: null },
  ]);

  const { id, hash } = await succeed("operator", "erase dry-run erased");
  await succeed("operator", `erase run ${id} --hash ${hash} --yes --reason request`);
  expect(await admin("SELECT DISTINCT subject FROM sagascope.event")).toEqual([
    { subject: "pending" },
  ]);
  await work("owner");
  expect(await client.result(order, "pending")).toEqual({ pack: 1 });
  const findings = await checkDatabaseState(urlOf("operator"));
  expect(findings.filter(({ state }) => state !== "ok").map(({ what }) => what)).toEqual([
    "admins",
    "incident alerts",
  ]);

  expect(await migrate(urlOf("operator"), withNextMigration(migrationsBefore("3")))).toEqual([
    NEXT,
  ]);
  expect(await notOwned()).toEqual([]);
});

it("an owner who cannot upgrade because a worker of 0.4 added partitions is given the statements that repair them", async () => {
  const { roleOf, urlOf, notOwned, runAs, migrationsBefore } = await provision();
  await migrate(urlOf("owner"), migrationsBefore(LZ4));
  await runAs("worker", "SELECT sagascope.ensure_partitions(30)");

  // The released migration alters partitions only on a server with lz4, so this one stands in for it.
  const next = withNextMigration(migrationsBefore(LZ4));
  const refused = await migrate(urlOf("owner"), next).catch((error) => error);
  expect(refused).toMatchObject({ code: "MIGRATION_FAILED", migration: NEXT });
  const [, role, statements = ""] =
    /as role '(\w+)' or a superuser, run: (.+)/.exec(refused.message) ?? [];
  expect(role).toBe(roleOf("worker"));
  const findings = await checkDatabaseState(urlOf("owner"));
  expect(findings.find(({ what }) => what === "ownership")?.mend).toContain(statements);

  await runAs("worker", statements);
  expect(await migrate(urlOf("owner"), next)).toEqual([NEXT]);
  expect(await notOwned()).toEqual([]);
});

it("a member that migrates first gives its objects to the schema's owner, except the application's own", async () => {
  const { roleOf, urlOf, admin, notOwned, runAs, cli, migrationsBefore } = await provision();
  await migrate(urlOf("owner"), migrationsBefore(LZ4));
  // As if the worker had installed 0.4 itself.
  await admin(
    `REASSIGN OWNED BY ${roleOf("owner")} TO ${roleOf("worker")}; ALTER SCHEMA sagascope OWNER TO ${roleOf("owner")}`,
  );
  await runAs(
    "worker",
    "CREATE TABLE sagascope.invoice (); CREATE FUNCTION sagascope.total() RETURNS int RETURN 1",
  );
  expect((await cli("operator", "migrate")).stderr).toContain(
    `ALTER TABLE sagascope.instance OWNER TO ${roleOf("owner")};`,
  );

  expect((await cli("worker", "migrate")).code).toBe(0);
  expect(await notOwned()).toEqual([{ name: "invoice" }, { name: "total" }]);
});

/** The ways in which this server can restrict a membership. */
async function listRestrictions(): Promise<readonly string[]> {
  const database = await createTestDatabase({ migrated: false });
  const { rows } = await database.pool.query("SHOW server_version_num");
  await database.drop();
  return Number(rows[0].server_version_num) < 160_000
    ? ["NOINHERIT"]
    : ["SET FALSE", "INHERIT FALSE", "INHERIT FALSE, SET FALSE"];
}

describe.each(await listRestrictions())("a member with %s", (restriction) => {
  async function provisionRestricted() {
    const scene = await provision();
    const [owner, worker] = [scene.roleOf("owner"), scene.roleOf("worker")];
    const restrict =
      restriction === "NOINHERIT"
        ? `ALTER ROLE ${worker} NOINHERIT`
        : `GRANT ${owner} TO ${worker} WITH ${restriction}`;
    await scene.runAs(
      "administrator",
      `${restrict}; GRANT CONNECT ON DATABASE ${scene.name} TO ${worker}`,
    );
    return scene;
  }

  it("is given statements by doctor, after which the schema's owner owns everything", async () => {
    const { urlOf, notOwned, follow, cli, migrationsBefore } = await provisionRestricted();
    const faults = async () =>
      (await checkDatabaseState(urlOf("worker"))).filter(
        ({ what, state }) =>
          state !== "ok" &&
          !["workers", "admins", "oldest release", "incident alerts"].includes(what),
      );
    await migrate(urlOf("owner"), migrationsBefore(LZ4));
    await cli("worker", "migrate");

    const found = await faults();
    expect(found).toHaveLength(1);
    await follow(found[0]?.mend);
    await migrate(urlOf("worker"));
    expect(await faults()).toEqual([]);
    expect(await notOwned()).toEqual([]);
  });

  it("makes a migration fail with statements after which it succeeds", async () => {
    const { urlOf, notOwned, follow, migrationsBefore } = await provisionRestricted();
    const installAndUpgrade = async () => {
      await migrate(urlOf("worker"), migrationsBefore(LZ4));
      await migrate(urlOf("operator"));
    };
    await follow((await installAndUpgrade().catch((error) => error))?.message);
    await installAndUpgrade();
    expect(await notOwned()).toEqual([]);
  });
});

it("a worker ends another role's abandoned session only with the documented grants", async () => {
  const { roleOf, urlOf, admin } = await provision();
  const theirs = openPool(urlOf("operator"), { name: "sagascope-worker" });
  const ours = openPool(urlOf("worker"));
  const abandoned = await theirs.connect();
  onTestFinished(async () => {
    abandoned.release(true);
    await Promise.all([theirs.end(), ours.end()]);
  });
  const { connection } = abandoned;
  // A statement whose Sync message never follows, and that sends no result before it.
  connection.parse({ name: "", text: "SET jit = off", types: [] }, true);
  const sweep = () => endAbandonedSessions(fromPgPool(ours), 0);

  await admin(`GRANT pg_read_all_stats TO ${roleOf("worker")}`);
  expect(await sweep()).toEqual([]);
  await admin(`GRANT pg_signal_backend TO ${roleOf("worker")}`);
  await vi.waitFor(async () => expect(await sweep()).toHaveLength(1), { timeout: 20_000 });
});
