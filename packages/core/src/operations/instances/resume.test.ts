import { describe, expect, it } from "vitest";
import { failing } from "../../../../../tests/engine/sagas/saga-project.ts";
import {
  fakeShop,
  ORDER_CHART,
  onlyLetter,
  operate,
  orderBench,
  orderEvent,
  orderMachine,
  orderProject,
} from "../../testing/fixtures/operations/operation-bench.ts";
import { createMemoryEngine } from "../../testing/kit/memory-engine.ts";

const HOUR_MS = 3_600_000;
/** How long the slow fake call takes; shorter than the call timeout. */
const CALL_MS = 20_000;

describe("resuming a dead-lettered call", () => {
  it("retries the call with the same idempotency key, and reports the outcome", async () => {
    const { engine, shop, find } = orderBench();
    shop.services.chargeCard = () => {
      throw new Error("card service down");
    };
    await engine.handle(orderEvent("PLACE"));
    await onlyLetter(engine);
    const dry = await operate(engine, { kind: "resume" }, { dryRun: true });
    expect(dry).toMatchObject({
      outcome: "retrying",
      effects: [{ ref: "charge", idempotencyKey: "order/o-1/charge/1" }],
      branches: [{ when: "answers", states: ["shipping"] }],
    });

    shop.services.chargeCard = () => "tx-9";
    const report = await operate(engine, { kind: "resume" });

    expect(report).toMatchObject({ outcome: "processed" });
    expect(await find()).toMatchObject({ states: ["shipping"], context: { tx: "tx-9" } });
    expect(new Set(shop.calls)).toEqual(new Set(["chargeCard order/o-1/charge/1"]));
    expect((await engine.inspect.letters())[0]).toMatchObject({ resolution: "resumed" });
    const { id } = (await engine.inspect.letters())[0] ?? {};
    const audit = await engine.inspect.audit();
    expect(audit.map(({ action, target, outcome }) => [action, target, outcome])).toEqual([
      ["resume", "instance order/o-1", "requested"],
      ["resume", "instance order/o-1", "retrying"],
      ["resume", "instance order/o-1", "processed"],
      ["resume", `dead letter ${id}`, "resolved"],
    ]);
  });

  it("is refused when nothing has failed, or the call is in flight", async () => {
    const { engine, shop, clock } = orderBench();
    shop.services.chargeCard = () => clock.sleep(HOUR_MS).then(() => "tx");
    await engine.handle(orderEvent("PLACE"));
    expect((await operate(engine, { kind: "resume" })).refusals).toEqual([
      "the instance has no failure to resume from; to return to an earlier revision, rewind it",
    ]);
    expect((await operate(engine, { kind: "resume", call: "charge" })).refusals).toEqual([
      "call 'charge' has not failed: it is still pending, so wait for it",
    ]);
    expect((await operate(engine, { kind: "resume", letterId: "l-9" })).refusals).toEqual([
      "the instance has no open dead letter 'l-9': diagnose it to see what is still open",
    ]);
  });

  it("is refused with a suggestion to replay if the dead letter holds an event instead of a call", async () => {
    const { engine } = orderBench();
    await engine.handle(orderEvent("PLACE"));
    await engine.handle(orderEvent("SHIPPED"));
    await engine.handle(orderEvent("PLACE"));
    const { id } = await onlyLetter(engine);
    expect((await operate(engine, { kind: "resume", letterId: id })).refusals).toEqual([
      `dead letter '${id}' holds an envelope: replay it instead`,
    ]);
  });
});

describe("resuming from a dead-letter state", () => {
  it("returns to the previous revision, restarts its timer and resolves the dead letter", async () => {
    const { engine, find } = orderBench();
    await engine.handle(orderEvent("PLACE"));
    await engine.advance(HOUR_MS);
    expect(await find()).toMatchObject({ states: ["late"], phase: "failed" });
    const letter = await onlyLetter(engine);

    const report = await operate(engine, { kind: "resume", letterId: letter.id });

    expect(report).toMatchObject({
      outcome: "processed",
      fromRevision: 2,
      after: { states: ["shipping"] },
      timers: [{ label: "after.3600000", delayMs: HOUR_MS }],
      resolves: [letter.id],
    });
    expect(await find()).toMatchObject({ states: ["shipping"], phase: "running", revision: 4 });
    expect(await engine.openLetters()).toEqual([]);
    await engine.advance(HOUR_MS);
    expect(await onlyLetter(engine)).toMatchObject({ revision: 5, occurrences: 1 });
  });

  it("requires an explicit revision to return to if the instance has advanced since it failed", async () => {
    const { engine, find, shop } = orderBench();
    await engine.handle(orderEvent("PLACE"));
    await engine.advance(HOUR_MS);
    await engine.handle(orderEvent("PLACE")); // leaves it in its state, so the dead letter stays open
    const { id: letterId } = await onlyLetter(engine);
    expect((await operate(engine, { kind: "resume", letterId })).refusals).toEqual([
      "the instance moved on to revision 4 since it failed at 3: resume this instance with 'From revision' on its dead letter, or with --revision",
    ]);
    await operate(engine, { kind: "resume", letterId, revision: 1 });
    expect(shop.calls).toEqual(Array(2).fill("chargeCard order/o-1/charge/1"));
    expect(await find()).toMatchObject({ states: ["shipping"], revision: 6 });
    expect(await engine.openLetters()).toEqual([]);
  });

  it("does not restart calls that are still in flight", async () => {
    const { shop, engine, find, clock } = orderBench({
      id: "order",
      initial: "idle",
      states: {
        idle: { on: { PLACE: "both" } },
        both: {
          type: "parallel",
          states: {
            pay: {
              initial: "paying",
              states: {
                paying: {
                  invoke: { id: "charge", src: "chargeCard", onDone: "paid", onError: "broke" },
                },
                paid: {},
                broke: { tags: ["dead-letter"] },
              },
            },
            ask: {
              initial: "asking",
              states: {
                asking: { invoke: { id: "ask", src: "askBank", onDone: "known" } },
                known: {},
              },
            },
          },
        },
      },
    });
    shop.services.askBank = () => clock.sleep(CALL_MS).then(() => "ok");
    shop.services.chargeCard = failing("card declined") as never;
    await engine.handle(orderEvent("PLACE"));
    expect(await find()).toMatchObject({ states: ["both.ask.asking", "both.pay.broke"] });

    shop.services.chargeCard = () => "tx";
    const report = await operate(engine, { kind: "resume" });

    expect(report).toMatchObject({
      after: { states: ["both.ask.asking", "both.pay.paying"] },
      effects: [{ ref: "charge" }],
      kept: { calls: [{ ref: "ask" }] },
    });
    await engine.advance(CALL_MS);
    expect(await find()).toMatchObject({ states: ["both.ask.known", "both.pay.paid"] });
    expect(shop.calls).toEqual([
      "chargeCard order/o-1/charge/1",
      "askBank order/o-1/ask/1",
      "chargeCard order/o-1/charge/1",
    ]);
  });
});

describe("resuming a timer whose step threw", () => {
  it("makes the timer due again immediately, if its state is still active", async () => {
    const world = { broken: true };
    const shop = fakeShop();
    const machine = orderMachine(shop, {
      ...ORDER_CHART,
      states: {
        ...ORDER_CHART.states,
        shipping: {
          ...ORDER_CHART.states.shipping,
          after: { 3600000: { target: "late", actions: ["mayThrow"] } },
        },
      },
    });
    const { assign } = await import("xstate");
    const mayThrow = assign(() => {
      if (world.broken) throw new Error("a bug");
      return {};
    });
    const logic = { ...machine.logic, actions: { ...machine.logic.actions, mayThrow } };
    const engine = createMemoryEngine(orderProject(shop, { ...machine, logic }));
    await engine.handle(orderEvent("PLACE"));
    await engine.advance(HOUR_MS);
    const letter = await onlyLetter(engine);
    expect(letter).toMatchObject({ source: "state", reason: "max_attempts", states: ["shipping"] });

    world.broken = false;
    const report = await operate(engine, { kind: "resume" });

    expect(report).toMatchObject({
      outcome: "processed",
      timers: [{ label: "after.3600000", delayMs: 0 }],
      resolves: [letter.id],
    });
    expect((await engine.findInstance("order", "o-1"))?.states).toEqual(["late"]);
  });
});
