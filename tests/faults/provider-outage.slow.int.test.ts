import { randomInt } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { serviceTarget } from "../../packages/core/src/ports/gates.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { postgresGateStore } from "../../packages/core/src/stores/postgres/gates/postgres-gate-store.ts";
import { fromPgPool } from "../../packages/core/src/stores/postgres/sql.ts";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";

const PROJECT = new URL(
  "../../apps/worker/src/services/worker/testing/hotel-project.ts",
  import.meta.url,
);
const TARGET = serviceTarget("booking", "hotel");
const WAIT_MS = 180_000;
const ORDERS = 30;
/** How long the provider answers 503 once the gate has closed, and then how long its port is closed. */
const PHASE_MS = sized(3_000, 60_000);
/** How long workers may take to learn of a pause. */
const REACTION_MS = 2_000;

/** A hotel that applies each key once. While it is down, it books every third order although it answers 503. */
async function startHotel() {
  const requests: { pid: number; subject: string; atMs: number }[] = [];
  const subjectsByKey = new Map<string, string>();
  const server = http.createServer(async (request, response) => {
    const [, pid, subject = ""] = `${request.url}`.split("/");
    requests.push({ pid: Number(pid), subject, atMs: Date.now() });
    const key = await text(request).catch(() => "");
    if (key !== "" && (hotel.isUp || /[036]$/.test(subject))) subjectsByKey.set(key, subject);
    response.writeHead(hotel.isUp ? 200 : 503).end();
  });
  const hotel = {
    ...{ requests, subjectsByKey, isUp: true },
    /** Below the ephemeral ports, so that nothing else is given this one while it is closed. */
    port: 0,
    open: () => once(server.listen(hotel.port, "127.0.0.1"), "listening"),
    close: () => void server.close().closeAllConnections(),
  };
  await eventually("a free port", () => {
    hotel.port = randomInt(20_000, 32_000);
    return hotel.open().then(Boolean, () => false);
  });
  onTestFinished(hotel.close);
  return hotel;
}

it("orders wait out an outage, a killed worker and a pause on two workers, and then finish without a dead letter", {
  timeout: 900_000,
}, async () => {
  const hotel = await startHotel();
  const { requests } = hotel;
  const database = await createTestDatabase();
  const addWorker = () => startWorker(database.url, `http://127.0.0.1:${hotel.port}`, PROJECT);
  const workers = [addWorker(), addWorker()];
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await Promise.all([...workers.map((worker) => worker.kill()), client.close()]);
    await database.drop();
  });
  const gates = postgresGateStore(fromPgPool(database.pool), "travel");
  const count = async (what: string) =>
    (await database.pool.query(`SELECT FROM sagascope.${what}`)).rowCount;
  const awaitCount = (what: string, expected: number) =>
    eventually(`${expected} of ${what}`, async () => (await count(what)) === expected, WAIT_MS);
  const subjects: string[] = [];
  const place = async (orders: number): Promise<void> => {
    for (let left = orders; left > 0; left -= 1) {
      subjects.push(`b-${subjects.length}`);
      await client.start("booking", `${subjects.at(-1)}`, {});
    }
  };
  await Promise.all(workers.map(({ started }) => started));

  hotel.isUp = false;
  await place(ORDERS - 10);
  await awaitCount("effect WHERE status = 'pending' AND gate IS NOT NULL", ORDERS - 10);
  const [closedAtMs, closedCount] = [Date.now(), requests.length];
  await place(5);
  await delay(PHASE_MS);
  await eventually("a probe", async () => requests.length > closedCount, WAIT_MS);
  // Both workers together send one probe and one new call per second at most.
  const seconds = Math.ceil((Date.now() - closedAtMs) / 1_000);
  expect(requests.length - closedCount).toBeLessThanOrEqual(2 * seconds + 2);

  await workers.find(({ pid }) => pid === requests.at(-1)?.pid)?.kill();
  hotel.close();
  const replacement = addWorker();
  workers.push(replacement);
  await Promise.all([replacement.started, delay(PHASE_MS)]);

  await gates.pause({ target: TARGET, reason: "maintenance", pausedBy: "ada" });
  await delay(REACTION_MS);
  await place(5);
  await awaitCount("effect WHERE status = 'pending' AND gate IS NOT NULL", ORDERS);
  const pausedCount = requests.length;
  hotel.isUp = true;
  await hotel.open();
  // By then the gate would have sent a probe.
  await delay((Date.now() - closedAtMs) / 5 + 1_000);
  expect(requests.slice(pausedCount)).toEqual([]);

  await gates.resume(TARGET);
  await awaitCount("instance WHERE status = 'done'", ORDERS);
  expect([...hotel.subjectsByKey.values()].sort()).toEqual(subjects.toSorted());
  expect(new Set(requests.slice(pausedCount).map(({ subject }) => subject)).size).toBe(ORDERS);
  for (const subject of subjects)
    expect((await client.get("booking", subject))?.shownStatus, subject).toBe("completed");
  expect(await count("dead_letter")).toBe(0);
});
