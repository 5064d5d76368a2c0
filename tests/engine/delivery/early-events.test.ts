import { describe, expect, it } from "vitest";
import type { MachineLogic } from "../../../packages/core/src/charts/logic.ts";
import { adviceText, adviseOn } from "../../../packages/core/src/dead-letters/reasons.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { NonRetryableError } from "../../../packages/core/src/kernel/retry-errors.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition, Route } from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { diagnoseInMemory } from "../../../packages/core/src/testing/fixtures/operations/diagnose-in-memory.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";

const MINUTE_MS = 60_000;
const TYPES = ["placed", "reserved", "paid"];
const ORDER = {
  new: { on: { placed: "reserving" } },
  reserving: { on: { reserved: "paying" } },
  paying: { on: { paid: "done" } },
  done: { type: "final" },
};

function openShop(
  states: object,
  route: Partial<Route> = {},
  machine: Partial<MachineDefinition> = {},
) {
  const chart = { id: "order", initial: "new", states };
  const engine = createMemoryEngine(
    defineProject({
      name: "shop",
      machines: [{ chart, logic: { guards: { never: () => false } }, ...machine }],
      routes: TYPES.map((type) => ({ topic: "bus", type, machine: "order", ...route })),
    }),
  );
  return {
    engine,
    async send(type: string, n = 0, id?: string) {
      const fields = { type, source: "/shop", subject: "o-1", data: { n }, id };
      await engine.publish("bus", createEnvelope(fields));
      await engine.runUntilQuiet();
    },
    expire: () => engine.advance(15 * MINUTE_MS),
    state: async () => (await engine.findInstance("order", "o-1"))?.states[0],
    early: async () =>
      (await engine.openLetters()).filter(({ reason }) =>
        ["unused_event", "no_instance"].includes(reason),
      ),
    async replay(letterId: string) {
      engine.request({ kind: "replay", letterId, reason: "test", dryRun: false });
      await engine.runUntilQuiet();
    },
  };
}

describe("an event that only a later state takes", () => {
  it("is used once that state is entered, also if it came before the start and came twice", async () => {
    const shop = openShop(ORDER);
    for (const type of ["paid", "reserved", "paid"]) await shop.send(type, 0, type);
    await shop.engine.advance(14 * MINUTE_MS);
    await shop.send("placed");
    await shop.send("paid", 0, "paid");
    await shop.expire();
    expect([await shop.state(), await shop.engine.inspect.letters()]).toEqual(["done", []]);
    expect(await shop.engine.inspect.timers()).toEqual([]);
    await assertReplayConsistent(shop.engine, "order", "o-1");
  });

  it("is reported after 15 minutes, which do not run while a call is open", async () => {
    const services: MachineLogic["services"] = {
      hold: ({ signal }) => shop.engine.clock.sleep(60 * MINUTE_MS, signal),
    };
    const states = {
      ...ORDER,
      new: { on: { placed: "queued" } },
      queued: { after: { [10 * MINUTE_MS]: "holding" } },
      holding: { invoke: { src: "hold", onDone: "reserving" } },
    };
    const shop = openShop(
      states,
      {},
      { logic: { services }, services: { hold: { timeoutMs: 120 * MINUTE_MS } } },
    );
    for (const type of ["placed", "paid"]) await shop.send(type);
    await shop.engine.advance(75 * MINUTE_MS - 1);
    expect([await shop.state(), await shop.early()]).toEqual(["reserving", []]);
    await shop.engine.advance(1);
    expect(await shop.early()).toMatchObject([{ reason: "unused_event", eventType: "paid" }]);
    await shop.send("reserved");
    expect(await shop.state()).toBe("paying");
    await assertReplayConsistent(shop.engine, "order", "o-1");
  });

  it("is reported alone if its transition throws, and holds up neither that state nor later events", async () => {
    const guards: MachineLogic["guards"] = {
      isValid: ({ event }) => event.payload.n > 0 || JSON.parse("{"),
    };
    const paying = { on: { paid: { guard: "isValid", target: "done" } } };
    const shop = openShop({ ...ORDER, paying }, {}, { logic: { guards } });
    await shop.send("placed");
    for (const n of [0, 1]) await shop.send("paid", n);
    await shop.send("reserved");
    expect(await shop.state()).toBe("done");
    expect(await shop.engine.openLetters()).toMatchObject([
      {
        reason: "max_attempts",
        eventType: "paid",
        errors: [{ message: expect.stringContaining("JSON") }],
      },
    ]);
  });

  it.each([["paid"], ["placed", "paid"]])(
    "is reported at once if 100 are already kept, after %s",
    async (...types) => {
      const shop = openShop(ORDER);
      for (const type of types) await shop.send(type);
      for (let n = 1; n <= 100; n++) await shop.send("paid", n);
      expect(await shop.early()).toMatchObject([{ attempts: 1 }]);
    },
  );

  it("still expires after a rewind, which ends the instance's timers", async () => {
    const shop = openShop({
      ...ORDER,
      reserving: { on: { reserved: "checking" } },
      checking: { on: { placed: "paying" } },
    });
    for (const type of ["placed", "paid", "reserved"]) await shop.send(type);
    const action = { kind: "rewind", revision: 2 } as const;
    shop.engine.request({
      action,
      machineId: "order",
      subject: "o-1",
      reason: "test",
      dryRun: false,
    });
    await shop.engine.runUntilQuiet();
    expect([await shop.state(), await shop.early()]).toEqual(["reserving", []]);
    await shop.expire();
    expect(await shop.early()).toMatchObject([{ eventType: "paid" }]);
  });

  it("is replayed by the diagnosis's first action, which is offered only in that state", async () => {
    const shop = openShop(ORDER);
    const diagnose = () => diagnoseInMemory(shop.engine.database, "o-1").diagnosis;
    for (const type of ["placed", "paid"]) await shop.send(type);
    await shop.expire();
    const [{ id: letterId = "" } = {}] = await shop.early();
    expect(diagnose()?.lead).toContain(
      "not used, and needs a replay in the state paying, which the instance can still reach",
    );
    expect(diagnose()?.causes).toMatchObject([{ letterId, actions: [] }]);
    await shop.send("reserved");
    expect(diagnose()?.lead).toContain("not used, and can be replayed now");
    expect(diagnose()?.causes[0]?.actions[0]).toMatchObject({
      request: { kind: "replay", target: { letterId } },
    });
    await shop.replay(letterId);
    expect([await shop.state(), await shop.early()]).toEqual(["done", []]);
  });

  it("can be replayed after a rewind if its instance has ended, and resolving does not claim that the instance waits", async () => {
    const shop = openShop({
      ...ORDER,
      paying: { on: { paid: "done", placed: "expired" } },
      expired: { type: "final" },
    });
    for (const type of ["placed", "paid"]) await shop.send(type);
    await shop.expire();
    await shop.send("reserved");
    const { revision = 0 } = (await shop.engine.findInstance("order", "o-1")) ?? {};
    await shop.send("placed", 1);
    expect(await shop.state()).toBe("expired");
    const [{ id: letterId = "" } = {}] = await shop.early();
    const problem = diagnoseInMemory(shop.engine.database, "o-1").diagnosis?.causes[0]?.problem;
    const standing = problem?.kind === "dead-letter" ? problem.standing : undefined;
    const advice = adviseOn({ reason: "early_event" }, standing);
    expect(adviceText(advice)).toMatch(
      /has ended: only the state paying takes it.*refunding.*rewind/,
    );
    expect(advice.resolving).not.toContain("wait");
    shop.engine.request({
      action: { kind: "rewind", revision },
      machineId: "order",
      subject: "o-1",
      reason: "test",
      dryRun: false,
    });
    await shop.engine.runUntilQuiet();
    await shop.replay(letterId);
    expect([await shop.state(), await shop.early()]).toEqual(["done", []]);
  });

  const reserving = (more: object) => ({ ...ORDER, reserving: { ...ORDER.reserving, ...more } });
  it.each([
    ["its route opts out", () => openShop(ORDER, { onEarly: "ignore" })],
    [
      "a guard rejects it",
      () =>
        openShop(
          reserving({ on: { reserved: "paying", paid: { guard: "never", target: "done" } } }),
        ),
    ],
    ["the state ignores it", () => openShop(reserving({ on: { reserved: "paying", paid: {} } }))],
    ["the state defers it", () => openShop(reserving({ meta: { defer: ["paid"] } }))],
    [
      "the later state only ignores it",
      () => openShop({ ...ORDER, paying: { on: { paid: {}, placed: "done" } } }),
    ],
  ])("opens no dead letter if %s", async (_why, open) => {
    const shop = open();
    for (const type of ["placed", "paid"]) await shop.send(type);
    await shop.expire();
    expect([await shop.state(), await shop.engine.openLetters()]).toEqual(["reserving", []]);
  });

  it("is told from a repeat in a cycle by its data, and by the way to the current state", async () => {
    const shop = openShop({ ...ORDER, paying: { on: { paid: "new" } } });
    for (const type of ["placed", "placed", "reserved", "reserved", "placed", "paid"])
      await shop.send(type);
    expect([await shop.state(), await shop.early()]).toEqual(["new", []]);
    await shop.send("reserved");
    await shop.send("placed");
    await shop.send("placed", 1);
    await shop.expire();
    // The equal `reserved` belongs to the second pass, and the `placed` with other data to a third.
    expect([await shop.state(), await shop.early()]).toMatchObject([
      "paying",
      [{ eventType: "placed" }],
    ]);
  });

  it("is no repeat of an equal event that has expired", async () => {
    const shop = openShop({ ...ORDER, paying: { on: { placed: "done" } } });
    await shop.send("placed");
    for (const _payment of [1, 2]) {
      await shop.send("placed", 1);
      await shop.expire();
    }
    expect(await shop.early()).toHaveLength(2);
  });

  it("needs a known onEarly", () => {
    expect(() => openShop(ORDER, { onEarly: "drop" as "ignore" })).toThrow(
      "routes[0].onEarly must be",
    );
  });
});

describe("a routed event without an instance", () => {
  const first = (more: object) => ({ ...ORDER, new: { ...ORDER.new, ...more } });
  const saga = defineSaga("order", { startEvent: "placed" }).waitFor("pay", { event: "paid" });
  const bare = defineSaga("order")
    .step("reserve", { invoke: async () => null, readOnly: true })
    .waitFor("pay", { event: "paid" })
    .machine();

  it.each<[string, () => ReturnType<typeof openShop>, string | undefined, string[]]>([
    ["only a later state takes it", () => openShop(ORDER), undefined, ["no_instance"]],
    [
      "a later state takes it, and the first has a timer",
      () => openShop(first({ after: { 60000: "done" } })),
      undefined,
      ["no_instance"],
    ],
    ["its route opts out", () => openShop(ORDER, { onEarly: "ignore" }), undefined, []],
    ["its machine opts out", () => openShop(ORDER, {}, { afterEnd: "ignore" }), undefined, []],
    ["the first state defers it", () => openShop(first({ meta: { defer: ["paid"] } })), "new", []],
    ["the first state ignores it", () => openShop(first({ on: { paid: {} } })), "new", []],
    ["a saga keeps it", () => openShop({}, {}, saga.machine()), "idle", []],
    ["a saga would run without input", () => openShop({}, {}, bare), undefined, ["no_instance"]],
    ["its route starts that saga", () => openShop({}, { starts: true }, bare), "completed", []],
  ])("if %s", async (_why, open, state, reasons) => {
    const shop = open();
    for (const _delivery of [1, 2]) await shop.send("paid", 0, "p-1");
    await shop.expire();
    const letters = await shop.engine.openLetters();
    expect([await shop.state(), letters.map(({ reason }) => reason)]).toEqual([state, reasons]);
  });

  it("is recorded as resolved if its machine ignores late events, and used if it is sent again after the start", async () => {
    const shop = openShop(ORDER, {}, { afterEnd: "ignore" });
    await shop.send("reserved", 0, "r-1");
    await shop.expire();
    expect(await shop.engine.inspect.letters()).toMatchObject([
      { reason: "no_instance", resolution: "never started" },
    ]);
    await shop.send("placed");
    await shop.send("reserved", 0, "r-1");
    expect([await shop.state(), await shop.early()]).toEqual(["paying", []]);
  });

  it("is offered for a replay only once its instance has reached the state that takes it", async () => {
    const shop = openShop(ORDER);
    const actions = () =>
      diagnoseInMemory(shop.engine.database, "o-1").diagnosis?.causes[0]?.actions;
    await shop.send("paid");
    await shop.expire();
    await shop.send("placed");
    expect(actions()).toEqual([]);
    await shop.send("reserved");
    expect(actions()).toMatchObject([{ kind: "replay" }, { kind: "resolve" }]);
  });
});

describe("an event that was reported as unused", () => {
  it("is neither reported again nor used when it is redelivered, and its replay uses it once", async () => {
    const shop = openShop({ ...ORDER, paying: { on: { paid: "new" } } });
    await shop.send("reserved", 0, "r-1");
    await shop.expire();
    const [{ id: letterId = "" } = {}] = await shop.early();
    await shop.send("placed");
    await shop.send("reserved", 0, "r-1");
    expect([await shop.state(), await shop.early()]).toMatchObject([
      "reserving",
      [{ occurrences: 1 }],
    ]);
    await shop.replay(letterId);
    await shop.send("paid");
    await shop.send("placed", 1);
    await shop.replay(letterId);
    expect([await shop.state(), await shop.early()]).toEqual(["reserving", []]);
  });

  it("needs force for a replay into a restarted saga that has refunded an equal payment", async () => {
    const saga = defineSaga("order", { startEvent: "placed" })
      .waitFor("pay", { event: "paid", compensate: async () => {} })
      .step("issue", {
        invoke: () => Promise.reject(new NonRetryableError("sold out")),
        compensate: false,
      });
    const shop = openShop({}, {}, saga.machine());
    for (const type of ["placed", "paid", "paid"]) await shop.send(type);
    const [{ id: letterId = "" } = {}] = await shop.early();
    const by = { reason: "test", dryRun: false };
    shop.engine.request({ action: { kind: "restart" }, machineId: "order", subject: "o-1", ...by });
    await shop.engine.runUntilQuiet();
    const id = shop.engine.request({ kind: "replay", letterId, ...by });
    await shop.engine.runUntilQuiet();
    expect(shop.engine.database.commands.get(id)?.result).toMatchObject({
      outcome: "refused",
      refusals: [expect.stringContaining("already received an event with the same data")],
    });
    expect(await shop.state()).toBe("steps.pay");
  });
});
