import { describe, expect, it } from "vitest";
import { assign, createMachine } from "xstate";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { fromXState } from "../../../packages/core/src/projects/from-xstate.ts";
import { defineSaga } from "../../../packages/core/src/sagas/define-saga.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { sagaBench } from "../../../packages/core/src/testing/fixtures/sagas/saga-bench.ts";
import { TEN_MINUTES } from "../../../packages/core/src/testing/fixtures/ten-minutes.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { assertReplayConsistent } from "../../../packages/core/src/testing/kit/replay-instance.ts";

const HOUR_MS = 3_600_000;

/** Start an order saga in which each call takes a second, and logs its name once it has taken effect. */
async function startOrder({
  failing = [] as string[],
  startEvent = undefined as string | undefined,
} = {}) {
  const log: string[] = [];
  const bench = sagaBench((clock) => {
    const call = (name: string) => async () => {
      await clock.sleep(1_000);
      if (failing.includes(name))
        throw Object.assign(new Error(`${name} is overloaded`), { status: 429 });
      log.push(name);
    };
    const retry = new RetryPolicy({ maxAttempts: 3, baseMs: 10_000, jitter: "none" });
    return defineSaga<unknown, { type: "PAID"; id: string } | { type: "DECLINED" }>("order", {
      startEvent,
      defaults: TEN_MINUTES,
    })
      .step("reserve", { invoke: call("reserve"), compensate: call("release"), retry })
      .waitFor("payment", {
        event: "PAID",
        rejectEvent: "DECLINED",
        timeoutMs: HOUR_MS,
        compensate: ({ context }) => call(`refund ${context.results.payment.id}`)(),
      })
      .parallel("prepare", {
        pack: { invoke: call("pack"), compensate: call("unpack") },
        label: { invoke: call("label"), compensate: call("void"), retry },
      })
      .step("ship", { invoke: call("ship") })
      .machine();
  });
  const { client } = bench;
  await client.start("order", "o-1");
  const pay = (id = "p1") => client.send("order", "o-1", { type: "PAID", id });
  return { ...bench, log, failing, pay, state: () => client.get("order", "o-1") };
}

const MISSED = expect.stringMatching(/^unknown_outcome: step 'payment' missed the event 'PAID'/);

describe("cancelling a saga", () => {
  it.each([
    ["the first step", 500, [], "reserve, release"],
    ["a step that then fails, without retrying it", 500, ["reserve"], ""],
    ["the wait before a retry", 1_500, ["reserve"], ""],
    ["the wait for an event", 1_500, [], "reserve, release"],
    ["a parallel step", 2_500, [], "reserve, pack, label, void, unpack, refund p1, release"],
    [
      "a branch's wait before a retry",
      3_500,
      ["label"],
      "reserve, pack, unpack, refund p1, release",
    ],
    [
      "a last step that then fails",
      3_500,
      ["ship"],
      "reserve, pack, label, void, unpack, refund p1, release",
    ],
  ])(
    "during %s waits for the calls in flight, compensates in reverse order and ends as cancelled",
    async (_, atMs, failing, log) => {
      const order = await startOrder({ failing, startEvent: "PLACED" });
      await order.advance(Math.min(atMs, 2_000));
      if (atMs > 2_000) await order.pay();
      await order.advance(Math.max(0, atMs - 2_000));
      const calls = (await order.inspect.effects()).length;

      await order.client.cancel("order", "o-1", { reason: "changed my mind" });
      await order.advance(2 * HOUR_MS);

      expect(order.log.join(", ")).toBe(log);
      const later = (await order.inspect.effects()).slice(calls);
      expect(later.filter(({ ref }) => !ref.startsWith("compensate_"))).toEqual([]);
      expect(await order.state()).toMatchObject({
        status: "cancelled",
        context: {
          error: { reason: "cancelled", message: "the saga was cancelled: changed my mind" },
        },
      });
      await expect(order.client.result("order", "o-1")).rejects.toMatchObject({
        reason: "cancelled",
      });
      expect([await order.reported(), await order.inspect.timers()]).toEqual([[], []]);
      await assertReplayConsistent(order, "order", "o-1");
    },
  );

  it("skips the remaining steps even if an awaited event has already arrived, and dead-letters that unused event", async () => {
    const order = await startOrder();
    await order.pay();
    await order.client.cancel("order", "o-1");
    await order.advance(HOUR_MS);

    expect(order.log).toEqual(["reserve", "release"]);
    expect(await order.reported()).toEqual([MISSED]);
  });

  it.each([
    ["compensates if a last wait follows", true, "cancelled", ["release"], ["unused_event"]],
    ["completes if the last wait is skipped", false, "done", [], ["too_late", "unused_event"]],
  ])(
    "during an irreversible step %s, although its event has already arrived",
    async (_, waits, status, compensations, reasons) => {
      const log: string[] = [];
      const bench = sagaBench((clock) =>
        defineSaga("order")
          .step("reserve", { invoke: async () => 1, compensate: async () => log.push("release") })
          .step("notify", { invoke: () => clock.sleep(1_000) })
          .waitFor("payment", { event: "PAID", when: () => waits })
          .machine(),
      );
      await bench.client.start("order", "o-1");
      await bench.advance(500);
      await bench.client.send("order", "o-1", { type: "PAID" });
      await bench.client.cancel("order", "o-1");
      await bench.advance(HOUR_MS);

      expect((await bench.client.get("order", "o-1"))?.status).toBe(status);
      expect(log).toEqual(compensations);
      expect((await bench.openLetters()).map(({ reason }) => reason).sort()).toEqual(reasons);
      await assertReplayConsistent(bench, "order", "o-1");
    },
  );

  it("can be triggered by an event that is routed to sagascope.cancel", async () => {
    const saga = defineSaga("order").waitFor("payment", { event: "PAID" }).machine();
    const route = {
      topic: "shop",
      type: "order.withdrawn",
      machine: "order",
      event: "sagascope.cancel",
    };
    const engine = createMemoryEngine(
      defineProject({
        name: "shop",
        machines: [saga],
        topics: ["shop", "events"],
        routes: [route],
      }),
    );
    await engine.client.start(saga, "o-1");
    await engine.publish(
      "shop",
      createEnvelope({ type: route.type, source: "/web", subject: "o-1" }),
    );

    await expect(engine.client.result(saga, "o-1")).rejects.toMatchObject({ reason: "cancelled" });
  });

  it("changes nothing if the saga is already cancelled or compensated", async () => {
    const order = await startOrder();
    for (const waitMs of [500, 100, 1_000, HOUR_MS, 0]) {
      await order.client.cancel("order", "o-1");
      await order.advance(waitMs);
    }
    expect([order.log, await order.reported()]).toEqual([["reserve", "release"], []]);
  });

  it("dead-letters a cancellation that does not wait if the saga was terminated or does not exist", async () => {
    const terminated = await startOrder();
    await terminated.advance(1_500);
    await terminated.act({ kind: "cancel" });
    for (const subject of ["o-1", "o-2"])
      await terminated.client.cancel("order", subject, { waitMs: 0 });
    await terminated.runUntilQuiet();
    await expect(terminated.client.result("order", "o-1")).rejects.toThrow("without compensation");
    const reasons = (await terminated.openLetters()).map(({ reason }) => reason);
    expect(reasons.sort()).toEqual(["no_instance", "too_late"]);
  });

  it("leaves it in compensationFailed if a compensation fails, and marks it cancelled only after a successful resume", async () => {
    const order = await startOrder({ failing: ["release"] });
    await order.client.cancel("order", "o-1");
    await order.advance(HOUR_MS);
    expect(await order.state()).toMatchObject({ status: "done", value: "compensationFailed" });

    order.failing.pop();
    await order.act({ kind: "resume" });
    await order.advance(HOUR_MS);
    expect([order.log, (await order.state())?.status]).toEqual([
      ["reserve", "release"],
      "cancelled",
    ]);
  });

  it("can be previewed by an operator with a dry run that lists which steps will and will not be compensated", async () => {
    const order = await startOrder();
    await order.pay();
    await order.advance(2_500);

    const report = await order.act({ kind: "compensate" }, { dryRun: true });
    expect(report).toMatchObject({
      outcome: "processed",
      checks: expect.arrayContaining([
        expect.objectContaining({ detail: "compensation starts once 'ship' has settled" }),
        expect.objectContaining({
          detail: "compensates 'label', then 'pack', then 'payment', then 'reserve'",
        }),
      ]),
      warnings: [
        "step 'ship' has no compensation, so its effect stays",
        expect.stringContaining("the cancellation is too late"),
      ],
    });
    expect((await order.state())?.context).not.toHaveProperty("cancellation");

    await order.act({ kind: "compensate" });
    expect(await order.act({ kind: "compensate" })).toMatchObject({
      refusals: ["the saga is already being cancelled"],
    });
    order.failing.push("ship");
    await order.advance(HOUR_MS);
    expect([order.log.at(-1), (await order.state())?.status]).toEqual(["release", "cancelled"]);
  });
});

describe("cancelling an XState machine", () => {
  const machine = createMachine({
    id: "order",
    context: { why: "" },
    initial: "open",
    states: {
      open: {
        on: {
          SHIP: "shipped",
          "sagascope.cancel": {
            target: "closed",
            actions: assign({ why: ({ event }) => event.reason }),
          },
        },
      },
      shipped: {},
      closed: { type: "final" },
    },
  });

  it("sends it the event sagascope.cancel, and dead-letters the event if the current state does not handle it", async () => {
    const bench = sagaBench(() => fromXState(machine));
    for (const subject of ["o-1", "o-2"]) await bench.client.start(machine, subject);
    await bench.client.send(machine, "o-2", { type: "SHIP" });
    for (const subject of ["o-1", "o-2"])
      await bench.client.cancel(machine, subject, { reason: "fraud", waitMs: 0 });
    await bench.runUntilQuiet();

    expect(await bench.client.get(machine, "o-1")).toMatchObject({
      value: "closed",
      context: { why: "fraud" },
    });
    expect(await bench.reported()).toEqual([
      expect.stringContaining("in 'shipped', so it was not cancelled"),
    ]);
  });
});

describe("a deferred event that is never used", () => {
  const UNUSED = expect.stringMatching(/^unused_event: event 'PAID' was kept and never used/);

  it("becomes a dead letter with its data and envelope id if it arrives during compensation", async () => {
    const order = await startOrder();
    await order.advance(HOUR_MS + 1_500);
    await order.client.send("order", "o-1", { type: "PAID", id: "p1" }, { id: "payment-7" });
    await order.advance(HOUR_MS);

    expect(order.database.letters.rows()).toMatchObject([
      { reason: "unknown_outcome", envelopeId: "payment-7", envelope: { data: { id: "p1" } } },
    ]);
    await order.replay();
    await order.advance(HOUR_MS);
    expect([order.log.at(-1), await order.reported()]).toEqual([
      expect.stringContaining("refund"),
      [],
    ]);
  });

  it("becomes a dead letter when the saga completes, if the saga already used an earlier event of the same type", async () => {
    const order = await startOrder();
    await order.pay("p1");
    await order.pay("p2");
    await order.advance(HOUR_MS);
    expect([(await order.state())?.value, await order.reported()]).toEqual(["completed", [UNUSED]]);
  });

  it("becomes only one dead letter, even if its saga is resumed and ends again", async () => {
    const order = await startOrder({ failing: ["release"] });
    await order.pay();
    await order.client.cancel("order", "o-1");
    await order.advance(HOUR_MS);
    order.failing.pop();
    await order.act({ kind: "resume" });
    await order.advance(HOUR_MS);
    expect(await order.reported()).toEqual([MISSED]);
  });

  it("becomes a dead letter when an operator terminates the saga", async () => {
    const order = await startOrder();
    await order.pay();
    await order.runUntilQuiet();
    await order.act({ kind: "cancel" });
    await order.advance(HOUR_MS);
    expect([order.log, await order.reported()]).toEqual([["reserve"], [MISSED]]);
  });

  it("becomes a dead letter when an operator's rewind discards it, and replaying the dead letter delivers it again", async () => {
    const order = await startOrder({ failing: ["reserve"] });
    await order.pay();
    await order.advance(1_500);
    await order.act({ kind: "rewind", revision: 1 });
    expect(await order.reported()).toEqual([UNUSED]);

    order.failing.pop();
    await order.replay();
    await order.advance(HOUR_MS);
    expect([order.log.at(-1), await order.reported()]).toEqual(["ship", []]);
  });
});
