import { describe, expect, it } from "vitest";
import { setup } from "xstate";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import type { SagaBuilder } from "../../../packages/core/src/sagas/builder-types.ts";
import { fromSaga } from "../../../packages/core/src/sagas/child-saga.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import { TEN_MINUTES } from "../../../packages/core/src/testing/fixtures/ten-minutes.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import type { DeclareSaga } from "../sagas/forward-shop.ts";
import { createBank, type Faults, startFamily } from "./family-shop.ts";

const input = () => ({});
const EVERYTHING = ["charge", "duties", "file", "pack", "send"];

/**
 * order › shipment › customs. With `inherited`, `customs` is a `sagaBuilder` saga whose assumption that an unrecognised error
 * had no effect is overridden by its parents. With `assumed`, all three are from `sagaBuilder`, and the assumption holds.
 */
async function start(faults: Faults, errors?: "inherited" | "assumed", ship = {}) {
  const bank = createBank(faults);
  const declare: DeclareSaga = errors === "assumed" ? sagaBuilder : defineSaga;
  const innermost: SagaBuilder = errors
    ? sagaBuilder("customs", { unrecognizedErrors: "assume-no-effect" })
    : defineSaga("customs");
  const customs = innermost
    .step("duties", bank.step("duties"))
    .step("file", bank.step("file"))
    .machine();
  const shipment = declare("shipment")
    .step("pack", bank.step("pack"))
    .step("clear", { invoke: customs, input })
    .machine();
  const order = declare("order")
    .step("charge", bank.step("charge"))
    .step("ship", { invoke: shipment, input, ...ship })
    .step("send", bank.step("send"))
    .machine();
  return { bank, ...(await startFamily([order, shipment, customs])) };
}

const ROLLED_BACK = {
  states: ["customs: failed", "order: failed", "shipment: failed"],
  letters: [],
};

describe("a grandchild's failed refund", () => {
  const faults: Faults = { send: "refused", "undo duties": "refused" };

  it("is one dead letter, and stops the refunds above it", async () => {
    const { bank, summary, ledger } = await start(faults);
    expect(await summary()).toEqual({
      states: ["customs", "order", "shipment"].map((name) => `${name}: compensationFailed`),
      letters: ["customs: dead_letter_state"],
    });
    expect(bank.books()).toEqual(["charge", "duties", "pack"]);
    const customs = { ledger: [{ step: "duties", state: "applied" }, { state: "undone" }] };
    expect((await ledger())[1]).toMatchObject({
      state: "applied",
      child: { machineId: "shipment", ledger: [{ step: "pack" }, { child: customs }] },
    });
  });

  it.each(["order", "shipment", "customs"])("is repaired by one resume of %s", async (machine) => {
    const { bank, act, summary } = await start(faults);
    bank.faults.clear();
    const dryRun = await act({ kind: "resume" }, machine, true);
    expect(dryRun.effects).toMatchObject([
      { ref: "compensate_duties", idempotencyKey: expect.stringMatching(/^customs\//) },
    ]);
    expect(dryRun.cause?.machineId).toBe(machine === "customs" ? undefined : "customs");
    expect(bank.books()).toHaveLength(3);
    await act({ kind: "resume" }, machine);
    expect(await summary()).toEqual(ROLLED_BACK);
    expect(bank.books()).toEqual([]);
  });

  it("is still one dead letter when it fails again", async () => {
    const { act, summary } = await start(faults);
    const before = await summary();
    await act({ kind: "resume" });
    expect(await summary()).toEqual(before);
  });

  it("that is skipped stays in the order's ledger, and refuses a restart", async () => {
    const { bank, engine, act, summary, ledger } = await start(faults);
    await act({ kind: "skip" }, "customs");
    expect(await summary()).toEqual(ROLLED_BACK);
    expect((await ledger())[1]).toMatchObject({ state: "declared", declared: "undone" });
    const types = engine.database.events.rows().map(({ type }) => type);
    expect(types).toContain("order.charge.compensated");
    expect(types).not.toContain("order.ship.compensated");
    expect(await act({ kind: "restart" })).toMatchObject({
      refusals: [expect.stringContaining("'ship › clear › duties' may still be in effect")],
    });
    expect(bank.books()).toEqual(["duties"]);
  });

  it.each([
    ["kept", "order"],
    ["kept", "customs"],
    ["undone", "order"],
    ["undone", "customs"],
  ] as const)(
    "that is skipped as %s at %s is charged once after a restart",
    async (answer, machine) => {
      const { bank, act, summary } = await start(faults);
      if (answer === "undone") bank.reverseByHand("duties");
      await act({ kind: "skip", answer }, machine);
      expect(await summary()).toEqual(ROLLED_BACK);
      bank.faults.clear();
      expect(await act({ kind: "restart" })).toMatchObject({ outcome: "processed" });
      expect(bank.books()).toEqual(EVERYTHING);
    },
  );

  it("that was kept is refunded when the next run fails, and charged again by a third", async () => {
    const { bank, act, ledger } = await start(faults);
    await act({ kind: "skip", answer: "kept" });
    bank.faults.delete("undo duties");
    await act({ kind: "restart" });
    expect(bank.books()).toEqual([]);
    expect((await ledger()).filter(({ step }) => step === "ship")).toMatchObject([
      { state: "undone" },
    ]);
    bank.faults.clear();
    await act({ kind: "restart" });
    expect(bank.books()).toEqual(EVERYTHING);
  });

  it("after the grandchild's own failure is repaired from the order, which has ended", async () => {
    const { bank, act, summary } = await start({ file: "refused", "undo duties": "refused" });
    expect((await summary()).letters).toEqual(["customs: dead_letter_state"]);
    expect((await act({ kind: "restart" })).refusals.join()).toContain("failed compensation");
    bank.faults.clear();
    await act({ kind: "resume" });
    expect(await summary()).toEqual(ROLLED_BACK);
    await act({ kind: "restart" });
    expect(bank.books()).toEqual(EVERYTHING);
  });
});

describe("a grandchild's unknown outcome", () => {
  it.each([
    ["unconfirmed", undefined],
    ["lost", "inherited"],
    ["hidden", "inherited"],
  ] as const)("(%s) is one dead letter, whose replay refunds it", async (fault, errors) => {
    const { bank, act, settle, summary, ledger } = await start({ file: fault }, errors);
    expect((await summary()).letters).toEqual(["customs: unknown_outcome"]);
    expect((await ledger())[1]).toMatchObject({ state: "unknown" });
    expect(await act({ kind: "restart" })).toMatchObject({ outcome: "refused" });
    await settle("replay", "customs");
    expect(await summary()).toEqual(ROLLED_BACK);
    expect((await ledger())[1]).toMatchObject({ state: "undone" });
    expect(bank.books()).toEqual([]);
  });

  it.each([
    ["dropped", "no-effect"],
    ["unconfirmed", "kept"],
    ["unconfirmed", "undone"],
  ] as const)("(%s) is applied once after the answer %s and a restart", async (fault, answer) => {
    const { bank, act, settle, ledger } = await start(
      { file: fault },
      fault === "dropped" ? "inherited" : undefined,
    );
    if (answer === "undone") bank.reverseByHand("file");
    await settle("resolve", "customs");
    expect((await act({ kind: "restart" })).refusals.join()).toContain("again with an answer");
    await settle("resolve", "customs", answer);
    expect((await ledger())[1]?.state).toBe(answer === "kept" ? "declared" : "undone");
    bank.faults.clear();
    await act({ kind: "restart" });
    expect(bank.books()).toEqual(EVERYTHING);
  });

  it("takes no other answer once a restart has used the kept key", async () => {
    const { bank, act, settle } = await start({ file: "unconfirmed" });
    await settle("resolve", "customs", "kept");
    bank.faults.clear();
    await act({ kind: "restart" });
    expect(await settle("resolve", "customs", "undone")).toMatchObject({ outcome: "refused" });
  });
});

describe("a late charge whose refund was skipped", () => {
  async function skipped(answer: "kept" | "undone") {
    const bank = createBank({ "undo charge": "refused" });
    const clock = simulatedClock();
    let isLate = true;
    const order = sagaBuilder("order")
      .step("charge", {
        ...bank.step("charge"),
        async invoke(call) {
          if (isLate) await clock.sleep(60_000);
          return bank.perform("charge", call);
        },
        timeoutMs: 1_000,
        compensateOnFailure: true,
      })
      .machine();
    const family = await startFamily([order], {}, clock);
    isLate = false;
    expect(await family.act({ kind: "skip", answer })).toMatchObject({ outcome: "processed" });
    expect((await family.summary()).letters).toEqual(["order: unknown_outcome"]);
    return { bank, ...family };
  }

  it.each([
    ["kept", "undone"],
    ["undone", "kept"],
  ] as const)("as %s follows the later answer %s to its dead letter", async (ofSkip, answer) => {
    const { bank, act, settle, ledger } = await skipped(ofSkip);
    if (answer === "undone") bank.reverseByHand("charge");
    await settle("resolve", "order", answer);
    expect(await ledger()).toMatchObject([{ state: "declared", answer }]);
    expect(await act({ kind: "restart" })).toMatchObject({ outcome: "processed" });
    expect(bank.books()).toEqual(["charge"]);
  });

  it("takes no other answer once a restart has used the key that the skip kept", async () => {
    const { act, settle } = await skipped("kept");
    await settle("resolve", "order");
    expect(await act({ kind: "restart" })).toMatchObject({ outcome: "processed" });
    expect(await settle("resolve", "order", "undone")).toMatchObject({ outcome: "refused" });
  });
});

describe("a kept charge that a restart has called again", () => {
  async function restarted(faults: Faults, options = {}) {
    const bank = createBank({ charge: "unconfirmed" });
    const order = defineSaga("order")
      .step("charge", { ...bank.step("charge"), ...options })
      .step("send", bank.step("send"))
      .machine();
    const family = await startFamily([order]);
    await family.settle("resolve", "order", "kept");
    bank.faults.clear();
    for (const [name, fault] of Object.entries(faults)) bank.faults.set(name, fault);
    const letterId = (await family.ledger())[0]?.deadLetterId ?? "";
    await family.act({ kind: "restart" });
    async function refusalsOf(answer: "kept" | "undone") {
      const { engine } = family;
      const id = engine.request({
        kind: "resolve",
        letterId,
        answer,
        reason: "a test",
        dryRun: true,
      });
      await engine.advance(1_000);
      return Object((await engine.inspect.findCommand(id))?.result).refusals;
    }
    return { bank, refusalsOf, ...family };
  }

  it("follows a later skip of its refund, and refuses the earlier answer", async () => {
    const { bank, act, ledger, refusalsOf } = await restarted({
      send: "refused",
      "undo charge": "refused",
    });
    bank.reverseByHand("charge");
    await act({ kind: "skip", answer: "undone" });
    expect((await ledger())[0]).toMatchObject({ state: "declared", answer: "undone" });
    expect(await refusalsOf("kept")).toEqual([expect.stringContaining("has replaced this answer")]);
  });

  it("takes no other answer once the saga has completed with a result that an operator supplied", async () => {
    const { act, summary, refusalsOf } = await restarted(
      { charge: "refused" },
      {
        retry: new RetryPolicy({ maxAttempts: 1 }),
        pauseOn: (error: { code?: string }) => error.code === "DECLINED",
      },
    );
    await act({ kind: "skip", output: { id: "charge" } });
    expect((await summary()).states).toEqual(["order: completed"]);
    expect(await refusalsOf("undone")).toEqual([expect.stringContaining("can no longer change")]);
  });
});

it("a restart keeps the key of a grandchild's step that is only assumed to have had no effect", async () => {
  const { bank, act, summary, ledger } = await start({ file: "hidden" }, "assumed");
  expect(await summary()).toEqual(ROLLED_BACK);
  expect((await ledger())[1]).toMatchObject({ state: "assumed" });
  bank.faults.clear();
  await act({ kind: "restart" });
  expect(bank.books()).toEqual(EVERYTHING);
  expect((await summary()).states).toHaveLength(3);
});

it.each([2, 3])("a saga that was refunded cannot resume from its revision %i", async (revision) => {
  const { bank, act } = await start({ send: "refused" });
  bank.faults.clear();
  expect((await act({ kind: "resume", revision })).refusals).toEqual([
    expect.stringContaining("could repeat or overlook"),
  ]);
  expect(bank.books()).toEqual([]);
});

it.each(["step", "child"])(
  "a pivot %s whose client resent it and got a 429 pauses, and refunds nothing",
  async (form) => {
    const bank = createBank({ leave: "resent" });
    const leave = { invoke: bank.step("leave").invoke };
    const shipment = sagaBuilder("shipment").step("leave", bank.step("leave")).machine();
    const charged = defineSaga("order", { defaults: TEN_MINUTES }).step(
      "charge",
      bank.step("charge"),
    );
    const order =
      form === "step"
        ? charged.step("ship", { ...leave, pivot: true }).machine()
        : charged.step("ship", { invoke: shipment, input, pivot: true }).machine();
    const { act, summary } = await startFamily([order, shipment]);
    expect((await summary()).letters).toEqual(["order: paused"]);
    bank.faults.clear();
    await act({ kind: "resume" });
    expect((await summary()).states).toContain("order: completed");
    expect(bank.books()).toEqual(["charge", "leave"]);
  },
);

it("skipping a failed child is not advised, and its dry run says what that means", async () => {
  const { engine, act, settle } = await start({ file: "unconfirmed" }, undefined, {
    pauseOn: "any-error",
  });
  await settle("resolve", "customs", "kept");
  const actions = diagnoseInMemory(engine.database, "o-1").diagnosis?.causes[0]?.actions;
  expect(actions?.map(({ kind }) => kind)).toEqual(["resume", "compensate"]);
  expect((await act({ kind: "skip" }, "order", true)).warnings.join()).toContain(
    "all of its steps by hand",
  );
});

it("a saga that was refunded resumes from its first step with new keys", async () => {
  const { bank, act } = await start({ send: "refused" });
  bank.faults.clear();
  await act({ kind: "resume", revision: 1 });
  expect(bank.books()).toEqual(EVERYTHING);
});

it("client.result names the grandchild's failed step and its code", async () => {
  const { engine } = await start({ file: "refused" });
  await expect(engine.client.result("order", "o-1")).rejects.toMatchObject({
    failure: {
      step: "ship",
      code: "CHILD_SAGA_FAILED",
      child: {
        machineId: "customs",
        path: ["clear", "file"],
        code: "DECLINED",
        message: "declined",
      },
    },
  });
});

describe("an order that is paused at a failed child", () => {
  const paused = () => start({ file: "hidden" }, "assumed", { pauseOn: "any-error" });

  it.each(["resume", "replay", "restart the child"])("goes on after one %s", async (how) => {
    const { bank, act, settle, summary } = await paused();
    expect((await summary()).letters).toEqual(["order: paused"]);
    bank.faults.clear();
    if (how === "resume") await act({ kind: "resume" });
    else if (how === "replay") await settle("replay", "order");
    else await act({ kind: "restart" }, "shipment");
    expect((await summary()).letters).toEqual([]);
    expect(bank.books()).toEqual(EVERYTHING);
  });

  it("cannot undo a result that an operator supplied, and does not call it undone", async () => {
    const { bank, act, summary, ledger } = await start({ file: "refused" }, undefined, {
      pauseOn: "any-error",
    });
    bank.faults.set("send", "refused");
    await act({ kind: "skip", output: {} });
    expect((await summary()).letters).toEqual(["order: dead_letter_state"]);
    await act({ kind: "skip", answer: "kept" });
    expect((await ledger())[1]).toMatchObject({ state: "declared", answer: "kept" });
    expect(await act({ kind: "restart" })).toMatchObject({ outcome: "refused" });
  });

  it("reports that the child failed again", async () => {
    const { act } = await paused();
    expect(await act({ kind: "resume" })).toMatchObject({ outcome: "dead_lettered" });
  });
});

describe("a forEach of children", () => {
  async function startParcels(faults: Faults, isAssumed = false) {
    const bank = createBank(faults);
    const declare: DeclareSaga = isAssumed ? sagaBuilder : defineSaga;
    const begun: SagaBuilder<{ name: string }> = isAssumed
      ? sagaBuilder<{ name: string }>("parcel", { unrecognizedErrors: "assume-no-effect" })
      : defineSaga<{ name: string }>("parcel");
    const parcel = begun
      .step("label", {
        invoke: (call) => bank.perform(call.context.input.name, call),
        compensate: (call) => bank.step(call.context.input.name).compensate(call),
      })
      .machine();
    const order = declare("order")
      .step("charge", bank.step("charge"))
      .forEach("ship", {
        items: () => ["a", "b", "c"],
        invoke: parcel,
        input: ({ item }) => ({ name: item }),
      })
      .step("send", bank.step("send"))
      .machine();
    return { bank, ...(await startFamily([order, parcel])) };
  }

  it("has all its failed refunds repaired by one resume", async () => {
    const { bank, act, summary } = await startParcels({
      send: "refused",
      "undo a": "refused",
      "undo c": "refused",
    });
    expect((await summary()).letters).toEqual([
      "parcel: dead_letter_state",
      "parcel: dead_letter_state",
    ]);
    bank.faults.clear();
    await act({ kind: "resume" });
    expect((await summary()).letters).toEqual([]);
    expect(bank.books()).toEqual([]);
  });

  it("keeps the key of an item's child across a restart", async () => {
    const { bank, act } = await startParcels({ b: "hidden" }, true);
    expect(bank.books()).toEqual(["b"]);
    bank.faults.clear();
    await act({ kind: "restart" });
    expect(bank.books()).toEqual(["a", "b", "c", "charge", "send"]);
  });
});

it.each(["kept", "undone"] as const)(
  "a child past its pivot that is skipped as %s is in effect once after a restart",
  async (answer) => {
    const bank = createBank();
    bank.faults.set("send", "refused");
    const shipment = defineSaga("shipment")
      .step("pack", bank.step("pack"))
      .step("leave", { invoke: bank.step("leave").invoke, pivot: true })
      .machine();
    const order = defineSaga("order")
      .step("ship", { invoke: shipment, input })
      .step("send", bank.step("send"))
      .machine();
    const { act, summary } = await startFamily([order, shipment]);
    expect((await summary()).letters).toEqual(["order: dead_letter_state"]);
    if (answer === "undone") for (const step of ["pack", "leave"]) bank.reverseByHand(step);
    expect((await act({ kind: "skip", answer })).warnings.join()).toContain(
      "covers several effects",
    );
    bank.faults.clear();
    expect(await act({ kind: "restart" })).toMatchObject({ outcome: "processed" });
    expect(bank.books()).toEqual(["leave", "pack", "send"]);
  },
);

it("resuming an XState machine runs its failed child again, with the child's keys", async () => {
  const bank = createBank();
  bank.faults.set("charge", "hidden");
  const payment = sagaBuilder("payment", { unrecognizedErrors: "assume-no-effect" })
    .step("charge", bank.step("charge"))
    .machine();
  const machine = setup({ actors: { pay: fromSaga(payment) } }).createMachine({
    id: "order",
    initial: "paying",
    states: {
      paying: { invoke: { src: "pay", input: {}, onDone: "paid", onError: "broken" } },
      broken: { tags: ["dead-letter"] },
      paid: { type: "final" },
    },
  });
  const { act, summary } = await startFamily([fromXState(machine), payment]);
  bank.faults.clear();
  await act({ kind: "resume" });
  expect(await summary()).toEqual({ states: ["order: paid", "payment: completed"], letters: [] });
  expect(bank.books()).toEqual(["charge"]);
});
