import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";

const PROJECT = new URL("./debit-project.ts", import.meta.url);
const WAIT = { timeout: 120_000, interval: 500 };

it("a worker of 0.7.0 reports the success of a key that is followed after its deadline, although the first worker was killed", {
  timeout: 900_000,
}, async () => {
  const bank = { found: "pending", charges: 0 };
  const server = http.createServer((request, response) => {
    bank.charges += Number(request.url === "/charge");
    response.end(JSON.stringify({ found: bank.found, result: null }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const old = await installRelease("0.7.0");
  old.dropMigrations();
  const database = await createTestDatabase({ upgraded: true });
  const client = createClient({ databaseUrl: database.url });
  let worker = startWorker(database.url, url, PROJECT, { TEST_PENDING_MS: "1000" });
  onTestFinished(async () => {
    await Promise.all([worker.kill(), client.close()]);
    server.close().closeAllConnections();
    await Promise.all([old.remove(), database.drop()]);
  });
  const read = (text: string) => async () =>
    (await database.pool.query({ text, rowMode: "array" })).rows.flat();
  const parked = read(
    "SELECT kind FROM sagascope.effect WHERE status = 'pending' AND accepted_at IS NOT NULL",
  );

  await worker.started;
  await client.start("debit", "d-1", {});
  await expect.poll(parked, WAIT).toEqual(["action"]);
  await worker.kill();

  bank.found = "applied";
  worker = old.startWorker(database.url, url, PROJECT);
  await worker.started;
  await expect
    .poll(read("SELECT errors -> -1 ->> 'name' FROM sagascope.dead_letter"), WAIT)
    .toEqual(["LateSuccess"]);
  expect(bank.charges).toBe(1);
});
