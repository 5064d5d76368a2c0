import { describe, expect, it } from "vitest";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";
import type { SimulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { verifyProject } from "../../../packages/core/src/verify/verify-project.ts";
import { createProviders, HOUR_MS, outage, refusal } from "../sagas/forward-shop.ts";

const MINUTE_MS = 60_000;
const OPTIONS = { cancelAfterMs: HOUR_MS };
const REASON = "it did not finish within 1 hour (cancelAfterMs)";

type Providers = ReturnType<typeof createProviders>;
type Declare = (providers: Providers, clock: SimulatedClock) => MachineDefinition;

const awaitingPayment =
  (options: object = OPTIONS): Declare =>
  ({ undoable }) =>
    defineSaga("order", options)
      .step("reserve", undoable("reserve"))
      .waitFor("payment", { event: "PAID" })
      .step("charge", undoable("charge"))
      .machine();

async function startOrder(declare: Declare, machines: readonly MachineDefinition[] = []) {
  const providers = createProviders();
  const bench = sagaBench((clock) => declare(providers, clock), undefined, { machines });
  await bench.client.start("order", "o-1", {});
  const statusAfter = async (ms: number) => {
    await bench.advance(ms);
    return (await bench.client.get("order", "o-1"))?.shownStatus;
  };
  const pay = () => bench.client.send("order", "o-1", { type: "PAID" });
  return { ...bench, ...providers, statusAfter, pay, providers };
}

describe("a saga with cancelAfterMs", () => {
  it("is cancelled and compensated when that time has passed, and says why", async () => {
    const order = await startOrder(awaitingPayment());
    expect(await order.statusAfter(HOUR_MS - 1)).toBe("active");
    expect(await order.statusAfter(1)).toBe("cancelled");
    expect(order.books()).toEqual([]);
    expect((await order.findInstance("order", "o-1"))?.context).toMatchObject({
      cancellation: { step: "payment", reason: REASON },
    });
    await expect(order.client.result("order", "o-1")).rejects.toThrow(
      `was cancelled with compensation (${REASON})`,
    );
    expect(await order.reported()).toEqual([]);
    await assertReplayConsistent(order, "order", "o-1");
  });

  it("leaves no timer once it has completed", async () => {
    const order = await startOrder(awaitingPayment());
    await order.pay();
    expect(await order.statusAfter(1)).toBe("completed");
    expect(await order.inspect.timers()).toEqual([]);
  });

  it("counts the time that its start waited for a worker", async () => {
    const order = await startOrder(awaitingPayment());
    await order.clock.advance(40 * MINUTE_MS);
    expect(await order.statusAfter(20 * MINUTE_MS - 1)).toBe("active");
    expect(await order.statusAfter(1)).toBe("cancelled");
  });

  it("counts from its start event", async () => {
    const order = await startOrder(awaitingPayment({ ...OPTIONS, startEvent: "PLACED" }));
    expect(await order.statusAfter(HOUR_MS - 1)).toBe("active");
    expect(await order.statusAfter(1)).toBe("cancelled");
  });

  it.each<[string, Declare]>([
    ["a call", ({ final }) => defineSaga("order", OPTIONS).step("a", final("a")).machine()],
    [
      "a call of sagaBuilder",
      ({ final }) => sagaBuilder("order", OPTIONS).step("a", final("a")).machine(),
    ],
    [
      "a pivot",
      ({ final }) =>
        defineSaga("order", OPTIONS)
          .step("a", { ...final("a"), pivot: true })
          .machine(),
    ],
    [
      "a limited call",
      ({ final }) =>
        defineSaga("order", OPTIONS)
          .step("a", { ...final("a"), limit: { concurrency: 1 } })
          .machine(),
    ],
    [
      "parallel calls",
      ({ undoable }) =>
        defineSaga("order", OPTIONS)
          .parallel("both", { a: undoable("a"), b: undoable("b") })
          .machine(),
    ],
    [
      "a forEach",
      ({ undoable }) =>
        defineSaga("order", OPTIONS)
          .forEach("a", { items: () => [1, 2], ...undoable("a") })
          .machine(),
    ],
    ["a wait", () => defineSaga("order", OPTIONS).waitFor("a", { event: "PAID" }).machine()],
  ])(
    "calls nothing if all that time has passed in the queue, and its first step is %s",
    async (_what, declare) => {
      const order = await startOrder(declare);
      await order.clock.advance(HOUR_MS);
      expect(await order.statusAfter(1)).toBe("cancelled");
      expect(order.calls).toEqual([]);
      expect(await order.reported()).toEqual([]);
      expect(await order.inspect.timers()).toEqual([]);
      await assertReplayConsistent(order, "order", "o-1");
    },
  );

  it("is shown as paused while it is paused, and is then cancelled too", async () => {
    const shown: unknown[] = [];
    for (const options of [{}, OPTIONS]) {
      const order = await startOrder(awaitingPayment(options));
      order.errors.set("charge", new TypeError("a bug"));
      await order.pay();
      shown.push(await order.statusAfter(30 * MINUTE_MS));
      if (options !== OPTIONS) continue;
      await order.advance(30 * MINUTE_MS);
      expect((await order.findInstance("order", "o-1"))?.status).toBe("cancelled");
      expect(order.books()).toEqual([]);
    }
    expect(shown[1]).toBe(shown[0]);
  });

  it("lapses after its pivot", async () => {
    const order = await startOrder(({ final }) =>
      defineSaga("order", OPTIONS)
        .step("charge", { ...final("charge"), pivot: true })
        .sleep("delivery", { durationMs: 2 * HOUR_MS })
        .machine(),
    );
    expect(await order.statusAfter(3 * HOUR_MS)).toBe("completed");
    expect(await order.reported()).toEqual([]);
  });

  describe.each([
    ["pivot", { pivot: true }],
    ["irreversible last step", {}],
  ] as const)("whose %s is running at that time, and succeeds,", (_what, options) => {
    const declare: Declare = (_providers, clock) =>
      defineSaga("order", OPTIONS)
        .step("ship", {
          invoke: () => clock.sleep(2 * HOUR_MS),
          timeoutMs: 3 * HOUR_MS,
          ...options,
        })
        .machine();

    it("completes without a dead letter", async () => {
      const order = await startOrder(declare);
      expect(await order.statusAfter(3 * HOUR_MS)).toBe("completed");
      expect(await order.reported()).toEqual([]);
    });

    it("still reports a customer's later cancellation as too late", async () => {
      const order = await startOrder(declare);
      await order.advance(90 * MINUTE_MS);
      await order.client.cancel("order", "o-1", { waitMs: 0 });
      expect(await order.statusAfter(HOUR_MS)).toBe("completed");
      expect(await order.reported()).toEqual([expect.stringMatching(/^too_late/)]);
    });
  });

  it("stays failed if it is compensating at that time", async () => {
    const order = await startOrder((_providers, clock) =>
      defineSaga("order", OPTIONS)
        .step("reserve", {
          invoke: async () => {},
          compensate: () => clock.sleep(2 * HOUR_MS),
          compensateTimeoutMs: 3 * HOUR_MS,
        })
        .step("charge", { invoke: () => Promise.reject(refusal) })
        .machine(),
    );
    expect(await order.statusAfter(3 * HOUR_MS)).toBe("compensated");
    expect(await order.reported()).toEqual([]);
  });

  it("gets the whole time again after a restart", async () => {
    const order = await startOrder(awaitingPayment());
    order.errors.set("reserve", refusal);
    expect(await order.statusAfter(50 * MINUTE_MS)).toBe("compensated");
    order.errors.clear();
    await order.act({ kind: "restart" });
    expect(await order.statusAfter(HOUR_MS - 1)).toBe("active");
    expect(await order.statusAfter(1)).toBe("cancelled");
  });

  it("keeps its time after a rewind", async () => {
    const order = await startOrder(awaitingPayment());
    await order.advance(50 * MINUTE_MS);
    expect(await order.act({ kind: "rewind", revision: 1 })).toMatchObject({
      outcome: "processed",
    });
    expect(await order.statusAfter(10 * MINUTE_MS - 1)).toBe("active");
    await order.advance(1);
    expect((await order.findInstance("order", "o-1"))?.status).toBe("cancelled");
  });

  it.each([
    ["adds", {}, OPTIONS, "active"],
    ["lengthens", OPTIONS, { cancelAfterMs: 9 * HOUR_MS }, "cancelled"],
    ["removes", OPTIONS, {}, "cancelled"],
  ])(
    "keeps what it started with if a deploy %s the option",
    async (_how, before, after, status) => {
      const order = await startOrder(awaitingPayment(before));
      await order.advance(1);
      const { clock, database, providers } = order;
      const machines = [awaitingPayment(after)(providers, clock)];
      const next = createMemoryEngine(defineProject({ name: "shop", machines }), {
        clock,
        database,
      });
      await next.advance(2 * HOUR_MS);
      expect((await next.client.get("order", "o-1"))?.shownStatus).toBe(status);
    },
  );

  it("does not cancel another instance of its subject, even if its timer was left behind", async () => {
    const [earlier, later] = [
      await startOrder(awaitingPayment()),
      await startOrder(awaitingPayment({})),
    ];
    await earlier.advance(1);
    for (const [key, timer] of earlier.database.timers.entries())
      later.database.timers.put(key, timer);
    expect(await later.statusAfter(2 * HOUR_MS)).toBe("active");
    expect(await later.inspect.timers()).toEqual([]);
  });

  it("fails its parent's step if it is a child", async () => {
    const child = defineSaga("payment", OPTIONS).waitFor("paid", { event: "PAID" }).machine();
    const order = await startOrder(
      ({ undoable }) =>
        defineSaga("order")
          .step("reserve", undoable("reserve"))
          .step("pay", { invoke: child, input: () => ({}) })
          .machine(),
      [child],
    );
    expect(await order.statusAfter(HOUR_MS + MINUTE_MS)).toBe("compensated");
    expect(order.books()).toEqual([]);
  });

  it("is cancelled while its call waits out an outage, and sends nothing further", async () => {
    const order = await startOrder(awaitingPayment());
    order.errors.set("charge", outage);
    await order.pay();
    expect(await order.statusAfter(HOUR_MS)).toBe("cancelled");
    const attempts = order.calls.filter((name) => name === "charge").length;
    order.errors.clear();
    await order.advance(HOUR_MS);
    expect(order.books()).toEqual([]);
    expect(await order.reported()).toEqual([]);
    expect((await order.client.get("order", "o-1"))?.ledger?.at(-1)).toMatchObject({ attempts });
  });

  it("gets no finding from verify that it would not get without the option", () => {
    const findingsOf = (options: object) => {
      const { undoable, final } = createProviders();
      const order = defineSaga("order", options)
        .step("reserve", undoable("reserve"))
        .step("charge", { ...final("charge"), pivot: true })
        .step("ship", final("ship"));
      const [verified] = verifyProject(
        defineProject({ name: "shop", machines: [order.machine()] }),
      );
      return verified?.findings.map(({ message }) => message);
    };
    expect(findingsOf(OPTIONS)).toEqual(findingsOf({}));
  });

  it("has the same chart as without the option", () => {
    const chartOf = (options: object) =>
      defineSaga("order", options).waitFor("paid", { event: "PAID" }).machine().chart;
    expect(chartOf(OPTIONS)).toEqual(chartOf({}));
  });

  it.each([0, -1, 1.5, Number.NaN, Infinity, "1h", null, Date.UTC(2030, 0)])(
    "refuses the value %s",
    (value) => {
      expect(() => defineSaga("order", { cancelAfterMs: value as number })).toThrow(
        /cancelAfterMs must be/,
      );
    },
  );
});
