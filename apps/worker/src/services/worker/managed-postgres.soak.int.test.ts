import { readFileSync } from "node:fs";
import { ConfiguredClient } from "@sagascope/core/internal";
import {
  CONTRACT_PROJECT,
  eventually,
  freePort,
  hasPgBouncer,
  makeTestCertificate,
  publish,
  startPgBouncer,
} from "@sagascope/core/internal/testing";
import { fromPgPool, openPool, registerProject } from "@sagascope/core/postgres";
import { migrate } from "@sagascope/database/migrate";
import type pg from "pg";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { checkDatabaseState } from "../doctor/check-database-state.ts";
import { checkDatabase } from "../up/check-database.ts";
import { openLedger } from "./testing/ledger.ts";
import { createCluster, type OwnCluster } from "./testing/own-cluster.ts";

const isInstalled = await hasPgBouncer();
const ROLE_DEFAULTS = [
  "timezone = 'America/New_York'",
  "datestyle = 'German'",
  "default_transaction_isolation = 'serializable'",
  "standard_conforming_strings = off",
  "array_nulls = off",
  "quote_all_identifiers = on",
  "search_path = ''",
];

let cluster: OwnCluster;
let admin: pg.Pool;
let certificate: Awaited<ReturnType<typeof makeTestCertificate>>;
beforeAll(async () => {
  [cluster, certificate] = await Promise.all([createCluster(), makeTestCertificate()]);
  cluster.write("server.crt", readFileSync(certificate.certificateFile, "utf8"));
  cluster.write("server.key", readFileSync(certificate.keyFile, "utf8"));
  await cluster.start(["ssl = on"]);
  admin = openPool(cluster.url);
  await admin.query("CREATE ROLE app LOGIN; CREATE ROLE stranger LOGIN");
  for (const setting of ROLE_DEFAULTS) await admin.query(`ALTER ROLE app SET ${setting}`);
});
afterAll(async () => {
  await admin.end();
  await Promise.all([cluster.remove(), certificate.remove()]);
});

const urlOf = (role: string, database: string) =>
  `postgresql://${role}@127.0.0.1:${cluster.port}/${database}`;
const problemsOf = async (url: string, directUrl?: string) =>
  (await checkDatabaseState(url, directUrl))
    .filter(({ state }) => state === "problem")
    .map(({ found }) => found)
    .join("\n");

/**
 * Create a database with a logical replication publication for all tables, in which the role `app` owns the schema and
 * nothing else.
 */
async function provision(name: string): Promise<string> {
  await admin.query(`CREATE DATABASE ${name}`);
  const owner = openPool(urlOf("postgres", name));
  await owner.query(`
    REVOKE TEMPORARY ON DATABASE ${name} FROM PUBLIC; DROP SCHEMA public;
    CREATE SCHEMA sagascope AUTHORIZATION app; CREATE PUBLICATION everything FOR ALL TABLES`);
  await owner.end();
  return urlOf("app", name);
}

it.skipIf(!isInstalled).each(["session", "transaction"] as const)(
  "a role that owns only the schema and has unusual session defaults can migrate and run a worker through PgBouncer with %s pooling (needs pgbouncer)",
  async (mode) => {
    const url = await provision(`${mode}_pooling`);
    const pooler = await startPgBouncer(url, mode);
    onTestFinished(pooler.stop);
    expect(await migrate(pooler.url)).not.toEqual([]);
    expect(
      (await admin.query("SELECT objid FROM pg_locks WHERE locktype = 'advisory'")).rows,
    ).toEqual([]);

    const ledger = openLedger(url);
    const port = await freePort();
    const worker = await ledger.startWorker(pooler.url, {
      SAGASCOPE_HEALTH_PORT: String(port),
      SAGASCOPE_HEALTH_HOST: "127.0.0.1",
    });
    for (let round = 0; round < 3; round += 1) await ledger.send();
    await ledger.verify();
    expect((await fetch(`http://127.0.0.1:${port}/readyz`)).status).toBe(200);
    expect(await problemsOf(pooler.url, url)).toBe("");
    expect(worker.output()).not.toMatch(/could not|outage|differs from the migrations/);
    expect(worker.output().includes("polling instead")).toBe(mode === "transaction");
    worker.terminate();
    expect(await worker.ended).toBe(0);
  },
);

it("every table has a replica identity, and doctor finds the database problems that would stop a worker", async () => {
  const url = await provision("examined");
  await migrate(url);
  const pool = openPool(url);
  onTestFinished(() => pool.end());
  const { rows } = await pool.query(`
    SELECT relname FROM pg_class WHERE relnamespace = 'sagascope'::regnamespace AND relkind = 'r'
      AND relreplident <> 'f' AND pg_get_replica_identity_index(oid) IS NULL`);
  expect(rows).toEqual([]);
  await pool.query("DELETE FROM sagascope.work_entry; SELECT sagascope.ensure_partitions(60)");

  expect(await problemsOf(url)).toBe("");
  expect(await problemsOf(urlOf("stranger", "examined"))).toContain("does not own");
  expect(await problemsOf(url, cluster.url)).toContain("a different database");
  expect(await problemsOf(url, urlOf("app", "absent"))).toContain("does not exist");
  await registerProject(fromPgPool(pool), CONTRACT_PROJECT);
  await publish(pool, "commands", "order.place", "o-1");
  await pool.query("UPDATE sagascope.delivery SET due_at = now() - interval '5 minutes'");
  expect(await problemsOf(url)).toContain("is not moving");
  await admin.query("ALTER DATABASE examined SET default_transaction_read_only = on");
  expect(await problemsOf(url)).toContain("read-only");
});

it("a migration reports that it is waiting for a lock, and fails on timeout", async () => {
  const url = `${await provision("locked")}?lock_timeout=100`;
  const holder = await new ConfiguredClient({ connectionString: url }).connect();
  onTestFinished(() => holder.end());
  await holder.query("SELECT pg_advisory_lock(72707369)");
  await expect(migrate(url, undefined, { waitMs: 0 })).rejects.toThrow("lock timeout");
  const reasons: string[] = [];
  const migrated = migrate(url, undefined, { onWait: (reason) => reasons.push(reason) });
  expect(await eventually("a report", async () => reasons[0])).toContain("advisory lock 72707369");
  await holder.query("SELECT pg_advisory_unlock_all()");
  expect(await migrated).not.toEqual([]);
});

it("a database certificate error names the URL parameters to set, and setting them fixes the connection", async () => {
  const verified = `${cluster.url}?sslmode=verify-full`;
  await expect(checkDatabase(verified)).rejects.toThrow(
    /self.signed.*sslrootcert=.*sslmode=no-verify/,
  );
  await expect(checkDatabase(`${verified}&sslrootcert=absent.pem`)).rejects.toThrow("absent.pem");
  await checkDatabase(`${verified}&sslrootcert=${certificate.certificateFile}`);
  await checkDatabase(`${cluster.url}?sslmode=no-verify`);
});
