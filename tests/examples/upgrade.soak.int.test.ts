// The examples of 0.9.0 used `sagaBuilder`. Today's examples must continue the instances that those left.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { json } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import { createEnvelope } from "@sagascope/core";
import { createTestDatabase } from "@sagascope/core/internal/testing";
import { fromPgPool, publishEvents } from "@sagascope/core/postgres";
import { expect, it, onTestFinished } from "vitest";
import { runHere } from "../../apps/worker/src/cli/testing/run-here.ts";
import { startWorker } from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { REVIEW_FROM_TOTAL } from "../../examples/fulfilment/order-details.ts";
import { seededRandom } from "../../examples/fulfilment/seeded-random.ts";
import { drawOrder } from "../../examples/fulfilment/traffic/draw-order.ts";
import { serveWorld } from "../../examples/fulfilment/world/serve-world.ts";
import * as special from "../../examples/fulfilment/world/special-values.ts";
import { createWorld } from "../../examples/fulfilment/world/world.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { RELEASE_COMMITS } from "../compatibility/build-release.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { FOR_REAL, SETTINGS } from "../compatibility/released-database.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");
const WAIT = { timeout: 180_000, interval: 100 };

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Run an example as it was in 0.9.0, on that release. `upgrade` kills its worker, and starts today's. */
async function runReleased(example: string, variables: Record<string, string>) {
  const release = await installRelease("0.9.0");
  const database = await createTestDatabase({ migrated: false });
  const settings = { ...SETTINGS, ...variables, DATABASE_URL: database.url };
  const folder = `examples/${example}`;
  const config = (root: string) => pathToFileURL(path.join(root, folder, "sagascope.config.ts"));
  const archive = execFileSync("git", ["archive", RELEASE_COMMITS["0.9.0"], folder], { cwd: ROOT });
  const files = execFileSync("tar", ["-xv"], { cwd: release.folder, input: archive }).toString();
  for (const name of files.match(/\S+\.ts$/gm) ?? []) {
    const file = path.join(release.folder, name);
    writeFileSync(file, readFileSync(file, "utf8").replaceAll("@sagascope/core", "sagascope/core"));
  }
  let worker = release.startWorker(database.url, "", config(release.folder), settings);
  const client = createClient({ databaseUrl: database.url });
  onTestFinished(async () => {
    await Promise.all([worker.kill(), client.close()]);
    await Promise.all([release.remove(), database.drop()]);
  });
  await worker.started;
  const rows = async (text: string) => (await database.pool.query(text)).rows;
  const cli = async (...argv: string[]) => {
    const run = await runHere(settings, argv);
    expect(run.code, run.stdout + run.stderr).toBe(0);
  };
  return {
    client,
    rows,
    cli,
    publish: (topic: string, event: Parameters<typeof createEnvelope>[0]) =>
      publishEvents(fromPgPool(database.pool), {
        topic,
        envelopes: [createEnvelope(event)],
        direction: "received",
      }),
    /** The active state of each instance of these machines, by subject. */
    async states(...machines: string[]) {
      const all = await rows("SELECT machine_id, subject, states FROM sagascope.instance");
      const chosen = all.filter((row) => machines.includes(row.machine_id));
      return Object.fromEntries(chosen.map(({ subject, states }) => [subject, states.join()]));
    },
    async upgrade(whileStopped: () => void) {
      await worker.kill();
      await rows("UPDATE sagascope.worker SET heartbeat_at = heartbeat_at - interval '15 seconds'");
      whileStopped();
      await cli("migrate");
      worker = startWorker(database.url, "", config(ROOT), settings);
      await worker.started;
    },
  };
}

it("today's shop finishes and repairs the orders of 0.9.0's demo", async () => {
  let nowMs = 0;
  const world = createWorld(1, true, () => nowMs);
  const shop = await runReleased("fulfilment", { WORLD_URL: await listen(serveWorld(world)) });
  const ORDER = drawOrder(seededRandom("a good order"));
  const card = (number: string) => ({ card: { ...ORDER.card, number } });
  const sentTo = (postcode: string) => ({ address: { ...ORDER.address, postcode } });
  const send = (type: string, subject: string, details: object = {}) =>
    shop.publish("commands", { type, subject, data: { ...ORDER, ...details } });
  const states = () => shop.states("fulfil", "purchase", "order");
  const letters = () =>
    shop.rows(
      "SELECT id, subject FROM sagascope.dead_letter WHERE resolved_at IS NULL ORDER BY subject",
    );
  const carriedOut = (order: string, path: string) =>
    world.calls(order).filter((call) => call.operation === path && call.carriedOut > 0).length;
  const [BUY, FULFIL] = ["shop.purchase.start", "xsm.fulfil.START"];

  await send("shop.order.place", "dead-letter", card(special.ISSUER_DOWN_CARD));
  await send(BUY, "in-review", { total: REVIEW_FROM_TOTAL });
  await send(BUY, "pending", card(special.SECURE_CARD));
  await send(BUY, "child-stuck", sentTo(special.CLOSED_MANIFEST_POSTCODE));
  await send(BUY, "unknown", card(special.LOST_ANSWER_CARD));
  await send(FULFIL, "no-refund", {
    ...card(special.NO_REFUND_CARD),
    ...sentTo(special.UNSERVED_POSTCODE),
  });
  await expect.poll(letters, WAIT).toHaveLength(4);
  await send(BUY, "retrying", card(special.ISSUER_DOWN_CARD));
  await expect.poll(states, WAIT).toMatchObject({ retrying: expect.stringMatching(/retry/i) });
  world.change({ card: { latencyMinMs: 60_000 } });
  await send(FULFIL, "charging");
  await send(FULFIL, "to-be-refused", sentTo(special.UNSERVED_POSTCODE));
  await expect
    .poll(states, WAIT)
    .toMatchObject({ charging: "steps.charge", "to-be-refused": "steps.charge" });

  await shop.upgrade(() => {
    nowMs += special.SEARCH_LAG_MS;
    world.change({ card: { latencyMinMs: 0 } });
  });
  await send(BUY, "new-purchase");
  await send(FULFIL, "new-fulfil");
  await shop.client.send("purchase", "in-review", { type: "shop.purchase.approve", by: "risk" });
  world.call("card/confirmations", "", { order: "pending" });
  await shop.client.wake("purchase", "pending");
  const open = await letters();
  const repair = (...argv: string[]) => shop.cli(...argv, "--wait", "2m", ...FOR_REAL);
  for (const subject of ["dead-letter", "unknown"])
    await repair("dlq", "replay", open.find((letter) => letter.subject === subject).id);
  for (const key of ["fulfil/no-refund", "paperwork/purchase/child-stuck/papers/1"])
    await repair("instances", "skip", key, "--answer", "undone");

  const completed = ["dead-letter", "in-review", "pending", "retrying", "charging"];
  completed.push("new-purchase", "new-fulfil");
  const refunded = ["child-stuck", "unknown", "to-be-refused"];
  await expect.poll(states, WAIT).toEqual({
    ...Object.fromEntries(completed.map((order) => [order, "completed"])),
    ...Object.fromEntries([...refunded, "no-refund"].map((order) => [order, "failed"])),
  });
  await expect.poll(letters, WAIT).toEqual([]);
  for (const order of [...completed, ...refunded]) {
    expect(carriedOut(order, "card/captures"), order).toBe(1);
    expect(carriedOut(order, "card/refunds"), order).toBe(refunded.includes(order) ? 1 : 0);
  }
}, 900_000);

it("today's billing example continues the subscriptions and the monthly run of 0.9.0's", async () => {
  const ledger = new Map<string, string[]>();
  let bank: "up" | "silent" | "flaky" = "up";
  const [heldKeys, failedKeys] = [new Set<string>(), new Set<string>()];
  const bankServer = createServer(async (request, response) => {
    const { key } = (await json(request)) as { key: string };
    if (bank === "flaky" && !failedKeys.has(key) && failedKeys.add(key))
      return response.writeHead(503).end();
    ledger.set(key, [...new Set([...(ledger.get(key) ?? []), request.url ?? ""])]);
    return bank === "silent" ? heldKeys.add(key) : response.end('{"isDeclined":false}');
  });
  const commands: { type: string; subject: string; requestid: string }[] = [];
  const accountsServer = createServer(async (request, response) => {
    commands.push((await json(request)) as (typeof commands)[number]);
    response.writeHead(204).end();
  });
  const billing = await runReleased("billing", {
    BANK_URL: await listen(bankServer),
    ACCOUNTS_URL: await listen(accountsServer),
    ACCOUNTS_SECRET: `whsec_${Buffer.alloc(32).toString("base64")}`,
  });
  const states = () => billing.states("subscription", "monthlyBilling");
  const subscribe = (id: string) =>
    billing.client.start("subscription", id, { email: `${id}@example.com`, cents: 2_000 });
  async function reply(subject: string, command: string, type: string) {
    const find = () => commands.find((one) => one.subject === subject && one.type === command);
    await expect.poll(find, WAIT).toBeDefined();
    const extensions = { requestid: find()?.requestid ?? "" };
    await billing.publish("billing.commands", { type, subject, extensions, data: {} });
  }
  const DUE = 30;
  await billing.rows(readFileSync(path.join(ROOT, "examples/billing/schema.sql"), "utf8"));
  await billing.rows(
    `INSERT INTO subscription SELECT n, n || '@example.com', 2000, true, '2020-01-01' FROM generate_series(1, ${DUE}) n`,
  );

  await subscribe("sleeping");
  await reply("sleeping", "account.open", "account.opened");
  await subscribe("opening");
  await expect
    .poll(states, WAIT)
    .toEqual({ sleeping: "steps.refundPeriod", opening: "steps.openAccount.waiting" });
  bank = "silent";
  await subscribe("charging");
  await billing.client.start("monthlyBilling", "run", { scheduledFor: "2030-02-01T00:00:00Z" });
  await expect.poll(() => heldKeys.size, WAIT).toBe(21); // the subscription, and the run's concurrency

  await billing.upgrade(() => {
    bank = "flaky";
  });
  await billing.client.cancel("subscription", "sleeping", { reason: "by customer" });
  await reply("sleeping", "account.close", "account.closed");
  for (const id of ["opening", "charging"]) await reply(id, "account.open", "account.opened");

  await expect.poll(states, WAIT).toEqual({
    sleeping: "failed",
    opening: "steps.refundPeriod",
    charging: "steps.refundPeriod",
    run: "completed",
  });
  // One key per customer, so none was charged twice.
  expect([...ledger.values()].map(String).sort()).toEqual([
    ...Array(DUE + 2).fill("/charges"),
    "/charges,/refunds",
  ]);
  expect(await billing.rows("SELECT reason FROM sagascope.dead_letter")).toEqual([]);
}, 900_000);
