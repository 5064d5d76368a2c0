// What docs/how-to/upgrade.md says about lost events and repeated calls, shown with the payment guide's shop.
// An engine runs only while a test advances it, so whatever is sent before that is sent before the workers start.
import { describe, expect, it } from "vitest";
import { fromPromise, setup } from "xstate";
import {
  defineSaga,
  durableCall,
  fromXState,
  NonRetryableError,
} from "../../packages/sagascope/src/index.ts";
import { openShop } from "./payment-shop.mjs";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

const UNPAID = { state: "failed", charges: 0, refunds: 0, parcels: [], letters: [] };
const ASKING = { ...UNPAID, state: "steps.charge_wait" };
const SHIPPED = { ...UNPAID, state: "completed", charges: 1, parcels: ["home"] };
const REFUNDED = { ...UNPAID, charges: 1, refunds: 1 };

const refuseParcel = () => Promise.reject(new NonRetryableError("no such address"));
const start = ({ engine }, method) =>
  engine.client.start("order", "o-1", { customer: "cus_1", method, cents: 500 });
const cancel = ({ engine }) => engine.client.cancel("order", "o-1");

/** Place an order, and after `ageMs` restore a backup from before it. */
async function loseOrder(method, { ageMs = HOUR_MS, fault, onShip } = {}) {
  const shop = openShop({ onShip });
  const restore = shop.backUp();
  shop.stripe.faults.payment_intents = fault;
  await start(shop, method);
  await shop.engine.advance(ageMs);
  restore();
  return shop;
}

async function runWorkers(shop) {
  await shop.engine.advance(HOUR_MS);
  return shop.books();
}

describe("a start that is sent again", () => {
  it.each([
    ["pm_card", undefined, SHIPPED],
    ["pm_card", "500 after", SHIPPED],
    ["pm_declined", undefined, ASKING],
    ["pm_3ds", undefined, ASKING],
  ])("within 23 hours ends as before, for %s with the fault %s", async (method, fault, books) => {
    const shop = await loseOrder(method, { ageMs: 23 * HOUR_MS, fault });
    await start(shop, method);
    expect(await runWorkers(shop)).toEqual(books);
    expect(shop.stripe.books.payment_intents).toHaveLength(1);
  });

  it.each([undefined, "500 after"])("follows the debit that had the fault %s", async (fault) => {
    const shop = await loseOrder("pm_sepa", { fault });
    await start(shop, "pm_sepa");
    await shop.engine.advance(5 * DAY_MS);
    shop.settle("payment_intents", "succeeded");
    await shop.notify();
    expect(await shop.books()).toEqual(SHIPPED);
  });

  it.each([
    ["with", SHIPPED],
    ["without", { ...UNPAID, charges: 1, parcels: ["home"] }],
  ])("%s the second card that has paid charges nothing more", async (sent, books) => {
    const shop = openShop();
    const restore = shop.backUp();
    await start(shop, "pm_declined");
    await shop.payAgain("pm_card");
    await shop.engine.advance(HOUR_MS);
    restore();
    await start(shop, "pm_declined");
    if (sent === "with") await shop.payAgain("pm_card");
    await shop.engine.advance(4 * DAY_MS);
    expect(await shop.books()).toEqual(books);
  });

  it("does not ship an order that was refunded, or refund it again", async () => {
    const refusals = [refuseParcel];
    const shop = await loseOrder("pm_card", { onShip: () => refusals.pop()?.() });
    await start(shop, "pm_card");
    expect(await runWorkers(shop)).toEqual(REFUNDED);
  });

  it("charges twice once Stripe has forgotten the key, without a dead letter", async () => {
    const shop = await loseOrder("pm_card", { ageMs: DAY_MS });
    await start(shop, "pm_card");
    expect(await runWorkers(shop)).toEqual({ ...SHIPPED, charges: 2 });
  });

  it("with its cancellation refunds the earlier debit", async () => {
    const shop = await loseOrder("pm_sepa");
    await start(shop, "pm_sepa");
    await cancel(shop);
    shop.settle("payment_intents", "succeeded");
    expect(await runWorkers(shop)).toEqual(REFUNDED);
  });

  it("ships under the same key, although the charge needed a retry only the first time", async () => {
    const shop = await loseOrder("pm_card", { fault: "503 before" });
    await start(shop, "pm_card");
    expect(await runWorkers(shop)).toEqual(SHIPPED);
  });
});

describe("an order in the backup", () => {
  it("is charged twice after a day if its charge had not begun", async () => {
    const shop = openShop();
    await start(shop, "pm_card");
    const restore = shop.backUp();
    await shop.engine.advance(DAY_MS);
    restore();
    expect(await runWorkers(shop)).toEqual({ ...SHIPPED, charges: 2 });
  });

  it("whose charge had not begun is charged again although it is cancelled, and refunded once", async () => {
    const shop = openShop();
    await start(shop, "pm_card");
    const restore = shop.backUp();
    await shop.engine.advance(DAY_MS);
    restore();
    await cancel(shop);
    expect(await runWorkers(shop)).toEqual({ ...REFUNDED, charges: 2, parcels: ["home"] });
  });

  it("is charged once after three days if its charge was in flight", async () => {
    const shop = openShop();
    let restore;
    shop.stripe.beforeResponse = async () => {
      restore ??= shop.backUp();
    };
    await start(shop, "pm_card");
    await shop.engine.advance(3 * DAY_MS);
    restore();
    expect(await runWorkers(shop)).toMatchObject({ state: "completed", charges: 1, letters: [] });
  });

  /** A backup has a pending debit, which succeeds three days later, after `meanwhile`. */
  async function restorePendingDebit(meanwhile) {
    const shop = openShop();
    await start(shop, "pm_sepa");
    await shop.engine.advance(HOUR_MS);
    const restore = shop.backUp();
    await meanwhile?.(shop);
    await shop.engine.advance(3 * DAY_MS);
    shop.settle("payment_intents", "succeeded");
    return { shop, restore };
  }

  it("is charged once after three days if its debit was pending", async () => {
    const { shop, restore } = await restorePendingDebit();
    await shop.notify();
    restore();
    expect(await runWorkers(shop)).toEqual(SHIPPED);
  });

  it.each([
    ["before", REFUNDED],
    ["after", SHIPPED],
  ])("whose cancellation is sent again %s the workers start", async (when, books) => {
    const { shop, restore } = await restorePendingDebit(cancel);
    restore();
    if (when === "after") {
      await runWorkers(shop);
      await expect(cancel(shop)).rejects.toMatchObject({ reason: "too_late" });
    } else await cancel(shop);
    expect(await runWorkers(shop)).toEqual(books);
  });

  it("is refunded although it has shipped, if a cancellation that came too late is sent again", async () => {
    const { shop, restore } = await restorePendingDebit();
    await shop.notify();
    restore();
    await cancel(shop);
    expect(await runWorkers(shop)).toEqual({ ...REFUNDED, parcels: ["home"] });
  });

  it("is refunded once if its refund's key has been forgotten", async () => {
    const { shop, restore } = await restorePendingDebit(cancel);
    await shop.notify();
    await shop.engine.advance(2 * DAY_MS);
    restore();
    await cancel(shop);
    expect(await runWorkers(shop)).toEqual(REFUNDED);
  });
});

describe("a saga that waits for an event", () => {
  /** A backup has a saga that waits a day for its approval. It is approved, charges, and is restored after `ageMs`. */
  async function loseApproval(ageMs) {
    const keys = [];
    const expense = defineSaga("expense")
      .waitFor("approval", { event: "APPROVE", timeoutMs: DAY_MS })
      .step("charge", { invoke: async ({ idempotencyKey }) => keys.push(idempotencyKey) })
      .machine();
    const shop = openShop({ machines: [expense] });
    const approve = () => shop.engine.client.send(expense, "e-1", { type: "APPROVE" });
    await shop.engine.client.start(expense, "e-1", {});
    await shop.engine.advance(0);
    const restore = shop.backUp();
    await approve();
    await shop.engine.advance(ageMs);
    restore();
    await approve();
    await shop.engine.advance(HOUR_MS);
    const { states } = await shop.engine.findInstance("expense", "e-1");
    return { keys, states, letters: (await shop.engine.openLetters()).map(({ reason }) => reason) };
  }

  it("repeats its next call under the same key, if the event is sent again before the timeout", async () => {
    const key = "expense/e-1/charge/1";
    expect(await loseApproval(HOUR_MS)).toEqual({
      keys: [key, key],
      states: ["completed"],
      letters: [],
    });
  });

  it("times out if its timer is overdue, although the event is sent before the workers start", async () => {
    expect(await loseApproval(2 * DAY_MS)).toMatchObject({
      states: ["failed"],
      letters: ["unused_event"],
    });
  });
});

describe("a repeated call", () => {
  it("keeps its key if the restore has lost the retry of a paused step", async () => {
    const shop = openShop();
    const restore = shop.backUp();
    shop.stripe.faults.payment_intents = "outage after";
    await start(shop, "pm_card");
    await shop.engine.advance(HOUR_MS);
    shop.stripe.isDown = false;
    await shop.operate({ kind: "resume" });
    restore();
    await start(shop, "pm_card");
    expect(await runWorkers(shop)).toEqual(SHIPPED);
  });

  it("gets another key in a restart that follows another history", async () => {
    const refusals = [refuseParcel, refuseParcel];
    const shop = openShop({ onShip: () => refusals.pop()?.() });
    await start(shop, "pm_card");
    await shop.engine.advance(HOUR_MS);
    const restore = shop.backUp();
    await shop.operate({ kind: "restart" });
    await shop.operate({ kind: "restart" });
    expect(await shop.books()).toEqual({ ...SHIPPED, charges: 3, refunds: 2 });
    restore();
    await shop.operate({ kind: "restart" });
    // The first restart has its earlier key, and finds its refund. The ledger knows nothing of the second.
    expect(await shop.books()).toEqual({ ...REFUNDED, charges: 3, refunds: 2, parcels: ["home"] });
    await shop.operate({ kind: "restart" });
    expect(await shop.books()).toEqual({
      ...SHIPPED,
      charges: 4,
      refunds: 2,
      parcels: ["home", "home"],
    });
  });

  it.each([
    ["the same events", ["ADD", "PAY"], 1],
    ["fewer events", ["PAY"], 2],
  ])("of a machine keeps its key only with the same history: %s", async (_, resent, count) => {
    const keys = new Set();
    const charge = fromPromise(async ({ self }) => void keys.add(durableCall(self).idempotencyKey));
    const machine = setup({ actors: { charge } }).createMachine({
      id: "basket",
      initial: "empty",
      states: {
        empty: { on: { ADD: "filled", PAY: "paying" } },
        filled: { on: { PAY: "paying" } },
        paying: { invoke: { src: "charge", onDone: "paid" } },
        paid: { type: "final" },
      },
    });
    const shop = openShop({ machines: [fromXState(machine)] });
    const restore = shop.backUp();
    for (const types of [["ADD", "PAY"], resent]) {
      restore();
      await shop.engine.client.start("basket", "b-1", {});
      for (const type of types) await shop.engine.client.send("basket", "b-1", { type });
      await shop.engine.advance(HOUR_MS);
    }
    expect(keys.size).toBe(count);
  });
});
