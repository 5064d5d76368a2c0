import { describe, expect, it } from "vitest";
import { assertVerified } from "../../packages/core/src/testing/kit/assert-verified.ts";
import { NonRetryableError } from "../../packages/sagascope/src/index.ts";
import { openShop } from "./payment-shop.mjs";

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

const UNPAID = { state: "failed", charges: 0, refunds: 0, parcels: [], letters: [] };
const WAITING = { ...UNPAID, state: "steps.charge" };
const ASKING = { ...UNPAID, state: "steps.charge_wait" };
const SHIPPED = { ...UNPAID, state: "completed", charges: 1, parcels: ["home"] };
const REFUNDING = { ...UNPAID, state: "compensating.charge", charges: 1 };
const REFUNDED = { ...UNPAID, charges: 1, refunds: 1 };
const NOT_REFUNDED = { ...REFUNDING, state: "compensationFailed", letters: ["dead_letter_state"] };

const refuseParcel = () => Promise.reject(new NonRetryableError("no such address"));

/** Check out, and let a second pass. The other options are set on the stand-in. */
async function placeOrder(method, { onShip, ...settings } = {}) {
  const shop = openShop({ onShip });
  Object.assign(shop.stripe, settings);
  const page = await shop.checkOut(method);
  await shop.engine.advance(1_000);
  return { ...shop, page };
}

it("the guide's sagas pass verification", () => {
  expect(() => assertVerified(openShop().project)).not.toThrow();
});

/** End an outage of Stripe after three days. The clock jumps over most of them, which would hold thousands of equal probes. */
async function waitOutWeekend({ engine, stripe, books }) {
  await engine.advance(15 * MINUTE_MS);
  engine.clock.advance(3 * DAY_MS);
  await engine.advance(5 * MINUTE_MS);
  expect((await books()).letters).toEqual([]);
  stripe.isDown = false;
  await engine.advance(5 * MINUTE_MS);
}

describe("a card", () => {
  it.each([
    ["pm_card", undefined, "/paid", SHIPPED],
    ["pm_card", "500 after", "/paid", SHIPPED],
    ["pm_declined", undefined, "/another-card", ASKING],
    ["pm_declined", "500 after", "/another-card", ASKING],
    ["pm_removed", undefined, "/another-card", ASKING],
  ])("%s with the fault %s leads to %s after one request", async (method, fault, page, books) => {
    const shop = await placeOrder(method, { faults: { payment_intents: fault } });
    expect([shop.page, await shop.books()]).toEqual([page, books]);
    expect(shop.stripe.posts.payment_intents).toBe(1);
  });

  it("is charged its amount once if the customer submits twice", async () => {
    const shop = await placeOrder("pm_card");
    expect(await shop.checkOut("pm_card")).toBe("/paid");
    await shop.engine.advance(HOUR_MS);
    expect(await shop.books()).toEqual(SHIPPED);
    expect(shop.stripe.books.payment_intents).toMatchObject([{ amount: 500 }]);
  });

  it.each(["outage after", "outage before"])(
    "is charged once after '%s' and a weekend, with a forgotten key and without a person",
    async (fault) => {
      const shop = await placeOrder("pm_card", { faults: { payment_intents: fault } });
      await waitOutWeekend(shop);
      expect([shop.page, await shop.books()]).toEqual(["/processing", SHIPPED]);
    },
  );

  it("is charged once after lasting errors and a resume with a forgotten key", async () => {
    const shop = await placeOrder("pm_card", { faults: { payment_intents: "500 before" } });
    await shop.engine.advance(3 * DAY_MS);
    expect([shop.page, (await shop.books()).letters]).toEqual(["/processing", ["paused"]]);
    await shop.operate({ kind: "resume" });
    expect(await shop.books()).toEqual(SHIPPED);
  });

  it("is not taken for declined while its payment has its first status", async () => {
    const shop = await placeOrder("pm_card", { faults: { payment_intents: "500 unconfirmed" } });
    await shop.engine.advance(MINUTE_MS);
    expect([shop.page, await shop.books()]).toEqual(["/processing", WAITING]);
    shop.settle("payment_intents", "succeeded");
    await shop.engine.advance(HOUR_MS);
    expect(await shop.books()).toEqual(SHIPPED);
  });

  it("is charged again for a subject that is reused after a purge", async () => {
    const [earlier] = (await placeOrder("pm_card")).stripe.books.payment_intents;
    const shop = openShop();
    shop.stripe.books.payment_intents.push(earlier);
    await shop.engine.advance(90 * DAY_MS);
    shop.stripe.faults.payment_intents = "503 before";
    expect(await shop.checkOut("pm_card")).toBe("/paid");
    await shop.engine.advance(HOUR_MS);
    expect(await shop.books()).toEqual({ ...SHIPPED, charges: 2 });
    expect(shop.stripe.books.payment_intents[1].metadata).toEqual(earlier.metadata);
  });
});

describe("3-D Secure", () => {
  const BANK = "https://bank.example/payment_intents_1";

  it.each([
    ["succeeded", "/paid", SHIPPED],
    ["requires_payment_method", "/another-card", ASKING],
    ["requires_action", BANK, WAITING],
  ])("that is %s when the customer returns leads to %s", async (status, page, books) => {
    const shop = await placeOrder("pm_3ds");
    expect([shop.page, await shop.books()]).toEqual([BANK, WAITING]);
    shop.settle("payment_intents", status);
    expect(await shop.guide.onReturn("o-1")).toBe(page);
    await shop.engine.advance(1_000);
    expect(await shop.books()).toEqual(books);
  });

  it.each([1, 2])("that is passed never leads back to the bank if %i reads fail", async (count) => {
    const shop = await placeOrder("pm_3ds");
    shop.settle("payment_intents", "succeeded");
    shop.stripe.failingReads = count;
    expect(await shop.guide.onReturn("o-1")).toBe("/processing");
    await shop.engine.advance(MINUTE_MS);
    expect(await shop.books()).toEqual(SHIPPED);
  });

  it("redirects the customer although Stripe's response was lost", async () => {
    const shop = await placeOrder("pm_3ds", { faults: { payment_intents: "500 after" } });
    expect([shop.page, shop.stripe.posts.payment_intents]).toEqual([BANK, 1]);
  });

  it("that is abandoned is cancelled at Stripe after 30 minutes", async () => {
    const shop = await placeOrder("pm_3ds");
    await shop.engine.advance(29 * MINUTE_MS);
    expect(await shop.books()).toEqual(WAITING);
    await shop.engine.advance(MINUTE_MS);
    expect(await shop.books()).toEqual(ASKING);
    expect(shop.stripe.books.payment_intents).toMatchObject([{ status: "canceled" }]);
  });
});

describe("a SEPA debit", () => {
  it.each([
    ["succeeded", SHIPPED],
    ["requires_payment_method", ASKING],
  ])("waits for five days, and ends when it is %s", async (status, books) => {
    const shop = await placeOrder("pm_sepa");
    await shop.engine.advance(5 * DAY_MS);
    expect([shop.page, await shop.books()]).toEqual(["/processing", WAITING]);
    shop.settle("payment_intents", status);
    await shop.notify();
    expect([await shop.books(), shop.stripe.posts.payment_intents]).toEqual([books, 1]);
  });

  it("is read by its id, about once an hour", async () => {
    const shop = await placeOrder("pm_sepa");
    await shop.engine.advance(5 * DAY_MS);
    expect(shop.stripe.reads.list).toBe(0);
    expect(shop.stripe.reads.retrieve).toBeLessThan(160);
  });

  it("of a restarted order is not taken for the refunded one", async () => {
    const refusals = [refuseParcel];
    const shop = await placeOrder("pm_sepa", { onShip: () => refusals.pop()?.() });
    shop.settle("payment_intents", "succeeded");
    await shop.notify();
    shop.stripe.faults.payment_intents = "500 after";
    await shop.operate({ kind: "restart" });
    expect(await shop.books()).toEqual({ ...WAITING, charges: 1, refunds: 1 });
    shop.settle("payment_intents", "succeeded");
    await shop.notify();
    expect(await shop.books()).toEqual({ ...SHIPPED, charges: 2, refunds: 1 });
  });

  it("of a cancelled order is refunded once it has succeeded", async () => {
    const shop = await placeOrder("pm_sepa");
    await shop.engine.client.cancel("order", "o-1");
    await shop.engine.advance(DAY_MS);
    expect(await shop.books()).toEqual(WAITING);
    shop.settle("payment_intents", "succeeded");
    await shop.notify();
    expect([await shop.guide.onReturn("o-1"), await shop.books()]).toEqual([
      "/cancelled",
      REFUNDED,
    ]);
  });

  it("pauses after 21 days, and a retry waits again without a second debit", async () => {
    const shop = await placeOrder("pm_sepa");
    await shop.engine.advance(21 * DAY_MS);
    expect((await shop.books()).letters).toEqual(["paused"]);
    expect((await shop.ledger()).error.code).toBe("PENDING_EXPIRED");
    await shop.operate({ kind: "resume" });
    expect(await shop.books()).toEqual(WAITING);
    shop.settle("payment_intents", "succeeded");
    await shop.notify();
    expect([await shop.books(), shop.stripe.posts.payment_intents]).toEqual([SHIPPED, 1]);
  });
});

describe("another card", () => {
  const paymentsOf = ({ stripe }) =>
    stripe.books.payment_intents.map(({ metadata, status }) => `${metadata.key.at(-1)} ${status}`);

  /** The ways in which a first payment is refused: at once, or after it was pending. */
  const REFUSALS = {
    "a decline": () => placeOrder("pm_declined"),
    "a decline that only the lookup finds": () =>
      placeOrder("pm_declined", { faults: { payment_intents: "500 after" } }),
    async "an abandoned check"() {
      const shop = await placeOrder("pm_3ds");
      await shop.engine.advance(HOUR_MS);
      return shop;
    },
    async "a refused debit"() {
      const shop = await placeOrder("pm_sepa");
      await shop.engine.advance(5 * DAY_MS);
      expect(shop.cardRequests).toEqual([]);
      shop.settle("payment_intents", "requires_payment_method");
      await shop.notify();
      return shop;
    },
  };

  describe.each(Object.keys(REFUSALS))("after %s", (refusal) => {
    it.each([undefined, "500 after", "503 before"])(
      "pays once with the fault %s",
      async (fault) => {
        const shop = await REFUSALS[refusal]();
        shop.stripe.faults.payment_intents = fault;
        expect(await shop.payAgain("pm_card")).toBe("/paid");
        await shop.engine.advance(HOUR_MS);
        expect([await shop.books(), shop.cardRequests]).toEqual([SHIPPED, ["o-1"]]);
        expect(paymentsOf(shop).slice(1)).toEqual(["2 succeeded"]);
      },
    );
  });

  it("may itself be pending, and is not failed by the first card's webhook", async () => {
    const shop = await placeOrder("pm_declined");
    expect(await shop.payAgain("pm_3ds")).toBe("https://bank.example/payment_intents_2");
    await shop.notify(shop.stripe.events);
    expect(await shop.books()).toEqual(WAITING);
    shop.settle("payment_intents", "succeeded");
    await shop.notify();
    expect(await shop.books()).toEqual(SHIPPED);
  });

  it("uses one round if its form is sent twice, and the third decline ends the order", async () => {
    const shop = await placeOrder("pm_declined");
    const pages = [];
    for (const form of ["a", "a", "b"]) pages.push(await shop.payAgain("pm_declined", form));
    expect(pages).toEqual(["/another-card", "/another-card", "/declined"]);
    expect([await shop.books(), paymentsOf(shop).length]).toEqual([UNPAID, 3]);
  });

  it("is awaited for three days", async () => {
    const shop = await placeOrder("pm_declined");
    await shop.engine.advance(3 * DAY_MS - MINUTE_MS);
    expect(await shop.books()).toEqual(ASKING);
    await shop.engine.advance(MINUTE_MS);
    expect([await shop.guide.onReturn("o-1"), await shop.books()]).toEqual(["/declined", UNPAID]);
  });

  it("is not charged while a debit is pending, and becomes a dead letter if that succeeds", async () => {
    const shop = await placeOrder("pm_sepa");
    expect(await shop.payAgain("pm_card")).toBe("/processing");
    shop.settle("payment_intents", "succeeded");
    await shop.notify();
    expect(await shop.books()).toEqual({ ...SHIPPED, letters: ["unused_event"] });
  });

  it("is the one that is refunded if the carrier refuses the parcel", async () => {
    const shop = await placeOrder("pm_declined", { onShip: refuseParcel });
    await shop.payAgain("pm_card");
    await shop.engine.advance(HOUR_MS);
    expect(await shop.books()).toEqual(REFUNDED);
    expect(shop.stripe.books.refunds).toMatchObject([{ payment_intent: "payment_intents_2" }]);
  });
});

describe("a webhook", () => {
  const UNNOTICED = { ...WAITING, charges: 1 };

  /** A debit that has succeeded after a day, which the order has yet to learn. */
  async function paidDebit() {
    const shop = await placeOrder("pm_sepa");
    await shop.engine.advance(DAY_MS);
    shop.settle("payment_intents", "succeeded");
    return shop;
  }

  it("that arrives before Stripe's response is not lost", async () => {
    const shop = openShop();
    shop.stripe.beforeResponse = async () => {
      shop.settle("payment_intents", "succeeded");
      await shop.deliver(shop.stripe.events.at(-1));
    };
    await shop.checkOut("pm_sepa");
    await shop.engine.advance(1_000);
    expect(await shop.books()).toEqual(SHIPPED);
  });

  it("may be doubled and reordered, also after the order has ended", async () => {
    const shop = await paidDebit();
    const [processing, succeeded] = shop.stripe.events;
    for (let round = 0; round < 2; round += 1) {
      await shop.notify([succeeded, succeeded, processing]);
      expect(await shop.books()).toEqual(SHIPPED);
    }
  });

  it("that is lost delays the order by at most an hour", async () => {
    const shop = await paidDebit();
    await shop.notify([]);
    expect(await shop.books()).toEqual(UNNOTICED);
    await shop.engine.advance(HOUR_MS);
    expect(await shop.books()).toEqual(SHIPPED);
  });

  it("with a wrong or missing signature is refused, and does nothing", async () => {
    const shop = await paidDebit();
    shop.stripe.dispute(shop.stripe.books.payment_intents[0]);
    for (const event of shop.stripe.events) {
      expect(await shop.deliver(event, "whsec_other")).toBe(400);
      const unsigned = shop.stripe.requestOf(event);
      unsigned.headers.delete("stripe-signature");
      expect((await shop.guide.onWebhook(unsigned)).status).toBe(400);
    }
    await shop.notify([]);
    expect([await shop.books(), shop.reports]).toEqual([UNNOTICED, []]);
  });

  it("of a payment that is not the shop's is accepted, and does nothing", async () => {
    const shop = await paidDebit();
    const event = shop.stripe.events.at(-1);
    event.data.object.metadata = {};
    expect(await shop.deliver(event)).toBe(204);
    await shop.notify([]);
    expect(await shop.books()).toEqual(UNNOTICED);
  });

  it.each([
    ["another service", { saga: "subscription", subject: "o-1", key: "subscription/o-1/charge/1" }],
    ["a service with other subjects", { saga: "subscription", subject: "a\nb", key: "" }],
    ["an unknown order", { saga: "order", subject: "o-2", key: "order/o-2/charge/1" }],
  ])("for %s is accepted, and does nothing", async (_, metadata) => {
    const shop = await paidDebit();
    const event = shop.stripe.events.at(-1);
    event.data.object.metadata = metadata;
    expect(await shop.deliver(event)).toBe(204);
    await shop.notify([]);
    expect(await shop.books()).toEqual(UNNOTICED);
    expect(await shop.engine.findInstance("order", "o-2")).toBeUndefined();
  });
});

describe("a payment that is taken back before it ships", () => {
  const CHECKING = { ...UNPAID, state: "steps.checkPayment", charges: 1, letters: ["paused"] };

  /** An order that has paused without learning of its payment. It is retried after `change`. */
  async function retryAfter(change) {
    const shop = await placeOrder("pm_card", { faults: { payment_intents: "outage after" } });
    await shop.engine.advance(HOUR_MS);
    shop.stripe.isDown = false;
    change(shop.stripe, shop.stripe.books.payment_intents[0]);
    await shop.operate({ kind: "resume" });
    return shop;
  }

  const refundAll = (status) => (stripe, payment) => stripe.refundByHand(payment, 500, status);
  const refundPart = (stripe, payment) => stripe.refundByHand(payment, 100);
  const dispute = (stripe, payment) => stripe.dispute(payment);

  async function cancel(shop) {
    await shop.engine.client.cancel("order", "o-1");
    await shop.engine.advance(HOUR_MS);
  }

  it.each([
    ["succeeded", "undone", REFUNDED],
    ["failed", "applied", SHIPPED],
    ["canceled", "applied", SHIPPED],
  ])("by a refund that has %s leaves the charge %s", async (status, state, books) => {
    const shop = await retryAfter(refundAll(status));
    expect([await shop.books(), (await shop.ledger()).state]).toEqual([books, state]);
  });

  it("by more refunds than fit on a page fails the order", async () => {
    const shop = await retryAfter((stripe, payment) => {
      for (let count = 0; count < 125; count += 1) stripe.refundByHand(payment, 4);
    });
    expect(await shop.books()).toEqual({ ...REFUNDED, refunds: 125 });
    expect(await shop.guide.onReturn("o-1")).toBe("/cancelled");
  });

  it.each([
    ["succeeded", REFUNDED],
    ["failed", NOT_REFUNDED],
  ])("by a pending refund waits until that has %s", async (status, books) => {
    const shop = await retryAfter(refundAll("pending"));
    expect(await shop.books()).toEqual(REFUNDING);
    shop.settle("refunds", status);
    await shop.engine.advance(HOUR_MS);
    expect([await shop.books(), shop.stripe.books.refunds.length]).toEqual([books, 1]);
  });

  it.each([
    ["a partial refund", refundPart, 1],
    ["a dispute", dispute, 0],
  ])("by %s pauses the order, and a skip ships it", async (_, change, refunds) => {
    const shop = await retryAfter(change);
    expect(await shop.books()).toEqual({ ...CHECKING, refunds });
    await shop.operate({ kind: "skip" });
    expect(await shop.books()).toEqual({ ...SHIPPED, refunds });
  });

  it("by a partial refund gets the rest back if the order is cancelled", async () => {
    const shop = await retryAfter(refundPart);
    await cancel(shop);
    expect(await shop.books()).toEqual({ ...REFUNDED, refunds: 2 });
    expect(shop.stripe.books.refunds).toMatchObject([{ amount: 100 }, { amount: 400 }]);
  });

  it("by a dispute is not refunded if the order is cancelled", async () => {
    const shop = await retryAfter(dispute);
    await cancel(shop);
    expect(await shop.books()).toEqual(NOT_REFUNDED);
    expect(JSON.stringify(await shop.engine.openLetters())).toContain('"code":"charge_disputed"');
    await shop.operate({ kind: "skip", answer: "undone" });
    expect(await shop.books()).toEqual({ ...UNPAID, charges: 1 });
  });

  it("is not assumed while Stripe cannot be asked", async () => {
    const shop = await placeOrder("pm_card", { failingReads: Infinity });
    await shop.engine.advance(HOUR_MS);
    expect([shop.page, await shop.books()]).toEqual(["/paid", CHECKING]);
    shop.stripe.failingReads = 0;
    await shop.operate({ kind: "resume" });
    expect(await shop.books()).toEqual(SHIPPED);
  });
});

describe("a refund", () => {
  const refundOrder = (settings) => placeOrder("pm_card", { onShip: refuseParcel, ...settings });

  it.each([undefined, "500 after"])("is made once after the fault %s", async (fault) => {
    const shop = await refundOrder({ faults: { refunds: fault } });
    expect([await shop.books(), shop.stripe.posts.refunds]).toEqual([REFUNDED, 1]);
  });

  it.each(["outage after", "outage before"])(
    "is made once after '%s' and a weekend",
    async (fault) => {
      const shop = await refundOrder({ faults: { refunds: fault } });
      await waitOutWeekend(shop);
      expect(await shop.books()).toEqual(REFUNDED);
    },
  );

  it.each([
    ["pending", "succeeded", "undone", REFUNDED],
    ["pending", "failed", "applied", NOT_REFUNDED],
    ["requires_action", "canceled", "applied", NOT_REFUNDED],
  ])("that is %s and then %s leaves the charge %s", async (refundStatus, last, state, books) => {
    const shop = await refundOrder({ refundStatus });
    await shop.engine.advance(2 * DAY_MS);
    expect(await shop.books()).toEqual(REFUNDING);
    shop.settle("refunds", last);
    await shop.notify();
    expect([await shop.books(), (await shop.ledger()).state]).toEqual([books, state]);
    expect(shop.stripe.posts.refunds).toBe(1);
  });

  it("that fails at once has a dead letter, until an operator has paid the customer", async () => {
    const shop = await refundOrder({ refundStatus: "failed" });
    await shop.engine.advance(MINUTE_MS);
    expect([await shop.books(), (await shop.ledger()).state]).toEqual([NOT_REFUNDED, "applied"]);
    await shop.operate({ kind: "skip", answer: "undone" });
    expect(await shop.books()).toEqual({ ...UNPAID, charges: 1 });
  });

  it("whose request was lost is not confused with a partial refund by hand", async () => {
    const shop = await placeOrder("pm_card", {
      faults: { refunds: "outage before" },
      onShip: refuseParcel,
    });
    shop.stripe.refundByHand(shop.stripe.books.payment_intents[0], 100);
    await waitOutWeekend(shop);
    expect(await shop.books()).toEqual({ ...REFUNDED, refunds: 2 });
  });

  it("of an unknown outcome fails until the provider has been asked", async () => {
    const shop = await placeOrder("pm_card", { faults: { payment_intents: "outage after" } });
    await shop.engine.client.cancel("order", "o-1");
    await shop.engine.advance(3 * DAY_MS);
    shop.stripe.isDown = false;
    for (const kind of ["replay", "lookup"]) {
      await shop.onLetter(kind);
      expect(await shop.books()).toEqual({ ...UNPAID, charges: 1, letters: ["unknown_outcome"] });
    }
    await shop.onLetter("replay");
    expect([await shop.books(), shop.stripe.posts.refunds]).toEqual([REFUNDED, 1]);
  });
});

describe("a reversal after success", () => {
  const twice = ({ stripe }) => [stripe.events.at(-1), stripe.events.at(-1)];

  it("by a dispute is reported once, and leaves the order as it was", async () => {
    const shop = await placeOrder("pm_card");
    shop.stripe.dispute(shop.stripe.books.payment_intents[0]);
    await shop.notify(twice(shop));
    await shop.engine.advance(30 * DAY_MS);
    await shop.notify();
    expect(shop.reports).toEqual(["charge.dispute.created dispute_of_payment_intents_1"]);
    expect([await shop.books(), (await shop.ledger()).state]).toEqual([SHIPPED, "applied"]);
  });

  it("by a failed refund is reported once, although the ledger says undone", async () => {
    const shop = await placeOrder("pm_card", { onShip: refuseParcel });
    shop.settle("refunds", "failed");
    await shop.notify(twice(shop));
    expect(shop.reports).toEqual(["refund.failed refunds_1"]);
    expect([(await shop.books()).letters, (await shop.ledger()).state]).toEqual([[], "undone"]);
  });

  it("by a failed refund from Stripe's dashboard is reported", async () => {
    const shop = await placeOrder("pm_card");
    shop.stripe.refundByHand(shop.stripe.books.payment_intents[0], 100, "failed");
    await shop.notify();
    expect(shop.reports).toEqual(["refund.failed refunds_1"]);
  });

  it.each([
    ["another service", { saga: "subscription", subject: "s-1" }],
    ["no saga", {}],
  ])("of a payment of %s is accepted, and not reported", async (_, metadata) => {
    const shop = await placeOrder("pm_card");
    const payment = Object.assign(shop.stripe.books.payment_intents[0], { metadata });
    shop.stripe.refundByHand(payment, 100, "failed");
    shop.stripe.dispute(payment);
    for (const event of shop.stripe.events.slice(-2)) expect(await shop.deliver(event)).toBe(204);
    await shop.notify([]);
    expect(shop.reports).toEqual([]);
  });

  it("of a charge without a payment intent is accepted, and not reported", async () => {
    const shop = openShop();
    shop.stripe.dispute({ id: null });
    expect(await shop.deliver(shop.stripe.events[0])).toBe(204);
    await shop.notify([]);
    expect(shop.reports).toEqual([]);
  });

  it("is not acknowledged until Stripe has said whose payment it concerns", async () => {
    const shop = await placeOrder("pm_card");
    shop.stripe.dispute(shop.stripe.books.payment_intents[0]);
    shop.stripe.failingReads = 1;
    await expect(shop.notify()).rejects.toThrow("api_error");
    await shop.notify();
    expect(shop.reports).toHaveLength(1);
  });
});

describe("an address change", () => {
  it("gets a yes until the address is locked, and then a no", async () => {
    const answers = [];
    const change = async (to) => answers.push(await shop.guide.changeAddress("o-1", to));
    const shop = await placeOrder("pm_sepa", { onShip: () => change("during the shipment") });
    await change("office");
    await change("cottage");
    shop.settle("payment_intents", "succeeded");
    await shop.notify();
    await change("after the shipment");
    expect(answers).toEqual([true, true, false, false]);
    expect(await shop.books()).toEqual({ ...SHIPPED, parcels: ["cottage"] });
  });

  it("after the carrier's refusal applies to a restart", async () => {
    const refusals = [refuseParcel];
    const shop = await placeOrder("pm_card", { onShip: () => refusals.pop()?.() });
    expect(await shop.guide.changeAddress("o-1", "office")).toBe(true);
    await shop.operate({ kind: "restart" });
    expect(await shop.books()).toEqual({ ...SHIPPED, charges: 2, refunds: 1, parcels: ["office"] });
  });
});
