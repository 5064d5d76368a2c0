import { describe, expect, it } from "vitest";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createBank } from "../children/family-shop.ts";
import { CHARGE, startIncident } from "../repairs/incident-shop.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";

const DAY_MS = 24 * HOUR_MS;

/** An order that is charged, cannot be shipped, and whose refund does not answer until `refund` is called. */
async function withLateRefund(kind: "request" | "call" | "item") {
  const bank = createBank({ ship: "refused" });
  const { invoke, compensate } = bank.step("charge");
  const refunds: string[] = [];
  const slow = {
    invoke,
    compensateRetry: new RetryPolicy({ maxAttempts: 1 }),
    compensateTimeoutMs: 1_000,
    async compensate(call: Parameters<typeof compensate>[0]): Promise<void> {
      refunds.push(call.idempotencyKey);
      await shop.engine.clock.sleep(DAY_MS);
      await compensate(call);
    },
  };
  const saga = defineSaga("order").waitFor("approval", { event: "APPROVED" });
  const charged =
    kind === "request"
      ? saga.request("charge", CHARGE)
      : kind === "call"
        ? saga.step("charge", slow)
        : saga.forEach("charge", { items: () => ["ada"], ...slow });
  const order = (charged as typeof saga).step("ship", bank.step("ship")).machine();
  const shop = await startIncident(bank, [order], new Set(["charge"]));
  const approve = async () => {
    await shop.engine.client.send("order", "o-1", { type: "APPROVED" });
    await shop.engine.advance(HOUR_MS);
  };
  await approve();
  expect(await shop.summary()).toMatchObject({ state: "compensationFailed" });
  bank.faults.clear();
  const refund = () => (kind === "request" ? shop.work() : shop.engine.advance(DAY_MS));
  return { bank, approve, refund, refunds, ...shop };
}

describe.each(["request", "call", "item"] as const)("the late refund of a %s", (kind) => {
  it("overrides the answer kept, so that a restart charges again", async () => {
    const { bank, approve, refund, run, summary } = await withLateRefund(kind);
    await run("skip", { answer: "kept" });
    await refund();
    expect(await summary()).toMatchObject({
      entries: ["charge: undone", "ship: refused"],
      letters: 0,
    });
    await run("restart");
    await approve();
    expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
    expect(bank.books()).toEqual(["charge", "ship"]);
  });

  it("is reported if the restarted order has shipped on the kept charge", async () => {
    const { bank, approve, refund, run, summary, diagnose, kinds } = await withLateRefund(kind);
    await run("skip", { answer: "kept" });
    await run("restart");
    await approve();
    await refund();
    expect(bank.books()).toEqual(["ship"]);
    expect(await summary()).toMatchObject({ state: "completed", letters: 1 });
    expect(diagnose().summary).toContain("is no longer in effect");
    expect(kinds()).toEqual(["resolve"]);
    expect((await run("resolve")).warnings).toEqual([
      expect.stringContaining("repeat the step by hand"),
    ]);
    expect(await summary()).toMatchObject({
      entries: expect.arrayContaining(["charge: undone"]),
      letters: 0,
    });
  });

  it("lets the operator cancel a restarted order that has not shipped yet", async () => {
    const { bank, refund, run, summary, diagnose, kinds } = await withLateRefund(kind);
    await run("skip", { answer: "kept" });
    await run("restart");
    await refund();
    expect(diagnose().summary).toContain("is no longer in effect");
    expect(kinds()).toEqual(["compensate", "resolve"]);
    await run("compensate");
    await run("resolve");
    expect(await summary()).toMatchObject({ state: "failed", letters: 0 });
    expect(bank.books()).toEqual([]);
  });

  it("keeps a restarted order from its next step, and its advice ends the order", async () => {
    const { bank, approve, refund, refunds, run, summary, diagnose, kinds } =
      await withLateRefund(kind);
    await run("skip", { answer: "kept" });
    await run("restart");
    await refund();
    await approve();
    expect(await summary()).toMatchObject({ letters: 2 });
    expect(diagnose().summary).toContain("starts no further step");
    for (let turn = 0; turn < 5 && diagnose().status === "blocked"; turn += 1)
      await run(kinds()[0] as "resolve");
    expect(await summary()).toMatchObject({ state: "failed", letters: 0 });
    expect([bank.books(), new Set(refunds).size]).toEqual([[], kind === "request" ? 0 : 1]);
  });

  it("is reported if the charge was also refunded by hand", async () => {
    const { refund, run, diagnose } = await withLateRefund(kind);
    await run("skip", { answer: "undone" });
    await refund();
    expect(diagnose().summary).toContain("may have been undone twice");
  });
});

describe.each(["call", "item"] as const)("the held refund of a %s that has timed out", (kind) => {
  /** The first charge takes effect at once, and answers on `confirm`. Each `refund` lands one attempt of the compensation. */
  async function withHeldRefund(compensateOnFailure: boolean) {
    const bank = createBank();
    const { invoke, compensate } = bank.step("charge");
    const charges: (() => void)[] = [];
    const refunds: (() => void)[] = [];
    const clock = simulatedClock();
    const hold = (held: (() => void)[]): Promise<void> => {
      const controller = new AbortController();
      held.push(() => controller.abort());
      return clock.sleep(DAY_MS, controller.signal).catch(() => undefined);
    };
    const step = {
      compensateOnFailure,
      timeoutMs: 1_000,
      compensateTimeoutMs: 1_000,
      async invoke(call: Parameters<typeof invoke>[0]) {
        const result = await invoke(call);
        if (charges.length === 0) await hold(charges);
        return result;
      },
      compensate: (call: Parameters<typeof invoke>[0]) =>
        hold(refunds).then(() => compensate(call)),
    };
    const saga = sagaBuilder("order");
    const order =
      kind === "call"
        ? saga.step("charge", step).machine()
        : saga.forEach("charge", { items: () => ["ada"], ...step }).machine();
    const shop = await startIncident(bank, [order], undefined, clock);
    const release = async (resolve: (() => void) | undefined) => {
      expect(resolve).toBeDefined();
      resolve?.();
      await shop.engine.advance(HOUR_MS);
    };
    return { ...shop, confirm: () => release(charges[0]), refund: () => release(refunds.shift()) };
  }

  it.each([
    ["undone", "may have been undone twice"],
    ["kept", "has confirmed both the step and a compensation"],
  ] as const)(
    "is reported after a skip without an answer, and then the answer %s",
    async (answer, text) => {
      const { run, confirm, refund, summary, diagnose } = await withHeldRefund(true);
      await run("skip");
      await confirm();
      await run("resolve", { answer });
      expect(await summary()).toMatchObject({ state: "failed", letters: 0 });
      await refund();
      expect(await summary()).toMatchObject({ letters: 1 });
      expect(diagnose().summary).toContain(text);
    },
  );

  it("stays reported if it is confirmed twice after a restart with the kept key", async () => {
    const { run, refund, summary } = await withHeldRefund(false);
    await run("replay");
    await run("replay");
    await run("resolve", { answer: "kept" });
    await run("restart");
    await refund();
    expect(await summary()).toMatchObject({ state: "completed", letters: 1 });
    await refund();
    expect(await summary()).toMatchObject({ state: "completed", letters: 1 });
  });
});

describe("a charge command that waits in a queue", () => {
  async function withQueuedCharge(options: object = {}) {
    const bank = createBank();
    const compensate = { ...CHARGE.compensate };
    const order = defineSaga("order").request("charge", { ...CHARGE, compensate, ...options });
    return { bank, ...(await startIncident(bank, [order.machine()])) };
  }

  it("makes the dry run of an answer warn that it may still be delivered", async () => {
    const { run } = await withQueuedCharge();
    expect((await run("resolve", { answer: "no-effect", dryRun: true })).warnings).toEqual([
      expect.stringContaining("has not replied to 'charge', which may still be delivered"),
    ]);
  });

  it("is called a duplicate if it succeeds after a restart, and the advice refunds it", async () => {
    const { bank, run, prompt, work, diagnose, kinds, summary } = await withQueuedCharge();
    await run("resolve", { answer: "no-effect" });
    prompt.add("charge").add("refund");
    await run("restart");
    await work();
    expect(bank.books()).toEqual(["charge", "charge"]);
    expect(diagnose().causes[0]?.problem).toMatchObject({ hasSucceeded: true, isDuplicate: true });
    expect(diagnose().summary).toContain("would be a duplicate");
    expect(kinds()).toEqual(["replay", "resolve"]);
    await run("replay");
    expect(await summary()).toEqual({
      state: "completed",
      entries: ["charge: undone", "charge: applied"],
      letters: 0,
    });
    expect(bank.books()).toEqual(["charge"]);
  });

  it("is called a duplicate in the diagnosis of a restarted instance that is still waiting", async () => {
    const order = defineSaga("order")
      .request("charge", CHARGE)
      .waitFor("approval", { event: "APPROVED" });
    const { engine, run, prompt, work } = await startIncident(createBank(), [order.machine()]);
    await run("resolve", { answer: "no-effect" });
    prompt.add("charge");
    await run("restart");
    await work();
    const [instance] = diagnoseInMemory(engine.database, "o-1").instances;
    expect(instance?.diagnosis.summary).toContain("would be a duplicate");
  });

  it("is reported if it succeeds after its own compensation and a restart", async () => {
    const { run, prompt, queue, work, summary } = await withQueuedCharge({
      compensateOnFailure: true,
    });
    const held = queue.splice(0, 1);
    await work();
    await run("resume");
    prompt.add("charge");
    await run("restart");
    await work(held);
    expect(await summary()).toEqual({
      state: "completed",
      entries: ["charge: unknown", "charge: applied"],
      letters: 1,
    });
  });

  it("leaves nothing open if it is declined after a restart", async () => {
    const { bank, run, prompt, work, summary } = await withQueuedCharge();
    await run("resolve", { answer: "no-effect" });
    prompt.add("charge");
    await run("restart");
    bank.faults.set("charge", "refused");
    await work();
    expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
  });

  it("reopens its dead letter if it is declined after the answer kept", async () => {
    const { bank, run, work, summary } = await withQueuedCharge();
    await run("resolve", { answer: "kept" });
    bank.faults.set("charge", "refused");
    await work();
    expect(await summary()).toMatchObject({ entries: ["charge: unknown"], letters: 1 });
  });

  it("takes no answer that denies its late success", async () => {
    const { run, work, advice } = await withQueuedCharge();
    await work();
    expect(advice("resolve").answers).toEqual(["kept", "undone"]);
    expect((await run("resolve", { answer: "no-effect" })).refusals).toEqual([
      expect.stringContaining("its service has reported that step 'charge' succeeded"),
    ]);
  });

  it("is not refunded again if its first refund was queued behind it", async () => {
    const { bank, run, queue, work, kinds, diagnose, summary } = await withQueuedCharge();
    await run("replay");
    await work(queue.splice(0, 1));
    expect(kinds()).toEqual(["resolve"]);
    const letterId = diagnose().causes[0]?.letterId ?? "";
    const replay = { kind: "replay", request: { kind: "replay", target: { letterId } } } as const;
    expect((await run(replay)).refusals).toEqual([
      expect.stringContaining("may still be delivered"),
    ]);
    await work();
    expect(diagnose().summary).toContain("has confirmed both the step and a compensation");
    expect(kinds()).toEqual(["resolve", "replay"]);
    expect(await run("resolve", { answer: "undone" })).toMatchObject({ warnings: [] });
    expect(await summary()).toMatchObject({ letters: 0 });
    expect(bank.books()).toEqual([]);
  });

  it("is charged again by a restart if it was kept, and then undone by hand on its other dead letter", async () => {
    const { bank, run, work, queue, ledger, summary } = await withQueuedCharge();
    await run("replay");
    await work(queue.splice(0, 1));
    await run("resolve", { answer: "kept" });
    bank.faults.set("undo charge", "refused");
    await work();
    await run("resolve", { answer: "undone" });
    const [entry] = await ledger();
    expect([entry?.answer, (await summary()).letters]).toEqual(["undone", 0]);
    await run("restart");
    expect(queue.map(({ extensions }) => extensions.requestid === entry?.key)).toEqual([false]);
  });

  it("is not advised a second refund while the first is on its way, and that refund overrides kept", async () => {
    const { run, work, kinds, diagnose, summary } = await withQueuedCharge();
    await work();
    await run("replay");
    expect(kinds()).toEqual(["resolve", "replay"]);
    expect(diagnose().summary).toContain("Its compensation was sent");
    expect((await run("resolve", { answer: "kept" })).warnings).toEqual([
      expect.stringContaining("has not replied to 'refund'"),
    ]);
    await work();
    expect(await summary()).toMatchObject({ entries: ["charge: undone"], letters: 0 });
  });
});

it("a duplicate reply from before a restart changes nothing", async () => {
  const { approve, queue, work, run, summary } = await withLateRefund("request");
  await run("skip", { answer: "kept" });
  const refunds = queue.splice(0);
  await work(refunds);
  await run("restart");
  await approve();
  await work(refunds);
  expect(await summary()).toMatchObject({ state: "completed", letters: 0 });
});

it("a call takes no answer that denies its late success", async () => {
  const bank = createBank();
  const { invoke, compensate } = bank.step("charge");
  const order = sagaBuilder("order")
    .sleep("start", { durationMs: 2 * HOUR_MS })
    .step("charge", {
      invoke: (call): Promise<object> => shop.engine.clock.sleep(HOUR_MS).then(() => invoke(call)),
      compensate,
      timeoutMs: 1_000,
    });
  const shop = await startIncident(bank, [order.machine()]);
  await shop.engine.advance(DAY_MS);
  expect(await shop.run("resolve", { answer: "no-effect" })).toMatchObject({
    outcome: "refused",
    checks: expect.arrayContaining([expect.objectContaining({ code: "evidence", ok: false })]),
  });
});

it("a restart refunds a kept charge under a new id, if its first refund ran before it landed", async () => {
  const bank = createBank({ ship: "refused" });
  const order = defineSaga("order")
    .request("charge", { ...CHARGE, compensateOnFailure: true })
    .step("ship", bank.step("ship"))
    .machine();
  const { run, work, prompt, summary } = await startIncident(bank, [order], new Set(["refund"]));
  await work();
  await run("resolve", { answer: "kept" });
  prompt.add("charge");
  await run("restart");
  expect(await summary()).toEqual({
    state: "failed",
    entries: ["charge: undone", "ship: refused"],
    letters: 0,
  });
  expect(bank.books()).toEqual([]);
});

it("a restart refunds a kept charge under a new id, if it landed after its skipped refund", async () => {
  const bank = createBank({ ship: "refused" });
  const order = defineSaga("order")
    .request("charge", { ...CHARGE, compensateOnFailure: true })
    .step("ship", bank.step("ship"))
    .machine();
  const { engine, run, work, queue, prompt, summary } = await startIncident(bank, [order]);
  await run("skip", { answer: "no-effect" });
  await work(queue.splice(0).reverse());
  await run("resolve", { answer: "kept" });
  prompt.add("charge").add("refund");
  await run("restart");
  const refunds = (await engine.inspect.events()).filter(({ type }) => type === "refund");
  expect(new Set(refunds.map(({ envelope }) => JSON.parse(envelope).requestid)).size).toBe(2);
  expect(await summary()).toMatchObject({ entries: ["charge: undone", "ship: refused"] });
  expect(bank.books()).toEqual([]);
});

it("an answer for a forEach covers a failed item whose compensation may have had an effect", async () => {
  const invoke = async ({ index }: { index: number }) => index && Promise.reject(new Error("odd"));
  const compensate = () => Promise.reject(new Error("down"));
  const order = sagaBuilder("order")
    .forEach("pay", { items: () => ["ada", "bob"], invoke, compensate, compensateOnFailure: true })
    .machine();
  const { run, summary } = await startIncident(createBank(), [order]);
  await run("skip", { answer: "undone" });
  expect(await summary()).toMatchObject({
    entries: ["pay: undone-by-hand", "pay: undone-by-hand"],
  });
});

const codesOf = ({ checks }: { readonly checks: readonly { readonly code?: string }[] }) =>
  checks.map(({ code }) => code);

describe("a refund command that waits in a queue after a late charge", () => {
  async function withQueuedRefund() {
    const order = defineSaga("order")
      .request("charge", { ...CHARGE, compensateOnFailure: true })
      .machine();
    const shop = await startIncident(createBank(), [order]);
    await shop.work(shop.queue.splice(0, 1));
    expect(await shop.summary()).toMatchObject({ state: "compensationFailed", letters: 2 });
    return shop;
  }

  it("refuses an answer that was offered before the refund was confirmed", async () => {
    const { advice, run, work } = await withQueuedRefund();
    const stale = advice("skip");
    expect(codesOf(await run(stale, { answer: "undone", dryRun: true }))).toContain("open_request");
    await work();
    const report = await run(stale, { answer: "undone" });
    expect(report.refusals).toEqual([expect.stringContaining("since this action was offered")]);
    expect(codesOf(report)).not.toContain("open_request");
  });

  it("makes a replay warn of that command after it was skipped", async () => {
    const { run } = await withQueuedRefund();
    await run("skip", { answer: "kept" });
    expect(codesOf(await run("replay", { dryRun: true }))).toContain("open_request");
  });

  it.each([
    ["skipped", [0, 1]],
    ["replayed", [1, 0]],
  ])("reports a second refund if the %s one lands first", async (_first, order) => {
    const { run, queue, work, summary, ledger } = await withQueuedRefund();
    await run("skip", { answer: "kept" });
    await run("replay");
    const [first, second] = order.map((at) => queue.slice(at, at + 1));
    expect(queue.map(({ type }) => type)).toEqual(["refund", "refund"]);
    await work(first);
    await work(second);
    expect(await summary()).toMatchObject({ letters: 1 });
    expect((await ledger())[0]?.error?.name).toBe("LateCompensation");
    const report = await run("resolve");
    expect(codesOf(report)).not.toContain("open_request");
    expect(await summary()).toMatchObject({ entries: ["charge: undone"], letters: 0 });
  });
});

describe("a skipped refund that is still queued when the restarted charge times out", () => {
  async function withRepeatedCharge() {
    const bank = createBank({ ship: "refused" });
    const order = defineSaga("order")
      .request("charge", CHARGE)
      .step("ship", bank.step("ship"))
      .machine();
    const shop = await startIncident(bank, [order], new Set(["charge"]));
    await shop.run("skip", { answer: "kept" });
    shop.prompt.clear();
    await shop.run("restart");
    return shop;
  }

  it("makes the dry run of a replay warn of it", async () => {
    const { run } = await withRepeatedCharge();
    expect(codesOf(await run("replay", { dryRun: true }))).toContain("open_request");
  });

  it("stops the advice to refund again once it is confirmed", async () => {
    const { run, work, kinds, diagnose, summary } = await withRepeatedCharge();
    await work();
    expect(kinds()).toEqual(["resolve"]);
    expect(diagnose().summary).toContain("is no longer in effect");
    await run("resolve", { answer: "undone" });
    expect(await summary()).toMatchObject({ letters: 0 });
  });

  it.each(["before", "after"])("is reported if it lands %s a replay's refund", async (when) => {
    const { run, work, queue, diagnose, summary } = await withRepeatedCharge();
    await run("replay");
    await work(when === "before" ? queue : queue.toReversed());
    expect(diagnose().summary).toContain("may have been undone twice");
    await run("resolve", { answer: "undone" });
    expect(await summary()).toMatchObject({ letters: 0 });
  });
});
