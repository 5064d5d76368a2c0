import {
  createClient,
  createEnvelope,
  defineProject,
  defineSaga,
  silentLogger,
} from "@sagascope/core";
import { openCheckedPool, RELEASE } from "@sagascope/core/internal";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import {
  cancelScheduled,
  fromPgPool,
  fromPrisma,
  publishEvents,
  scheduleEvents,
} from "@sagascope/core/postgres";
import { makePrisma } from "@sagascope/database";
import { migrate } from "@sagascope/database/migrate";
import { expect, it, onTestFinished, vi } from "vitest";
import packageJson from "../../package.json" with { type: "json" };
import { runOnce, startWorker } from "../index.ts";
import { checkDatabaseState } from "../services/doctor/check-database-state.ts";
import { runHere } from "./testing/run-here.ts";

const MESSAGE = `the database requires Sagascope 10.0.0 or newer, but this process runs ${RELEASE}`;
const TOO_OLD = { code: "RELEASE_TOO_OLD", message: expect.stringContaining(MESSAGE) };
const envelope = createEnvelope({ type: "noted", source: "test", subject: "a" });

async function setUp({ migrated = true, charge = async (): Promise<unknown> => 1 } = {}) {
  const database = await createTestDatabase({ migrated, upgraded: migrated });
  const client = createClient({ databaseUrl: database.url });
  const checked = openCheckedPool(database.url, { max: 1 });
  onTestFinished(async () => {
    await Promise.all([client.close(), checked.end()]);
    await database.drop();
  });
  const order = defineSaga("order").step("charge", { invoke: charge }).machine();
  const project = defineProject({ name: "shop", machines: [order] });
  const options = { databaseUrl: database.url, logger: silentLogger, env: {} };
  const run = async (text: string) => (await database.pool.query(text)).rows;
  const raise = (release = "10.0.0") =>
    run(`CREATE OR REPLACE VIEW sagascope.oldest_release AS SELECT '${release}'::text AS release`);
  return { database, client, checked, order, project, options, run, raise };
}

it("the release that is checked is the package's version", () => {
  expect(RELEASE).toBe(packageJson.version);
});

it("a running worker and client continue while their release is the oldest allowed, and stop without writing once it is not", async () => {
  let answer = (_: number): void => undefined;
  const charge = vi.fn(() => new Promise((resolve) => (answer = resolve)));
  const { database, client, order, project, options, run, raise } = await setUp({ charge });
  const worker = await startWorker(project, options);
  onTestFinished(worker.stop);
  await raise(RELEASE);
  await client.start(order, "o-1");
  await vi.waitFor(() => expect(charge).toHaveBeenCalled(), { timeout: 20_000 });
  const result = client.result(order, "o-1", { timeoutMs: 600_000 }).catch((error) => error);

  await raise();
  const readRows = () =>
    Promise.all(
      ["instance", "effect", "event", "dead_letter", "worker"].map((table) =>
        run(`TABLE sagascope.${table}`),
      ),
    );
  const before = await readRows();
  answer(1);

  await expect(worker.stopped).rejects.toMatchObject(TOO_OLD);
  expect(await result).toMatchObject(TOO_OLD);
  await expect(client.get(order, "o-1")).rejects.toMatchObject(TOO_OLD);
  await expect(client.start(order, "o-2")).rejects.toMatchObject(TOO_OLD);
  await expect(startWorker(project, options)).rejects.toMatchObject(TOO_OLD);
  const listed = await runHere({ DATABASE_URL: database.url }, ["instances", "list"]);
  expect(listed).toMatchObject({ stdout: "", stderr: TOO_OLD.message });
  expect(listed.code).not.toBe(0);
  expect((await checkDatabaseState(database.url)).at(-1)).toMatchObject({
    state: "problem",
    what: "release",
    found: TOO_OLD.message,
  });
  expect(await readRows()).toEqual(before);
});

it("after a newer release's migration, this one starts until the oldest allowed release is raised", async () => {
  const { database, client, order, project, options, run, raise } = await setUp();
  await run(`ALTER TABLE sagascope.effect ADD later_column text;
    INSERT INTO sagascope._prisma_migrations (id, checksum, migration_name, finished_at)
    VALUES ('next', 'next', '20990101000000_next_release', now())`);
  const env = { DATABASE_URL: database.url };
  const warn = vi.fn();
  const logger = { ...silentLogger, warn };

  expect(await runHere(env, ["migrate"])).toMatchObject({ code: 0 });
  await (await startWorker(project, { ...options, logger })).stop();
  await client.start(order, "o-1");
  await runOnce(project, { ...options, migrate: false });
  expect(await client.get(order, "o-1")).toMatchObject({ value: "completed" });
  expect(warn.mock.calls.join()).not.toContain("schema differs");
  expect(await checkDatabaseState(database.url)).toContainEqual(
    expect.objectContaining({ state: "ok", found: expect.stringContaining("next_release") }),
  );

  await raise();
  await expect(migrate(database.url)).rejects.toMatchObject(TOO_OLD);
  await expect(startWorker(project, options)).rejects.toMatchObject(TOO_OLD);
  const refused = await runHere(env, ["migrate"]);
  expect(refused).toMatchObject({ stderr: TOO_OLD.message });
  expect(refused.code).not.toBe(0);
});

it("a single run stops if its release is refused meanwhile", async () => {
  const { client, order, project, options, raise } = await setUp({
    charge: (): Promise<unknown> => raise().then(() => 1),
  });
  await runOnce(project, options);
  await client.start(order, "o-1");
  await expect(runOnce(project, options)).rejects.toMatchObject(TOO_OLD);
});

it("an application's transaction cannot start, publish, schedule or cancel, even with a snapshot from before the refusal", async () => {
  const { database, client, order, project, options, raise } = await setUp();
  await runOnce(project, options);
  await client.start(order, "o-1");
  const transaction = await database.pool.connect();
  const prisma = makePrisma(database.pool);
  await transaction.query(
    "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM sagascope.instance; SAVEPOINT before",
  );
  await raise();

  const publication = { topic: "audit", direction: "published", envelopes: [envelope] } as const;
  for (const write of [
    () => client.start(order, "o-2", undefined, { transaction }),
    () => publishEvents(transaction, publication),
    () => scheduleEvents(transaction, [{ topic: "audit", envelope, delayMs: 1_000 }], "published"),
    () => cancelScheduled(transaction, "audit", ["key"]),
    () => prisma.$transaction((tx) => publishEvents(fromPrisma(tx), publication)),
  ]) {
    await expect(write()).rejects.toMatchObject(TOO_OLD);
    await transaction.query("ROLLBACK TO before");
  }
  transaction.release(true);
});

it("a connection that was opened before the migration checks every kind of statement afterwards", async () => {
  const { database, checked, raise } = await setUp({ migrated: false });
  const sql = fromPgPool(checked, { prepared: true });
  const named = { name: "named", text: "SELECT $1::int AS n", values: [1] };
  const connection = await checked.connect();
  expect((await connection.query(named)).rows).toEqual([{ n: 1 }]);
  await migrate(database.url);
  await raise();
  await expect(connection.query(named)).rejects.toThrow(MESSAGE);
  await expect(connection.query("SELECT 1")).rejects.toThrow(MESSAGE);
  connection.release();
  await expect(
    sql.batch("read", [{ operation: "read", text: "SELECT 1", values: [] }]),
  ).rejects.toMatchObject(TOO_OLD);
});

it("raising the oldest release waits for a transaction that has passed the check, and may follow SET TRANSACTION", async () => {
  const { checked, run } = await setUp();
  await fromPgPool(checked).transaction("read", async (sql) => {
    await sql.query("read", "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
    expect(await sql.query("read", "SELECT 1 AS n")).toEqual([{ n: 1 }]);
    await expect(run("BEGIN; LOCK sagascope.oldest_release NOWAIT")).rejects.toMatchObject({
      code: "55P03",
    });
  });
});
