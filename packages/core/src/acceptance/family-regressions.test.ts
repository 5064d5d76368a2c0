// Faults that the simulation's generated operator found, each reduced to its smallest family.
import { describe, expect, it } from "vitest";
import { RetryPolicy } from "../sagas/retry-policy.ts";
import { sagaBuilder } from "../sagas/saga-builder.ts";
import { diagnoseInMemory } from "../testing/fixtures/diagnose-in-memory.ts";
import { simulatedClock } from "../testing/kit/simulated-clock.ts";
import { createBank, startFamily } from "./family-shop.ts";
import { HOUR_MS } from "./forward-shop.ts";

const input = () => ({});

describe("a step's key", () => {
  it("is kept if the retry after an inconclusive refusal was never made", async () => {
    const retry = new RetryPolicy({ maxAttempts: 2, baseMs: 5 * HOUR_MS, maxMs: 5 * HOUR_MS });
    const order = sagaBuilder("order")
      .step("charge", {
        invoke: () => Promise.reject(Object.assign(new Error("slow down"), { status: 429 })),
        compensate: async () => undefined,
        retry,
      })
      .machine();
    const { act, ledger } = await startFamily([order]);
    await act({ kind: "compensate" });
    expect(await ledger()).toMatchObject([{ step: "charge", state: "assumed" }]);
  });
});

describe("client.result of a parent", () => {
  it.each([
    ["unknown outcome", { pack: "lost" }],
    ["failed refund", { send: "refused", "undo pack": "refused" }],
  ] as const)("names the dead letter of its child's %s", async (_what, faults) => {
    const bank = createBank();
    for (const [name, fault] of Object.entries(faults)) bank.faults.set(name, fault);
    const shipment = sagaBuilder("shipment").step("pack", bank.step("pack")).machine();
    const order = sagaBuilder("order")
      .step("ship", { invoke: shipment, input })
      .step("send", bank.step("send"))
      .machine();
    const { engine } = await startFamily([order, shipment]);
    const [letter] = await engine.openLetters();
    expect(letter?.consumer).toBe("shipment");
    await expect(engine.client.result("order", "o-1")).rejects.toMatchObject({
      reason: "failed",
      deadLetterId: letter?.id,
    });
  });
});

describe("a saga that is paused after its pivot, at a child that took an irreversible step", () => {
  it("is advised to restart the child, and then completes", async () => {
    const bank = createBank();
    bank.faults.set("post", "refused");
    const notice = sagaBuilder("notice")
      .step("print", { invoke: bank.step("print").invoke })
      .step("post", { invoke: bank.step("post").invoke })
      .machine();
    const order = sagaBuilder("order")
      .step("ship", { invoke: bank.step("ship").invoke, pivot: true })
      .step("notify", { invoke: notice, input })
      .machine();
    const { engine, act, summary } = await startFamily([order, notice]);
    bank.faults.clear();
    const [advice] = diagnoseInMemory(engine.database, "o-1").diagnosis?.causes[0]?.actions ?? [];
    const action = { kind: "restart", repeat: ["print"] } as const;
    expect(advice?.request).toMatchObject({ target: { machineId: "notice" }, action });
    await act(action, "notice");
    expect(await summary()).toEqual({
      states: ["notice: completed", "order: completed"],
      letters: [],
    });
    expect(bank.books()).toEqual(["post", "print", "ship"]);
  });
});

describe("a saga that was migrated during a forEach", () => {
  it("does not call an item again when its failed compensation is resumed", async () => {
    const bank = createBank();
    bank.faults.set("pay", "dropped").set("undo reserve", "refused");
    const retry = new RetryPolicy({
      maxAttempts: 2,
      baseMs: 1.5 * HOUR_MS,
      maxMs: 1.5 * HOUR_MS,
      jitter: "none",
    });
    let calls = 0;
    const build = (version: string) =>
      sagaBuilder("order", { version })
        .step("reserve", bank.step("reserve"))
        .forEach("pay", {
          items: () => [1],
          retry,
          invoke: (call) => {
            calls += 1;
            return bank.perform("pay", call);
          },
        })
        .machine();
    const { deploy, act, summary } = await startFamily([build("1")]);
    deploy([{ ...build("2"), previous: [build("1")] }]);
    expect(await act({ kind: "migrate" })).toMatchObject({ outcome: "processed" });
    expect((await summary()).states).toEqual(["order: compensationFailed"]);
    bank.faults.clear();
    const { effects } = await act({ kind: "resume" });
    expect(effects).toMatchObject([{ ref: "compensate_reserve" }]);
    expect(calls).toBe(2);
  });
});

describe("a late success", () => {
  it.each([
    ["was undone by hand", { outcome: "refused" }],
    [
      "has a skipped compensation that lost its answer",
      { warnings: [expect.stringContaining("may have taken effect")] },
    ],
  ])("of a step that %s is not compensated again unasked", async (what, expected) => {
    const isByHand = what === "was undone by hand";
    const bank = createBank();
    bank.faults.set("undo charge", "lost");
    const clock = simulatedClock();
    const order = sagaBuilder("order")
      .step("charge", {
        invoke: () => clock.sleep(2.5 * HOUR_MS).then(() => ({})),
        compensate: bank.step("charge").compensate,
        compensateOnFailure: !isByHand as false,
        timeoutMs: 1_000,
      })
      .machine();
    const { engine, act, settle } = await startFamily([order], {}, clock);
    await (isByHand ? settle("resolve", "order", "undone") : act({ kind: "skip" }));
    await engine.advance(HOUR_MS);
    expect(await settle("replay", "order")).toMatchObject(expected);
  });
});

describe("a saga that cannot undo a failed child, whose result an operator supplied", () => {
  it("is advised to skip that compensation, and then finishes", async () => {
    const shipment = sagaBuilder("shipment")
      .waitFor("packed", { event: "PACKED", timeoutMs: 1.5 * HOUR_MS })
      .machine();
    const order = sagaBuilder("order")
      .step("ship", { invoke: shipment, input })
      .waitFor("paid", { event: "PAID", timeoutMs: 0.75 * HOUR_MS })
      .machine();
    const { engine, act, summary } = await startFamily([order, shipment]);
    await act({ kind: "skip", call: "ship" });
    const actions = diagnoseInMemory(engine.database, "o-1").diagnosis?.causes[0]?.actions ?? [];
    expect(actions.map(({ kind }) => kind)).toEqual(["skip"]);
    await act({ kind: "skip" });
    expect(await summary()).toEqual({ states: ["order: failed", "shipment: failed"], letters: [] });
  });
});

describe("a saga that is paused at a child, which failed after an irreversible step", () => {
  const noticeOf = (bank: ReturnType<typeof createBank>) =>
    sagaBuilder("notice")
      .step("print", { invoke: bank.step("print").invoke })
      .step("post", { invoke: bank.step("post").invoke })
      .machine();

  it("can abandon that child as its pivot", async () => {
    const bank = createBank({ post: "refused" });
    const notice = noticeOf(bank);
    const order = sagaBuilder("order")
      .step("charge", bank.step("charge"))
      .step("notify", { invoke: notice, input, pivot: true })
      .machine();
    const { act } = await startFamily([order, notice]);
    await act({ kind: "compensate", abandonPivot: true });
    expect(bank.books()).toEqual(["print"]);
  });

  it("can repeat that step, although a dead letter between them was resolved without an answer", async () => {
    const bank = createBank({ post: "refused" });
    const notice = noticeOf(bank);
    const mail = sagaBuilder("mail").step("write", { invoke: notice, input }).machine();
    const order = sagaBuilder("order")
      .step("notify", { invoke: mail, input, pauseOn: "any-error" })
      .machine();
    const { act, settle } = await startFamily([order, mail, notice]);
    await settle("resolve", "mail");
    bank.faults.clear();
    await act({ kind: "restart", repeat: ["write"] }, "mail");
    expect(bank.books()).toEqual(["post", "print"]);
  });
});
