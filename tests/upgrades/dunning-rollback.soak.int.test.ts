import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import {
  startWorker,
  type WorkerProcess,
} from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { passTime } from "../engine/pager/pass-time.ts";
import { startBank } from "./bank.ts";

const PROJECT = new URL("./dunning-project.ts", import.meta.url);
const WAIT_MS = 120_000;
/** Each saga has an order that waits for its next round, and one whose charge waits for its next attempt. */
const ORDERS = ["pause", "dunning"].flatMap((saga) =>
  (["decline", "throttle"] as const).map((charge) => ({
    saga,
    order: `${saga}-${charge}`,
    charge,
  })),
);

it("a worker of 0.9.0 holds sagas whose timer starts a round, and they finish after the rollback has ended", {
  timeout: 900_000,
}, async () => {
  const old = await installRelease("0.9.0");
  const bank = await startBank();
  const database = await createTestDatabase({ upgraded: true });
  const client = createClient({ databaseUrl: database.url });
  const workers: WorkerProcess[] = [];
  onTestFinished(async () => {
    await Promise.all(workers.map((worker) => worker.kill()));
    bank.close();
    await client.close();
    await Promise.all([old.remove(), database.drop()]);
  });
  const stop = async () => {
    workers.at(-1)?.terminate();
    await workers.at(-1)?.ended;
  };
  const run = async (start: (...args: [string, string, URL]) => WorkerProcess, release: string) => {
    workers.push(start(database.url, bank.urlFor(release), PROJECT));
    await workers.at(-1)?.started;
  };
  const rowsOf = async (text: string) => (await database.pool.query(text)).rows;
  const until = (what: string, isTrue: () => Promise<boolean> | boolean) =>
    eventually(what, async () => isTrue(), WAIT_MS);
  const instances = () =>
    rowsOf("SELECT subject, revision, states FROM sagascope.instance ORDER BY subject");
  const claims = () =>
    rowsOf("SELECT token::int FROM sagascope.effect WHERE status = 'pending' ORDER BY id");
  const keysOf = (order: string) =>
    bank.requests.flatMap((one) =>
      one.order === order && one.service === "charge" ? one.key : [],
    );

  await run(startWorker, "new");
  for (const { saga, order, charge } of ORDERS) {
    bank.faults.set(order, { charge });
    await client.start(saga, order, { order });
    await until(`an attempt of ${order}`, () => keysOf(order).length > 0);
  }
  await until(
    "both waits",
    async () => (await instances()).filter(({ states }) => /charge_wait/.test(states)).length === 2,
  );
  await stop();

  bank.faults.clear();
  const [before, claimsBefore] = [await instances(), await claims()];
  expect(claimsBefore).toHaveLength(2);
  await passTime(database.pool, 61);
  await run(old.startWorker, "0.9.0");
  await until("a claim of each call", async () =>
    (await claims()).every(({ token }, at) => token > claimsBefore[at].token),
  );
  for (const { saga, order } of ORDERS)
    await expect
      .poll(() => client.result(saga, order, { timeoutMs: 0 }).catch(({ message }) => message), {
        timeout: WAIT_MS,
      })
      .toContain("it is held");
  await stop();
  expect(bank.requests.filter(({ release }) => release === "0.9.0")).toEqual([]);
  expect(await instances()).toEqual(before);

  await run(startWorker, "new");
  for (const { saga, order, charge } of ORDERS) {
    expect(await client.result(saga, order, { timeoutMs: WAIT_MS })).toHaveProperty("charge.terms");
    expect(bank.effectsOf(order)).toEqual(["charge", "ship"]);
    expect(new Set(keysOf(order)).size).toBe(charge === "decline" ? 2 : 1);
  }
  expect(await rowsOf("SELECT reason FROM sagascope.dead_letter")).toEqual([]);
});
