import { createTestDatabase, eventually } from "@sagascope/core/internal/testing";
import { expect, it, onTestFinished } from "vitest";
import {
  startWorker,
  type WorkerProcess,
} from "../../apps/worker/src/services/worker/testing/start-worker.ts";
import { createClient } from "../../packages/core/src/stores/create-client.ts";
import { installRelease } from "../compatibility/install-release.ts";
import { startBank } from "./bank.ts";

const PROJECT = new URL("./cards-project.ts", import.meta.url);
const WAIT_MS = 120_000;
/** By saga: what a completed order has in effect. */
const EFFECTS = {
  cards: ["charge", "notify", "ship"],
  coupon: ["charge", "ship"],
  plain: ["charge"],
};
/** Each saga has an order that waits for an event, and one whose charge waits for its next attempt. */
const ORDERS = Object.keys(EFFECTS).flatMap((saga) =>
  ["waiting", "calling"].map((at) => ({
    saga: saga as keyof typeof EFFECTS,
    order: `${saga}-${at}`,
    isCalling: at === "calling",
  })),
);

it("a worker of 0.8.0 holds sagas with rounds, with continueOn and from defineSaga, and they finish after the rollback has ended", {
  timeout: 900_000,
}, async () => {
  const old = await installRelease("0.8.0");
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
  const until = (what: string, isTrue: () => unknown) =>
    eventually(what, async () => Boolean(await isTrue()), WAIT_MS);
  const isWaiting = (order: string) => async () =>
    (
      await rowsOf(
        `SELECT FROM sagascope.instance WHERE subject = '${order}' AND states::text ~ 'approval|charge_wait'`,
      )
    )[0];
  const chargesOf = (order: string) =>
    bank.requests.filter((one) => one.order === order && one.service === "charge");
  const go = (saga: string, order: string) => client.send(saga, order, { type: "GO" });

  await run(startWorker, "new");
  for (const { saga, order, isCalling } of ORDERS) {
    const charge = saga === "cards" ? "decline" : isCalling && "throttle";
    bank.faults.set(order, { coupon: "decline", ...(charge && { charge }) });
    await client.start(saga, order, { order });
    if (charge !== "throttle") await until(`the wait of ${order}`, isWaiting(order));
  }
  bank.faults.set("cards-calling", { charge: "throttle" });
  await go("cards", "cards-calling");
  for (const { saga, order } of ORDERS.filter(({ isCalling }) => isCalling))
    await until(`an attempt of ${order}`, () => chargesOf(order).length > Number(saga === "cards"));
  await stop();

  bank.faults.clear();
  const instances = () =>
    rowsOf("SELECT subject, revision FROM sagascope.instance ORDER BY subject");
  const claims = () =>
    rowsOf("SELECT token::int FROM sagascope.effect WHERE status = 'pending' ORDER BY id");
  const [before, claimsBefore] = [await instances(), await claims()];
  expect(claimsBefore).toHaveLength(3);
  for (const { saga, order } of ORDERS.filter(({ isCalling }) => !isCalling)) await go(saga, order);
  await run(old.startWorker, "0.8.0");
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
  expect(bank.requests.filter(({ release }) => release === "0.8.0")).toEqual([]);
  expect(await instances()).toEqual(before);

  await run(startWorker, "new");
  await go("coupon", "coupon-calling");
  await go("plain", "plain-calling");
  for (const { saga, order } of ORDERS) {
    expect(await client.result(saga, order, { timeoutMs: WAIT_MS })).toHaveProperty("charge.terms");
    expect(bank.effectsOf(order)).toEqual(EFFECTS[saga]);
  }
  const ends = await rowsOf(
    "SELECT subject, envelope::text LIKE '%terms%' AS has_results FROM sagascope.event WHERE type = 'xsm.plain.transition.completed'",
  );
  expect(ends.map(({ has_results }) => has_results)).toEqual([false, false]);
  expect(await rowsOf("SELECT reason FROM sagascope.dead_letter")).toEqual([]);
});
