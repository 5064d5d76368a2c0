import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import type { BankRequest } from "../../apps/worker/src/services/worker/testing/later-project.ts";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { sized } from "../../packages/core/src/testing/fixtures/soak.ts";
import { createDice } from "../engine/simulation/scenario.ts";

const PROJECT = new URL(
  "../../apps/worker/src/services/worker/testing/later-project.ts",
  import.meta.url,
);
const SEED = Number(process.env.SAGASCOPE_TEST_SEED ?? sized(1, Date.now()));
const WAIT_MS = 400_000;
const ORDERS = Array.from({ length: 300 }, (_, at) => `o-${at}`);
/** When the webhooks of a decision are sent, relative to it. The early one arrives before the response. */
const WEBHOOKS = {
  prompt: [0],
  early: [Number.NEGATIVE_INFINITY],
  doubled: [0, 0, 40],
  reordered: [-300, 1_500, 0],
  lost: [],
};

/** A tenth of the customers abandon their payment. Some others are declined, cancel, or cannot be shipped to. */
function fateOf(order: string): string {
  const at = Number(order.slice(2));
  return at % 10 === 0
    ? "abandons"
    : (["declined", "cancels", "undeliverable"][(at % 20) - 1] ?? "ships");
}

/** A bank that decides charges and refunds later, and everything else at once. */
async function startBank(onWebhook: (request: BankRequest) => Promise<unknown>) {
  type Entry = BankRequest & { path: string; found: string; wasShown?: boolean };
  const books = new Map<string, Entry>();
  const resent: string[] = [];
  const webhooks = new Set<string>();

  async function accept(entry: Entry): Promise<void> {
    const dice = createDice(SEED, entry.key);
    const fate = entry.path === "charge" ? fateOf(entry.order) : "ships";
    const takesMs = dice.int(400, 3_000);
    if (fate === "abandons" || fate === "cancels") return;
    setTimeout(() => {
      if (entry.found === "pending") entry.found = fate === "declined" ? "refused" : "applied";
    }, takesMs);
    const [kind, offsets] = dice.pick(Object.entries(WEBHOOKS));
    webhooks.add(kind);
    for (const offsetMs of offsets)
      if (takesMs + offsetMs < 0) await onWebhook(entry);
      else void delay(takesMs + offsetMs).then(() => onWebhook(entry));
  }

  async function answer(path: string, request: BankRequest): Promise<Entry | undefined> {
    const known = books.get(request.key);
    // A payment whose customer cancels is one that cannot be stopped any more.
    if (path === "abort" && known?.found === "pending")
      known.found = fateOf(known.order) === "cancels" ? "applied" : "refused";
    if (path === "lookup" && known) known.wasShown = true;
    if (path === "lookup" || path === "abort") return known;
    if (known?.wasShown) resent.push(request.key);
    if (known) return known;
    const isLater = path === "charge" || path === "refund";
    const isRefused = path === "ship" && fateOf(request.order) === "undeliverable";
    const entry = {
      ...request,
      path,
      found: isLater ? "pending" : isRefused ? "refused" : "applied",
    };
    books.set(request.key, entry);
    if (isLater) await accept(entry);
    return entry;
  }

  const server = http.createServer({ keepAliveTimeout: 3_600_000 }, async (request, response) => {
    const body = await text(request).catch(() => "");
    if (body === "") return response.destroy();
    const { found = "nothing", key } =
      (await answer(request.url?.slice(1) ?? "", JSON.parse(body))) ?? {};
    response.end(JSON.stringify({ found, result: { id: key }, data: { url: `/confirm/${key}` } }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { url, resent, webhooks, entries: () => [...books.values()] };
}

const UNDONE = ["insure", "release", "release", "reserve", "reserve", "uninsure"];
const EXPECTED: Readonly<Record<string, readonly string[]>> = {
  ships: ["charge", "insure", "reserve", "reserve", "ship"],
  abandons: UNDONE,
  declined: UNDONE,
  cancels: [...UNDONE, "charge", "refund"],
  undeliverable: [...UNDONE, "charge", "refund"],
};

it(`300 payments finish later under kills and a deploy, and nobody is asked anything (seed ${SEED})`, {
  timeout: 1_200_000,
}, async () => {
  const database = await createTestDatabase();
  const client = createClient({ databaseUrl: database.url });
  const failures: unknown[] = [];
  const bank = await startBank(({ saga, subject, key }) =>
    client.wake(saga, subject, { key }).catch((error) => failures.push(error)),
  );
  const workers: ReturnType<typeof startWorker>[] = [];
  const addWorker = (release: string) => {
    const worker = startWorker(database.url, bank.url, PROJECT, { TEST_RELEASE: release });
    workers.push(worker);
    return worker.started;
  };
  onTestFinished(async () => {
    await Promise.all(workers.map((worker) => worker.kill()));
    await client.close();
    await database.drop();
  });
  const count = async (what: string) =>
    (await database.pool.query(`SELECT FROM sagascope.${what}`)).rowCount ?? 0;
  const checkOut = async (order: string): Promise<void> => {
    await client.start("order", order, { order, lines: ["lamp", "shade"] });
    if (!["abandons", "cancels"].includes(fateOf(order))) return;
    const outcome = await client.step("order", order, "pay", { timeoutMs: WAIT_MS });
    expect(outcome).toMatchObject({
      status: "pending",
      data: { url: expect.stringContaining(order) },
    });
    if (fateOf(order) === "cancels") await client.cancel("order", order, { waitMs: 0 });
  };
  const faults = [
    () => workers[0]?.kill().then(() => addWorker("1")),
    () => workers[1]?.kill().then(() => addWorker("1")),
    () => addWorker("2").then(() => workers[2]?.terminate()),
    () => addWorker("2").then(() => workers[3]?.terminate()),
    () => workers[4]?.kill().then(() => addWorker("2")),
  ];

  await Promise.all([addWorker("1"), addWorker("1")]);
  const checkouts: Promise<unknown>[] = [];
  for (const [at, fault] of faults.entries()) {
    const wave = ORDERS.slice(at * 60, (at + 1) * 60);
    checkouts.push(...wave.map((order) => checkOut(order).catch((error) => failures.push(error))));
    const charges = () => bank.entries().filter(({ path }) => path === "charge").length;
    await eventually("half of the wave's charges", async () => charges() >= at * 60 + 30, WAIT_MS);
    await fault();
  }
  await Promise.all(checkouts);
  await eventually(
    "the end of all orders, or a dead letter",
    async () =>
      (await count("instance WHERE status = 'active'")) === 0 || (await count("dead_letter")) > 0,
    WAIT_MS,
  );

  const letters = await database.pool.query(
    "SELECT subject, reason, errors FROM sagascope.dead_letter",
  );
  expect([letters.rows, bank.resent, failures]).toEqual([[], [], []]);
  expect([...bank.webhooks].sort()).toEqual(Object.keys(WEBHOOKS).sort());
  const applied = bank.entries().filter(({ found }) => found !== "refused");
  for (const order of ORDERS) {
    const paths = applied.flatMap((one) =>
      one.order === order && one.found === "applied" ? one.path : [],
    );
    expect(paths.sort(), order).toEqual(EXPECTED[fateOf(order)]?.toSorted());
  }
  expect(applied.filter(({ found }) => found === "pending")).toEqual([]);
  expect(await count("instance WHERE machine_id = 'order' AND phase = 'completed'")).toBe(225);
});
