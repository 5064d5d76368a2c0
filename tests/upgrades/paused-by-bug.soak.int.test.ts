import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { FOR_REAL } from "../compatibility/released-database.ts";
import { startBank } from "./bank.ts";

const PROJECT = new URL("./sleep-project.ts", import.meta.url);
const WAIT_MS = 120_000;
const ORDERS = ["replayed", "resumed", "undone"];
const PAID = ["charge", "reserve"];
const OPEN_LETTERS = `
  SELECT id, errors -> -1 AS error FROM sagascope.dead_letter WHERE resolved_at IS NULL ORDER BY subject`;

it("orders that a bug paused after their charge outlast a kill, and a worker with the fix repairs them", {
  timeout: 900_000,
}, async () => {
  const bank = await startBank();
  const database = await createTestDatabase();
  const client = createClient({ databaseUrl: database.url });
  let worker = startWorker(database.url, bank.urlFor("broken"), PROJECT);
  onTestFinished(async () => {
    await Promise.all([worker.kill(), client.close()]);
    bank.close();
    await database.drop();
  });
  const letters = async () => (await database.pool.query(OPEN_LETTERS)).rows;
  const cli = (...argv: string[]) =>
    runHere({ DATABASE_URL: database.url }, [...argv, "--wait", "2m", ...FOR_REAL]);
  const repair = async (...argv: string[]) => {
    const run = await cli(...argv);
    expect(run.code, run.stdout + run.stderr).toBe(0);
  };

  await worker.started;
  for (const order of ORDERS) await client.start("order", order, { order });
  await eventually("the pauses", async () => (await letters()).length === ORDERS.length, WAIT_MS);
  await worker.kill();
  const paused = await letters();
  expect(paused).toMatchObject(ORDERS.map(() => ({ error: { isAfterSuccess: true } })));
  expect(ORDERS.map(bank.effectsOf)).toEqual([PAID, PAID, PAID]);

  worker = startWorker(database.url, bank.urlFor("fixed"), PROJECT, { TEST_FIXED: "1" });
  await worker.started;
  await repair("dlq", "replay", paused[0].id);
  await repair("instances", "resume", "order/resumed");
  expect(await cli("instances", "compensate", "order/undone")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("the cancellation is recorded"),
  });
  await repair("instances", "resume", "order/undone");

  const states = () =>
    Promise.all(ORDERS.map(async (order) => (await client.get("order", order))?.value));
  await expect.poll(states, { timeout: WAIT_MS }).toEqual(["completed", "completed", "failed"]);
  expect(ORDERS.map(bank.effectsOf)).toEqual([[...PAID, "ship"], [...PAID, "ship"], []]);
  expect(await letters()).toEqual([]);
});
