import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { findReplayJob, freezeSelection, startReplayJob } from "@sagascope/core/internal";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { fromPgPool } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import { KEY_LIFETIME_MS } from "../../apps/worker/src/services/worker/testing/outage-project.ts";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";

const PROJECT = new URL(
  "../../apps/worker/src/services/worker/testing/outage-project.ts",
  import.meta.url,
);
const WAIT_MS = 120_000;
const ordersOf = (machine: string, length: number, name = "o") =>
  Array.from({ length }, (_, at) => ({ machine, subject: `${machine}-${name}${at}` }));
/** The bank applies these charges, and loses its responses. */
const CHARGED = [...ordersOf("patient", 80), ...ordersOf("pausing", 80), ...ordersOf("hasty", 40)];
/** These requests do not reach the bank during the outage. */
const UNSEEN = [...ordersOf("patient", 5, "unseen"), ...ordersOf("pausing", 5, "unseen")];

/** A bank that forgets keys. During its outage, it answers neither a charge nor a lookup. */
async function startBank() {
  const books: { path: string; key: string; atMs: number }[] = [];
  const bank = { books, isDown: true, url: "" };
  const server = http.createServer({ keepAliveTimeout: 3_600_000 }, async (request, response) => {
    const path = request.url?.slice(1) ?? "";
    const key = await text(request).catch(() => "");
    if (key === "" || (bank.isDown && key.includes("unseen"))) return response.destroy();
    const last = books.findLast((one) => one.key === key);
    // The margin covers the time that a request takes on a busy machine.
    const isKnown = last && (path === "ship" || Date.now() - last.atMs < 2 * KEY_LIFETIME_MS);
    if (path !== "lookup" && !isKnown) books.push({ path, key, atMs: Date.now() });
    if (bank.isDown) return response.destroy();
    const result = { id: books.findLastIndex((one) => one.key === key) };
    const found = last ? { found: "applied", result } : { found: "nothing" };
    response.end(JSON.stringify(path === "lookup" ? found : result));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  bank.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return bank;
}

it("an outage that loses 200 responses ends with the books right, and without an operator's answer", {
  timeout: 600_000,
}, async () => {
  const bank = await startBank();
  const database = await createTestDatabase();
  const sql = fromPgPool(database.pool);
  const workers = [1, 2].map(() => startWorker(database.url, bank.url, PROJECT));
  onTestFinished(async () => {
    await Promise.all(workers.map((worker) => worker.kill()));
    await database.drop();
  });
  await Promise.all(workers.map(({ started }) => started));
  const awaitCount = (what: string, count: number) =>
    eventually(
      `${count} of ${what}`,
      async () => (await database.pool.query(`SELECT FROM sagascope.${what}`)).rowCount === count,
      WAIT_MS,
    );
  async function runJob(kind: "lookup" | "replay", filter = {}) {
    const how = { project: "shop", filter, actor: "on call" };
    const { id: selectionId, hash } = await freezeSelection(sql, { ...how, purpose: kind });
    const request = { selectionId, hash, kind, dryRun: false, reason: "the bank is back" };
    const id = await startReplayJob(sql, { ...request, actor: "on call" });
    await awaitCount("replay_job WHERE state <> 'done'", 0);
    return findReplayJob(sql, id);
  }

  const client = createClient({ databaseUrl: database.url });
  for (const { machine, subject } of [...CHARGED, ...UNSEEN])
    await client.start(machine, subject, {});
  await eventually("all charges", async () => bank.books.length >= 200, WAIT_MS);
  // A charge that a crash interrupts before it is sent would wait for its lookup, and so be missing from those 200.
  await workers[0]?.kill();
  await awaitCount("dead_letter WHERE resolved_at IS NULL", 125);
  await delay(2 * KEY_LIFETIME_MS);
  bank.isDown = false;

  expect((await runJob("lookup"))?.outcomes).toEqual({ found_applied: 120, found_nothing: 5 });
  // The first job retries the five that the bank never saw. The second refunds the orders that had stopped retrying.
  expect(await runJob("replay")).toMatchObject({ letters: 5, succeeded: 5 });
  const refunds = await runJob("replay", { reason: "unknown_outcome" });
  expect(refunds).toMatchObject({ letters: 40, succeeded: 40 });
  await awaitCount("instance WHERE status = 'active'", 0);
  await awaitCount("dead_letter WHERE resolved_at IS NULL", 0);

  for (const { machine, subject } of [...CHARGED, ...UNSEEN]) {
    const own = bank.books.filter(({ key }) => key.includes(`/${subject}/`));
    const expected = ["charge", machine === "hasty" ? "refund" : "ship"];
    expect(
      own.map(({ path }) => path),
      subject,
    ).toEqual(expected);
  }
  await client.close();
});
