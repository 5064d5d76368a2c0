import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { startBank } from "./bank.ts";

const PROJECT = new URL("./payout-project.ts", import.meta.url);
const PAYEES = [..."abcdefgh"];

it("a worker of 0.6.0 finishes items that were stored with the size of their context", async () => {
  const [previous, bank] = [await installRelease("0.6.0"), await startBank(1_000)];
  const database = await createTestDatabase({ upgraded: true });
  const worker = startWorker(database.url, bank.urlFor("new"), PROJECT);
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await Promise.all([worker.kill(), client.close(), previous.remove()]);
    bank.close();
    await database.drop();
  });
  await worker.started;
  const input = { terms: "x".repeat(100_000), payees: PAYEES };
  await Promise.all([bank.nextRequestOf("new"), client.start("payout", "p-1", input)]);
  worker.terminate();
  await worker.ended;
  const waiting = await database.pool.query(
    "SELECT FROM sagascope.effect WHERE status = 'pending' AND (call -> 'forEach' ->> 'contextBytes')::int > 100000",
  );
  expect(waiting.rowCount).toBeGreaterThan(0);

  previous.dropMigrations();
  await previous.startWorker(database.url, bank.urlFor("0.6.0"), PROJECT).started;

  const result = await client.result("payout", "p-1", { timeoutMs: 120_000 });
  expect(result).toEqual({ pay: PAYEES.map(() => 100_000) });
  expect(bank.effectsOf("p-1")).toEqual(PAYEES);
}, 600_000);
