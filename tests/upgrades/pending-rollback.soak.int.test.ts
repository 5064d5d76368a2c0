import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import {
  startWorker,
  type WorkerProcess,
} from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";

const PROJECT = new URL("./debit-project.ts", import.meta.url);
const WAIT_MS = 120_000;

it("a worker of 0.6.0 holds a saga with a pending call or a follow-up, and both go on after the rollback has ended", {
  timeout: 900_000,
}, async () => {
  const bank = { found: "nothing", requests: [] as unknown[] };
  const server = http.createServer((request, response) => {
    bank.requests.push(request.url);
    response.end(JSON.stringify({ found: bank.found, result: null }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const old = await installRelease("0.6.0");
  const database = await createTestDatabase({ upgraded: true });
  const client = createClient({ databaseUrl: database.url });
  const workers: WorkerProcess[] = [];
  onTestFinished(async () => {
    await Promise.all(workers.map((worker) => worker.kill()));
    server.close().closeAllConnections();
    await client.close();
    await Promise.all([old.remove(), database.drop()]);
  });
  const switchTo = async (start: (...args: [string, string, URL]) => WorkerProcess) => {
    workers.at(-1)?.terminate();
    await workers.at(-1)?.ended;
    workers.push(start(database.url, url, PROJECT));
    await workers.at(-1)?.started;
  };
  const rowsOf = async (text: string) => (await database.pool.query(text)).rows;
  const claims = () =>
    rowsOf(
      "SELECT token::int FROM sagascope.effect WHERE status = 'pending' AND accepted_at IS NOT NULL ORDER BY id",
    );
  const cli = (...argv: string[]) => runHere({ DATABASE_URL: database.url }, argv);

  await switchTo(startWorker);
  await client.start("debit", "d-0", {});
  await expect(client.result("debit", "d-0", { timeoutMs: WAIT_MS })).rejects.toThrow("was lost");
  bank.found = "pending";
  const [{ id }] = await rowsOf("SELECT id FROM sagascope.dead_letter");
  await cli("dlq", "lookup", id, "--no-dry-run", "--yes", "--reason", "the response was lost");
  await eventually("the follow-up", async () => (await claims()).length === 1, WAIT_MS);
  await client.start("debit", "d-1", {});
  const outcome = await client.step("debit", "d-1", "charge", { timeoutMs: WAIT_MS });
  expect(outcome).toMatchObject({ status: "pending" });

  old.dropMigrations();
  await switchTo(old.startWorker);
  // The old worker would send the key again after this finding.
  Object.assign(bank, { found: "nothing", requests: [] });
  const before = await claims();
  await client.wake("debit", "d-1");
  await client.wake("debit", "d-0");
  const claimedTwice = async () =>
    (await claims()).filter(({ token }, at) => token >= before[at].token + 2);
  await eventually("two claims of each", async () => (await claimedTwice()).length === 2, WAIT_MS);
  await expect(client.result("debit", "d-1", { timeoutMs: 0 })).rejects.toThrow("it is held");
  expect(bank.requests).toEqual([]);

  bank.found = "applied";
  await switchTo(startWorker);
  expect(await client.result("debit", "d-1", { timeoutMs: WAIT_MS })).toEqual({ charge: null });
  await eventually("the end of the follow-up", async () => (await claims()).length === 0, WAIT_MS);
  expect((await cli("diagnose", "d-0")).stdout).toMatch(/charge +took effect +debit/);
  expect(new Set(bank.requests)).toEqual(new Set(["/lookup"]));
});
