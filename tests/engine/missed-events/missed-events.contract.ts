import { expect, it, vi } from "vitest";
import { assign } from "xstate";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import type { Backend } from "../simulation/worker.ts";
import { createProvider, openOrder, orderOf, startOrder, WAIT_MS } from "./payment-shop.ts";

/** The start, the reservation and the early payment are a revision each. */
const REVISION_WITH_PAYMENT = 3;

const refusal = (text: string) => ({ refusals: [expect.stringContaining(text)] });

/** An order whose payment arrives after its wait has timed out. */
export async function payLate(backend: Backend, options?: Parameters<typeof orderOf>[1]) {
  const provider = createProvider();
  const shop = await startOrder(backend, orderOf(provider, options));
  await shop.pass(WAIT_MS);
  await shop.pay("p-1");
  return { ...shop, provider, letterId: (await shop.missed())[0]?.deadLetterId };
}

export function missedEventsContract(open: () => Promise<Backend>): void {
  it("a late payment needs a decision, and its replay refunds it once", async () => {
    const backend = await open();
    const { provider, letterId, ...shop } = await payLate(backend);
    expect(await shop.status()).toBe("needs_decision");
    expect(await shop.missed()).toMatchObject([
      { step: "payment", state: "unknown", hasSucceeded: true },
    ]);
    expect((await backend.diagnose("o-1")).diagnosis).toMatchObject({
      lead: "Step payment missed the event PAID, which has not been compensated.",
      causes: [{ actions: [{ kind: "replay" }, { kind: "resolve", answers: ["kept", "undone"] }] }],
    });

    const dryRun = await shop.settle("replay", letterId, { dryRun: true });
    expect(dryRun).toMatchObject({
      refusals: [],
      warnings: [],
      effects: [{ src: "compensate_payment" }],
    });
    expect(provider.refunded()).toEqual([]);

    await shop.settle("replay", letterId);
    expect(provider.results).toEqual([{ payment: "p-1" }]);
    expect(await shop.settle("replay", letterId)).toMatchObject(refusal("resolved already"));
    await shop.settle("replay", letterId, { force: true });
    await shop.pay("p-1");
    expect(provider.refunded()).toEqual(["p-1"]);
    expect([await shop.status(), await shop.letters()]).toEqual(["compensated", []]);
    expect(await shop.missed()).toMatchObject([{ state: "undone" }]);
  });

  it("a refund whose response was lost is repeated with its key and the event's data", async () => {
    const backend = await open();
    const { provider, letterId, ...shop } = await payLate(backend, {
      wait: { event: ["PAID", "WIRED"] },
    });
    provider.faults.set("refund", "lost");
    await shop.settle("replay", letterId);
    expect(await shop.status()).toBe("outcome_unknown");
    expect((await backend.diagnose("o-1")).diagnosis?.lead).toBe(
      "Step payment missed the event PAID, and its compensation failed (hang up).",
    );
    provider.faults.clear();
    await shop.settle("replay", letterId);
    expect(provider.results.at(-1)).toEqual({ event: "PAID", data: { payment: "p-1" } });
    expect([provider.refunded(), await shop.status()]).toEqual([["p-1"], "compensated"]);
  });

  it("a late payment can be kept or undone by hand, but did have an effect", async () => {
    const { provider, letterId, ...shop } = await payLate(await open());
    const answer = (answer: "no-effect" | "kept" | "undone") =>
      shop.settle("resolve", letterId, { answer });
    expect(await answer("no-effect")).toMatchObject(refusal("it took effect"));
    expect(await shop.operate({ kind: "restart" })).not.toMatchObject({ refusals: [] });
    await answer("kept");
    expect(await shop.status()).toBe("effect_remains");
    await answer("undone");
    expect([provider.refunded(), await shop.status()]).toEqual([[], "compensated"]);
  });

  it("a kept payment that the restarted saga has taken is not refunded", async () => {
    const { provider, letterId, ...shop } = await payLate(await open());
    await shop.settle("resolve", letterId, { answer: "kept" });
    const restart = await shop.operate({ kind: "restart" });
    expect(restart.warnings).toContain("step 'payment' waits for its event again");
    await shop.pay("p-1", "sent again");
    expect(await shop.status()).toBe("completed");
    expect((await shop.settle("replay", letterId)).refusals).toContainEqual(
      expect.stringContaining("has taken an event with equal data"),
    );
    expect(provider.refunded()).toEqual([]);
  });

  it("a payment that an earlier run has refunded is not refunded again under a new id", async () => {
    const provider = createProvider();
    provider.faults.set("ship", "refused");
    const shop = await startOrder(await open(), orderOf(provider));
    await shop.pay("p-1");
    await shop.operate({ kind: "restart" });
    await shop.pass(WAIT_MS);
    await shop.pay("p-1", "sent again");
    expect(await shop.onLetter("replay")).toMatchObject(
      refusal("has compensated an event with equal data"),
    );
    expect(provider.refunded()).toEqual(["p-1"]);
  });

  it("a rewound saga does not use an early payment that it has reported", async () => {
    const provider = createProvider();
    const shop = await startOrder(await open(), orderOf(provider, { hasApproval: true }));
    await shop.pay("p-1");
    await shop.send({ type: "DENIED" });
    await shop.onLetter("replay");
    expect(
      (await shop.operate({ kind: "rewind", revision: REVISION_WITH_PAYMENT })).warnings,
    ).toContainEqual(expect.stringContaining("does not deliver again"));
    await shop.send({ type: "APPROVED" });
    expect([provider.refunded(), await shop.state()]).toEqual([["p-1"], { steps: "payment" }]);
  });

  it.for([
    ["was never used", "DENIED"],
    ["made its transition throw", "APPROVED"],
  ] as const)("a rewound chart does not use a deferred payment that %s", async ([, type]) => {
    let isFixed = false;
    const book = assign(() => {
      if (!isFixed) throw new Error("a bug");
      return {};
    });
    const states = {
      review: { meta: { defer: ["PAID"] }, on: { APPROVED: "open", DENIED: "closed" } },
      open: { on: { PAID: { target: "closed", actions: "book" } } },
      closed: { type: "final" },
    };
    const chart = { id: "order", context: { input: null }, initial: "review", states };
    const shop = await startOrder(await open(), { chart, logic: { actions: { book } } });
    await shop.pay("p-1");
    await shop.send({ type });
    expect(await shop.letters()).toHaveLength(1);
    await shop.onLetter("resolve");
    isFixed = true;
    expect(await shop.operate({ kind: "rewind", revision: 2 })).toMatchObject({ refusals: [] });
    await shop.send({ type: "APPROVED" });
    expect(await shop.state()).toBe("open");
  });

  it("a saga that continued after the timeout reports the payment while it runs", async () => {
    const provider = createProvider();
    const order = sagaBuilder("order")
      .waitFor("payment", {
        event: "PAID",
        timeoutMs: WAIT_MS,
        onTimeout: "continue",
        compensate: provider.refund,
      })
      .waitFor("delivery", { event: "DELIVERED" })
      .machine();
    const backend = await open();
    const shop = await startOrder(backend, order);
    await shop.pass(WAIT_MS);
    await shop.pay("p-1");
    expect((await backend.diagnose("o-1")).diagnosis?.lead).toContain("missed the event PAID");
    await shop.send({ type: "DELIVERED" });
    expect(await shop.status()).toBe("in_doubt");
    await shop.onLetter("replay");
    expect([provider.refunded(), await shop.status()]).toEqual([["p-1"], "completed"]);
  });

  it("a payment that is repeated under a new id is refunded again only by force", async () => {
    const backend = await open();
    const { provider, letterId, ...shop } = await payLate(backend);
    await shop.pay("p-1", "sent again");
    await shop.settle("replay", letterId);
    expect(await shop.onLetter("replay")).toMatchObject(refusal("may be a repeat"));
    const { summary, causes } = (await backend.diagnose("o-1")).diagnosis ?? {};
    expect(summary).toContain("may be a repeat");
    expect(causes).toMatchObject([{ actions: [{ kind: "resolve" }] }]);
    await shop.onLetter("resolve", "undone");
    expect([provider.refunded(), await shop.status()]).toEqual([["p-1"], "compensated"]);
  });

  it.for(["after the end", "before the approval", "long before the start"] as const)(
    "a failed order needs a decision until its unused payment is resolved: it came %s",
    async (when) => {
      const provider = createProvider();
      provider.faults.set("ship", "refused");
      const backend = await open();
      const shop = await openOrder(backend, orderOf(provider, { hasApproval: true }));
      if (when === "long before the start") await shop.pay("p-2");
      await shop.pass(WAIT_MS);
      await shop.start();
      await shop.pay("p-1");
      if (when === "before the approval") await shop.pay("p-2");
      await shop.send({ type: "APPROVED" });
      if (when === "after the end") await shop.pay("p-2");
      expect([provider.refunded(), await shop.status()]).toEqual([["p-1"], "needs_decision"]);
      await shop.pass(1_000);
      await backend.purgeLetters();
      expect(await shop.status()).toBe("needs_decision");
      await shop.onLetter("resolve");
      await shop.send({ type: "APPROVED" }, "late");
      expect([await shop.letters(), await shop.status()]).toEqual([
        ["unused_event"],
        "compensated",
      ]);
    },
  );

  it("a child's second payment shows in its failed parent", async () => {
    const provider = createProvider();
    provider.faults.set("ship", "refused");
    const child = orderOf(provider, { name: "checkout" });
    const order = sagaBuilder("order")
      .step("checkout", { invoke: child, input: () => ({}) })
      .machine();
    const shop = await startOrder(await open(), order, child);
    const subject = (await shop.entry("checkout"))?.child?.subject ?? "";
    for (const payment of ["p-1", "p-2"])
      await shop.client.send("checkout", subject, { type: "PAID", payment }, { id: payment });
    await shop.pass();
    expect([provider.refunded(), await shop.status()]).toEqual([["p-1"], "needs_decision"]);
  });

  it("a payment with masked data is refunded without a seal key", async () => {
    const backend = await open();
    const storesOf: Backend["storesOf"] = (worker) => {
      const stores = backend.storesOf(worker);
      const commit: typeof stores.lanes.commit = (commits) =>
        stores.lanes.commit(
          commits.map((one) => ({
            ...one,
            deadLetters: one.deadLetters.map(
              ({ sealed: _sealed, sealKeyId: _id, ...rest }) => rest,
            ),
          })),
        );
      return { ...stores, lanes: { ...stores.lanes, commit } };
    };
    const provider = createProvider();
    const shop = await startOrder({ ...backend, storesOf }, orderOf(provider));
    await shop.pass(WAIT_MS);
    const data = { payment: "p-1", token: "secret" };
    await shop.send({ type: "PAID", ...data }, "p-1");
    await shop.onLetter("replay");
    expect(provider.results).toEqual([data]);
  });

  it("a refund that succeeds after its timeout and an undo by hand is reported", async () => {
    let succeed = (): void => undefined;
    const compensate = () => new Promise<void>((resolve) => (succeed = resolve));
    const sleepers = { count: () => Number.POSITIVE_INFINITY, onSleep: () => undefined };
    const backend = { ...(await open()), sleepers };
    const { letterId, ...shop } = await payLate(backend, {
      wait: { compensate, compensateTimeoutMs: 1_000 },
    });
    await shop.settle("replay", letterId);
    await shop.pass(1_000);
    await shop.settle("resolve", letterId, { answer: "undone" });
    expect(await shop.letters()).toEqual([]);
    succeed();
    const errors = [{ message: expect.stringContaining("may have been undone twice") }];
    const isReported = async () =>
      expect(await backend.openLetters()).toMatchObject([{ id: letterId, errors }]);
    await vi.waitFor(isReported, { timeout: 30_000 });
  });

  it("a child's late payment shows in its parent, which cannot be restarted until it is refunded", async () => {
    const provider = createProvider();
    const child = orderOf(provider, { name: "checkout" });
    const order = sagaBuilder("order")
      .step("checkout", { invoke: child, input: () => ({}) })
      .machine();
    const backend = await open();
    const shop = await startOrder(backend, order, child);
    await shop.pass(WAIT_MS);
    const subject = (await shop.entry("checkout"))?.child?.subject ?? "";
    await shop.client.send(
      "checkout",
      subject,
      { type: "PAID", ...{ payment: "p-1" } },
      { id: "p-1" },
    );
    await shop.pass();
    expect(await shop.status()).toBe("needs_decision");
    expect((await backend.diagnose("o-1")).diagnosis?.lead).toContain("missed the event PAID");
    expect(await shop.operate({ kind: "restart" })).toMatchObject(
      refusal("replay its dead letter"),
    );
    await shop.onLetter("replay");
    expect([provider.refunded(), await shop.status()]).toEqual([["p-1"], "compensated"]);
    expect(await shop.operate({ kind: "restart" })).toMatchObject({ refusals: [] });
  });
}
