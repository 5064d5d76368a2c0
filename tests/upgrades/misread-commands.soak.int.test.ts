import { freezeAnswer, freezeSelection, startReplayJob } from "@sagascope/core/internal";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import {
  startWorker,
  type WorkerProcess,
} from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import type { TestDatabase } from "../../packages/core/src/testing/fixtures/postgres/test-database.ts";
import { migrate } from "../../prisma/src/migrate.ts";
import { type InstalledRelease, installRelease } from "../compatibility/install-release.ts";
import { FOR_REAL } from "../compatibility/released-database.ts";
import { type Bank, startBank } from "./bank.ts";

const PROJECT = new URL("./shop-project.ts", import.meta.url);
const REFUSED = 2;
const WAIT_MS = 120_000;
/** Their charges took effect, and the responses were lost. */
const ORDERS = ["lost-1", "lost-2", "lost-3"];
const AS_A_REPLAY = "runs Sagascope 0.5, which would replay the dead letter instead of asking";

let database: TestDatabase;
let bank: Bank;
let old: InstalledRelease;
let previous: InstalledRelease;
let worker: WorkerProcess;
let letterIds: string[];

const rows = async (text: string) => (await database.pool.query(text)).rows;
const settings = () => ({ DATABASE_URL: database.url });
const startOldWorker = () => old.startWorker(database.url, bank.urlFor("0.5.0"), PROJECT);
const awaitNone = (what: string) =>
  eventually(
    `no ${what}`,
    async () => (await rows(`SELECT FROM sagascope.${what}`)).length === 0,
    WAIT_MS,
  );

beforeAll(async () => {
  old = await installRelease("0.5.0");
  previous = await installRelease("0.6.0");
  bank = await startBank();
  database = await createTestDatabase({ migrated: false });
  expect(await old.run(["migrate"], settings())).toMatchObject({ code: 0 });
  worker = startOldWorker();
  await worker.started;
  await migrate(database.url);
  const client = createClient({ databaseUrl: database.url });
  for (const order of ORDERS) {
    bank.faults.set(order, { charge: "lose response" });
    await client.start("payment", order, { order });
  }
  await client.close();
  const letters = () => rows("SELECT id FROM sagascope.dead_letter ORDER BY subject");
  await eventually("the dead letters", async () => (await letters()).length === 3, WAIT_MS);
  await awaitNone("instance WHERE status = 'active'");
  letterIds = (await letters()).map(({ id }) => id);
  bank.faults.clear();
}, 600_000);
afterAll(async () => {
  await Promise.all([worker?.kill(), old?.remove(), previous?.remove()]);
  bank?.close();
  await database?.drop();
});

/** Every charge is still in effect, and still waits for an operator. */
async function expectUntouched(): Promise<void> {
  await awaitNone("operator_command WHERE finished_at IS NULL");
  await awaitNone("effect WHERE status = 'pending'");
  expect(ORDERS.map(bank.effectsOf)).toEqual(ORDERS.map(() => ["charge"]));
  expect(await rows("SELECT FROM sagascope.dead_letter WHERE resolved_at IS NULL")).toHaveLength(3);
}

/** @returns the refusal or the outcome of each item */
async function runJob(kind: "lookup" | "resolve" | "replay"): Promise<string[]> {
  const sql = fromPgPool(database.pool);
  const actor = "on call";
  const { id, hash } = await freezeSelection(sql, {
    project: "shop",
    filter: {},
    actor,
    purpose: kind,
  });
  const selectionId =
    kind === "resolve" ? await freezeAnswer(sql, { selectionId: id, answer: "kept", actor }) : id;
  const pace = { canary: 0, pauseShare: 1 };
  const request = { selectionId, hash, kind, dryRun: false, reason: "the bank is back", actor };
  const jobId = await startReplayJob(sql, { ...request, ...pace });
  await awaitNone("replay_job WHERE state = 'running' OR open > 0");
  const items = await rows(`
    SELECT coalesce(result -> 'refusals' ->> 0, result ->> 'outcome') AS text
    FROM sagascope.operator_command WHERE parameters ->> 'jobId' = '${jobId}'`);
  return items.map(({ text }) => text);
}

const forEachOrder = (text: string) => ORDERS.map(() => expect.stringContaining(text));

describe("while a worker of 0.5.0 runs", () => {
  it.each([
    ["this release", (argv: string[]) => runHere(settings(), argv)],
    ["0.6.0", (argv: string[]) => previous.run(argv, settings())],
  ])("a lookup from the CLI of %s is refused, and refunds nothing", async (_release, run) => {
    for (const flags of [[], FOR_REAL]) {
      const { code, stdout } = await run(["dlq", "lookup", `${letterIds[0]}`, ...flags]);
      await expectUntouched();
      expect(stdout).toContain(AS_A_REPLAY);
      expect(code).toBe(REFUSED);
    }
  });

  it.each([
    ["a replay", () => ["dlq", "replay", `${letterIds[0]}`]],
    ["a restart", () => ["instances", "restart", `payment/${ORDERS[0]}`]],
  ])("%s with --if-state is refused", async (_action, argv) => {
    const run = await runHere(settings(), [...argv(), "--if-state", "stale", ...FOR_REAL]);
    await expectUntouched();
    expect(run.stdout).toContain("would not check that the saga is unchanged");
    expect(run.code).toBe(REFUSED);
  });

  it("a lookup job refunds nothing, although that worker issues and runs its commands", async () => {
    const items = await runJob("lookup");
    await expectUntouched();
    expect(items).toEqual(forEachOrder(AS_A_REPLAY));
  });

  it("a bulk resolution closes no dead letter without its answer", async () => {
    const items = await runJob("resolve");
    await expectUntouched();
    expect(items).toEqual(forEachOrder("left out the job's answer"));
  });

  it("a job repeats nothing for a saga with keys that are more than 24 hours old", async () => {
    const age = (by: string) => rows(`UPDATE sagascope.effect SET created_at = created_at ${by}`);
    await age("- interval '25 hours'");
    const items = await runJob("replay");
    await age("+ interval '25 hours'");
    await expectUntouched();
    expect(items).toEqual(forEachOrder("more than 24 hours old"));
  });

  it("a lookup that was stored before the worker started is refused too", async () => {
    await worker.kill();
    await runHere(settings(), ["dlq", "lookup", `${letterIds[0]}`, "--wait", "1s", ...FOR_REAL]);
    const waiting = await rows("SELECT FROM sagascope.operator_command WHERE status = 'waiting'");
    expect(waiting).toHaveLength(1);
    old.dropMigrations();
    worker = startOldWorker();
    await worker.started;
    await expectUntouched();
  });

  it("a replay that it understands still refunds", async () => {
    const run = await runHere(settings(), ["dlq", "replay", `${letterIds[0]}`, ...FOR_REAL]);
    expect(run.code, run.stdout).toBe(0);
    await expect.poll(() => bank.effectsOf("lost-1"), { timeout: WAIT_MS }).toEqual([]);
  });
});

it("once the worker is replaced, the lookups find the charges, and the answers keep them", async () => {
  await worker.kill();
  worker = startWorker(database.url, bank.urlFor("current"), PROJECT);
  await worker.started;
  expect(await runJob("lookup")).toEqual(["found_applied", "found_applied"]);
  await runJob("resolve");
  await awaitNone("dead_letter WHERE resolved_at IS NULL");
  expect(ORDERS.map(bank.effectsOf)).toEqual([[], ["charge"], ["charge"]]);
});
