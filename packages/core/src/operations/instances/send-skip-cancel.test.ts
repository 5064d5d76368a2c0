import { describe, expect, it } from "vitest";
import {
  everythingIn,
  fakeShop,
  onlyLetter,
  operate,
  orderBench,
  orderEvent,
  orderMachine,
  orderProject,
} from "../../testing/fixtures/operations/operation-bench.ts";
import { createMemoryEngine } from "../../testing/kit/memory-engine.ts";
import { simulatedClock } from "../../testing/kit/simulated-clock.ts";

const HOUR_MS = 3_600_000;

function bench() {
  const parts = orderBench();
  const statesOf = async () => (await parts.find())?.states;
  const history = () => parts.engine.inspect.history({ machineId: "order", subject: "o-1" });
  return { ...parts, statesOf, history };
}

/** An order whose card service takes an hour. */
async function waitingOrder() {
  const parts = bench();
  parts.shop.services.chargeCard = (call) =>
    parts.clock.sleep(HOUR_MS, call.signal).then(() => "tx-late");
  await parts.engine.handle(orderEvent("PLACE"));
  return parts;
}

describe("a mask in an operator's data", () => {
  it("is refused in a payload and in a result", async () => {
    const { engine, history } = await waitingOrder();
    const data = { payees: [{ iban: "***" }] };
    for (const action of [
      { kind: "send", event: "SHIPPED", payload: data },
      { kind: "skip", output: data },
    ] as const)
      expect(await operate(engine, action)).toMatchObject({
        outcome: "refused",
        refusals: [expect.stringContaining("/payees/0/iban' holds a mask")],
      });
    expect(await history()).toHaveLength(1);
  });

  it("is refused within text if the context has masked text, and otherwise only causes a warning", async () => {
    const { engine } = bench();
    await engine.client.start("order", "o-1");
    await engine.runUntilQuiet();
    const send = (event: string, total: string) =>
      operate(engine, { kind: "send", event, payload: { total } });
    const urgent = { kind: "send", event: "PLACE", payload: { total: "*** urgent ***" } } as const;
    expect(await operate(engine, urgent, { dryRun: true })).toMatchObject({
      outcome: "processed",
      warnings: [expect.stringContaining("sent as typed")],
    });
    await send("PLACE", "7 to DE89370400440532013000");
    for (const total of ["7 to ***", "8 to ***"])
      expect(await send("SHIPPED", total)).toMatchObject({ outcome: "refused" });
  });
});

describe("sending an event to an instance", () => {
  it("advances the instance like an external event, records the command as the cause, and is audited", async () => {
    const { engine, statesOf, history } = bench();
    await engine.handle(orderEvent("PLACE"));

    const report = await operate(engine, { kind: "send", event: "SHIPPED" });

    expect(report).toMatchObject({
      outcome: "processed",
      before: { revision: 2, states: ["shipping"] },
      after: { states: ["done"], status: "done" },
      ended: { timers: [{ label: "after.3600000" }] },
    });
    expect(await statesOf()).toEqual(["done"]);
    expect((await history()).at(-1)).toMatchObject({
      revision: 3,
      causeKind: "command",
      event: "SHIPPED",
    });
    expect(await engine.inspect.audit()).toMatchObject([
      { action: "send", target: "instance order/o-1", outcome: "requested", reason: "a test asks" },
      { action: "send", target: "instance order/o-1", outcome: "processed", actor: "test" },
    ]);
    expect(await engine.inspect.timers()).toEqual([]);
  });

  it("passes the payload to the chart, and starts the resulting calls", async () => {
    const { engine, shop } = bench();
    await engine.client.start("order", "o-1");
    await engine.runUntilQuiet();
    await operate(engine, { kind: "send", event: "PLACE", payload: { total: 7 } });
    expect((await engine.findInstance("order", "o-1"))?.context).toMatchObject({ total: 7 });
    expect(shop.calls).toEqual(["chargeCard order/o-1/charge/2"]);
  });

  it("refuses reserved events, and reports events that the chart never handles", async () => {
    const { engine, statesOf } = await waitingOrder();
    for (const event of ["done.invoke.charge", "xstate.done.actor.charge", "after.60000", "*"]) {
      expect(await operate(engine, { kind: "send", event }, { dryRun: true })).toMatchObject({
        outcome: "refused",
        refusals: [expect.stringContaining("reserved event")],
      });
    }
    const unknown = await operate(engine, { kind: "send", event: "SHIPT" }, { dryRun: true });
    expect(unknown.refusals).toEqual([
      "the chart has no transition on 'SHIPT'; its events are BREAK, PLACE, RESCUE, SHIPPED",
    ]);
    expect(await operate(engine, { kind: "send", event: "SHIPT" })).toMatchObject({
      outcome: "refused",
    });
    expect(await statesOf()).toEqual(["paying"]);
    expect((await engine.inspect.audit()).map(({ outcome }) => outcome)).toEqual([
      "requested",
      "refused",
    ]);
  });

  it("changes nothing when the current state does not handle the event", async () => {
    const { engine, history } = await waitingOrder();
    const report = await operate(engine, { kind: "send", event: "SHIPPED" });
    expect(report).toMatchObject({
      outcome: "ignored",
      warnings: ["no transition handles 'SHIPPED' in 'paying': nothing changes"],
    });
    expect(await history()).toHaveLength(1);
  });

  it("reports the error of a step that throws, and leaves the instance unchanged", async () => {
    const { engine, statesOf } = bench();
    await engine.handle(orderEvent("PLACE"));
    const report = await operate(engine, { kind: "send", event: "BREAK" });
    expect(report).toMatchObject({ outcome: "failed", error: { message: "no such currency" } });
    expect(await statesOf()).toEqual(["shipping"]);
    expect((await engine.inspect.audit()).at(-1)).toMatchObject({ outcome: "failed" });
  });

  it("is refused for instances that are finished, unknown, or no longer at ifRevision", async () => {
    const { engine } = bench();
    await engine.handle(orderEvent("PLACE"));
    const stale = { kind: "send", event: "SHIPPED", ifRevision: 1 } as const;
    expect((await operate(engine, stale)).refusals).toEqual([
      "the instance is now at revision 2, not 1: check its state and try again",
    ]);
    await engine.handle(orderEvent("SHIPPED"));
    const send = { kind: "send", event: "SHIPPED" } as const;
    expect((await operate(engine, send)).refusals).toEqual([
      "the instance has finished: diagnose it to see what can still be done",
    ]);
    expect((await operate(engine, send, { subject: "o-9" })).refusals).toEqual([
      "machine 'order' has no instance 'o-9'",
    ]);
  });
});

describe("skipping a step", () => {
  it("aborts the pending call and uses null as its result by default", async () => {
    const { engine, clock, statesOf, history } = await waitingOrder();

    const report = await operate(engine, { kind: "skip" });

    expect(report).toMatchObject({
      outcome: "processed",
      after: { states: ["shipping"] },
      publications: [{ type: "order.paid", data: { tx: null } }],
      ended: { calls: [{ src: "chargeCard", ref: "charge" }], timers: [{ label: "after.60000" }] },
    });
    expect(await statesOf()).toEqual(["shipping"]);
    expect((await history()).at(-1)).toMatchObject({
      causeKind: "command",
      event: "done.invoke.charge",
    });
    expect(await engine.inspect.effects()).toMatchObject([{ ref: "charge", status: "cancelled" }]);
    await engine.advance(HOUR_MS - 1);
    expect(await statesOf()).toEqual(["shipping"]);
    expect(clock.count()).toBe(0); // The call was aborted, so its sleep timer is gone.
  });

  it("uses the operator's output as the result of a dead-lettered call", async () => {
    const { engine, shop } = bench();
    shop.services.chargeCard = () => {
      throw new Error("card service down");
    };
    await engine.handle(orderEvent("PLACE"));
    const letter = await onlyLetter(engine);

    const report = await operate(engine, { kind: "skip", call: "charge", output: "tx-by-hand" });

    expect(report).toMatchObject({ outcome: "processed", resolves: [letter.id] });
    expect((await engine.findInstance("order", "o-1"))?.context).toMatchObject({
      tx: "tx-by-hand",
    });
    expect((await engine.inspect.letters())[0]).toMatchObject({ resolution: "skipped" });
    expect((await engine.inspect.audit()).at(-1)).toMatchObject({
      action: "skip",
      target: `dead letter ${letter.id}`,
      outcome: "resolved",
      reason: "a test asks",
    });
  });

  it("is refused when the instance has no pending call, or the named call is not pending", async () => {
    const { engine } = await waitingOrder();
    expect((await operate(engine, { kind: "skip", call: "ship" })).refusals).toEqual([
      "the instance does not wait for 'ship', but for 'charge'",
    ]);
    await operate(engine, { kind: "skip" });
    expect((await operate(engine, { kind: "skip" })).refusals).toEqual([
      "the instance waits for no service call; it waits for 'after.3600000'",
    ]);
  });

  it("is refused when several calls are pending and none is named", async () => {
    const shop = fakeShop();
    const clock = simulatedClock();
    const sleep = () => clock.sleep(HOUR_MS).then(() => null);
    Object.assign(shop.services, { chargeCard: sleep, askBank: sleep });
    const branch = (id: string, src: string) => ({
      initial: "open",
      states: { open: { invoke: { id, src, onDone: "over" } }, over: { type: "final" } },
    });
    const chart = {
      id: "order",
      initial: "idle",
      states: {
        idle: { on: { PLACE: "both" } },
        both: {
          type: "parallel",
          states: { pay: branch("charge", "chargeCard"), ask: branch("ask", "askBank") },
        },
      },
    };
    const engine = createMemoryEngine(orderProject(shop, orderMachine(shop, chart)), { clock });
    await engine.handle(orderEvent("PLACE"));
    expect((await operate(engine, { kind: "skip" })).refusals).toEqual([
      "the instance waits for 'charge', 'ask': choose one",
    ]);
    await operate(engine, { kind: "skip", call: "ask" });
    expect((await engine.findInstance("order", "o-1"))?.states).toEqual([
      "both.ask.over",
      "both.pay.open",
    ]);
  });
});

describe("cancelling an instance", () => {
  it("terminates the instance in its current state, cancels its call and timer, and keeps its history", async () => {
    const { engine, clock, history } = await waitingOrder();
    const before = await engine.findInstance("order", "o-1");

    const report = await operate(engine, { kind: "cancel" });

    expect(report).toMatchObject({
      outcome: "processed",
      after: { states: ["paying"], status: "cancelled" },
      ended: { calls: [{ ref: "charge" }], timers: [{ label: "after.60000" }] },
    });
    expect(await engine.findInstance("order", "o-1")).toMatchObject({
      status: "cancelled",
      phase: "cancelled",
      revision: 2,
      states: ["paying"],
      snapshot: before?.snapshot,
    });
    expect((await history()).map(({ event, phase }) => [event, phase])).toEqual([
      ["PLACE", "running"],
      ["operator.cancel", "cancelled"],
    ]);
    expect(await engine.inspect.timers()).toEqual([]);
    expect(await engine.inspect.effects()).toMatchObject([{ status: "cancelled" }]);
    expect(clock.count()).toBe(0);
    expect(await engine.handle(orderEvent("SHIPPED"))).toBe("dead_lettered:unused_event");
    expect((await operate(engine, { kind: "cancel" })).refusals).toEqual([
      "the instance is cancelled: diagnose it to see what can still be done",
    ]);
  });

  it("resolves the dead letter of the instance's failed call as cancelled", async () => {
    const { engine, shop } = bench();
    shop.services.chargeCard = () => {
      throw new Error("card service down");
    };
    await engine.handle(orderEvent("PLACE"));
    await operate(engine, { kind: "cancel" });
    expect((await engine.inspect.letters())[0]).toMatchObject({ resolution: "cancelled" });
  });

  it("settles an in-flight replay of the instance's call with the outcome cancelled", async () => {
    const { engine, shop, clock } = bench();
    shop.services.chargeCard = () => {
      throw new Error("card service down");
    };
    await engine.handle(orderEvent("PLACE"));
    const letter = await onlyLetter(engine);
    shop.services.chargeCard = (call) => clock.sleep(HOUR_MS, call.signal).then(() => "tx");
    const replay = engine.request({
      kind: "replay",
      letterId: letter.id,
      dryRun: false,
      reason: "it is back",
    });
    await engine.runUntilQuiet();
    expect(await engine.inspect.findCommand(replay)).toMatchObject({ status: "running" });

    await operate(engine, { kind: "cancel" });

    expect(await engine.inspect.findCommand(replay)).toMatchObject({
      status: "done",
      result: { outcome: "cancelled" },
    });
  });
});

describe("a dry run of an action on an instance", () => {
  it.each([
    { kind: "send", event: "PLACE" },
    { kind: "skip", output: 1 },
    { kind: "cancel" },
  ] as const)("changes nothing when the action is $kind", async (action) => {
    const { engine } = await waitingOrder();
    const before = await everythingIn(engine);
    const report = await operate(engine, action, { dryRun: true });
    expect(report).toMatchObject({ dryRun: true, refusals: [] });
    expect(await everythingIn(engine)).toEqual(before);
  });

  it("predicts the real run's report exactly", async () => {
    const { engine } = await waitingOrder();
    const {
      dryRun: _dry,
      at: _then,
      ...foretold
    } = await operate(engine, { kind: "skip", output: "tx-1" }, { dryRun: true });
    const {
      dryRun: _real,
      at: _now,
      ...done
    } = await operate(engine, {
      kind: "skip",
      output: "tx-1",
    });
    expect(done).toEqual(foretold);
  });
});

describe("an operator command that arrives at the same time as its instance's events", () => {
  it("runs one at a time with those events, so that no commit conflicts", async () => {
    const shop = fakeShop();
    const conflicts: unknown[] = [];
    const counter = {
      id: "order",
      initial: "on",
      context: { total: 0 },
      states: { on: { on: { PLACE: { target: "on", actions: ["keepTotal"] } } } },
    };
    const engine = createMemoryEngine(orderProject(shop, orderMachine(shop, counter)), {
      wrapStores: (stores) => ({
        ...stores,
        lanes: {
          ...stores.lanes,
          commit: (commits) =>
            stores.lanes.commit(commits).catch((error: unknown) => {
              conflicts.push(error);
              throw error;
            }),
        },
      }),
    });
    await engine.handle(orderEvent("PLACE"));
    const commands: string[] = [];
    for (let round = 0; round < 10; round += 1) {
      await engine.publish("commands", orderEvent("PLACE"), orderEvent("PLACE"));
      commands.push(
        engine.request({
          machineId: "order",
          subject: "o-1",
          action: { kind: "send", event: "PLACE" },
          dryRun: false,
          reason: "r",
        }),
      );
    }
    await engine.runUntilQuiet();
    for (const id of commands) {
      expect(await engine.inspect.findCommand(id)).toMatchObject({ status: "done" });
    }
    const history = await engine.inspect.history({ machineId: "order", subject: "o-1" });
    expect(history.map(({ revision }) => revision)).toEqual(history.map((_step, at) => at + 1));
    expect(history).toHaveLength(31);
    expect(conflicts).toEqual([]);
  });
});
