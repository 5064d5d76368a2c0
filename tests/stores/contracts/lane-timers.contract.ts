import { describe, expect, it } from "vitest";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { CANCEL_EVENT } from "../../../packages/core/src/envelope/event-names.ts";
import type { TimerPlace } from "../../../packages/core/src/ports/engine-store.ts";
import { KEPT_TIMER_EVENT } from "../../../packages/core/src/ports/kept-events.ts";
import type { DeliveryRecord } from "../../../packages/core/src/ports/records.ts";
import { directTopicOf } from "../../../packages/core/src/projects/names.ts";
import {
  commitOf,
  instanceWrite,
  timerWrite,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

/** The contract for timers, which are due by the store's clock. */
export function laneTimersContract(options: EngineContractOptions): void {
  describe("stored timers", () => {
    const bench = contractBench(options);
    const set = (ref: string, delayMs: number, revision = 1) =>
      bench().stores.lanes.commit([
        commitOf("o-1", [], { timers: [timerWrite(ref, { delayMs, revision })] }),
      ]);
    const due = async (limit = 10) =>
      (await bench().stores.lanes.dueTimers(bench().shards, limit)).timers.map(({ ref }) => ref);

    it("fall due after their delay, soonest first", async () => {
      await set("late", 60_000);
      await set("soon", 10_000);
      expect(await due()).toEqual([]);
      await bench().under.passTime(10_000);
      expect(await due()).toEqual(["soon"]);
      await bench().under.passTime(50_000);
      expect(await due()).toEqual(["soon", "late"]);
      expect(await due(1)).toEqual(["soon"]);
    });

    it("are returned when due with their instance, event, revision and counters", async () => {
      await set("r", 0, 3);
      expect((await bench().stores.lanes.dueTimers(bench().shards, 10)).timers).toEqual([
        {
          machineId: "order",
          subject: "o-1",
          ref: "r",
          revision: 3,
          event: "xstate.r",
          label: "after.1000",
          causeEventId: "e-1",
          causeDepth: 0,
          deliveries: 1,
          attempts: 0,
        },
      ]);
    });

    it("are returned with their traceparent", async () => {
      const traceparent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
      const timers = [timerWrite("r", { delayMs: 0, traceparent })];
      await bench().stores.lanes.commit([commitOf("o-1", [], { timers })]);
      const [timer] = (await bench().stores.lanes.dueTimers(bench().shards, 10)).timers;
      expect(timer?.traceparent).toBe(traceparent);
      await set("r", 0, 2);
      const [again] = (await bench().stores.lanes.dueTimers(bench().shards, 10)).timers;
      expect(again?.traceparent).toBeUndefined();
    });

    it("count one delivery for each worker that reads them, so that a timer that crashes workers can be detected", async () => {
      const { under, stores, shards } = bench();
      await set("r", 0);
      const countIn = async (of: typeof stores) =>
        (await of.lanes.dueTimers(shards, 10)).timers.map(({ deliveries }) => deliveries);
      expect(await countIn(stores)).toEqual([1]);
      expect(await countIn(stores)).toEqual([1]);
      expect(await countIn(under.storesOf("second"))).toEqual([2]);
      await set("r", 0, 2);
      expect(await countIn(under.storesOf("third"))).toEqual([1]);
    });

    it("count an attempt when firing starts but never finishes, unless the timer was reset or deleted", async () => {
      const { stores, shards, under } = bench();
      await set("r", 0);
      const [timer] = (await stores.lanes.dueTimers(shards, 10)).timers;
      if (timer === undefined) throw new Error("no timer is due");
      const tries = async () => (await under.inspect.timers()).map(({ attempts }) => attempts);
      await stores.lanes.countTimerTry(timer, "begins");
      expect(await tries()).toEqual([1]);
      await stores.lanes.countTimerTry(timer, "is over");
      await stores.lanes.countTimerTry(timer, "is over");
      expect(await tries()).toEqual([0]);
      await set("r", 0, 2);
      await stores.lanes.countTimerTry(timer, "begins");
      expect(await tries()).toEqual([0]);
      await stores.lanes.commit([commitOf("o-1", [], { cancelledTimers: ["r"] })]);
      await stores.lanes.countTimerTry(timer, "begins");
      expect(await tries()).toEqual([]);
    });

    const placed = (type = "order.placed", subject = "o-1") =>
      createEnvelope({ type, source: "/contract", subject });
    const waitingSinks = async () =>
      (await bench().read()).filter(({ waitsForTimer }) => waitsForTimer).map(({ sink }) => sink);
    const finish = ({ id, fence }: DeliveryRecord) =>
      bench().stores.lanes.commit([
        commitOf("o-1", [{ kind: "delivery-done", deliveryId: id, fence }]),
      ]);

    it("are not dispatched while an earlier event for the same instance is pending", async () => {
      const { under, stores, shards, read, deliver } = bench();
      await under.publish("events", [placed()]);
      await deliver("o-2");
      await set("r", 0);
      expect(await under.storesOf("other").lanes.dueTimers(shards, 10)).toEqual({
        timers: [],
        hasWaiting: true,
      });
      expect(await waitingSinks()).toEqual([]);
      const own = (await read()).filter(
        ({ sink, subject }) => sink === "order" && subject === "o-1",
      );
      for (const delivery of own) await finish(delivery);
      expect(await read()).toHaveLength(4);
      expect((await stores.lanes.dueTimers(shards, 10)).timers).toMatchObject([{ deliveries: 1 }]);
    });

    it("fire before later events for the same instance, and do not delay other instances' events", async () => {
      await set("r", 0);
      await bench().under.publish("events", [placed(), placed("order.placed", "o-2")]);
      expect(await due()).toEqual(["r"]);
      expect(await waitingSinks()).toEqual(["order"]);
    });

    it("wait for an unpublished scheduled event of the same instance that was due earlier, unless that event was backdated", async () => {
      const { under, stores } = bench();
      await set("before", 10_000);
      await set("after", 30_000);
      await under.schedule([
        { topic: "events", envelope: placed("for.relays.only"), delayMs: 0 },
        { topic: "events", envelope: placed(), delayMs: 20_000 },
      ]);
      await under.passTime(40_000);
      await under.schedule([{ topic: "events", envelope: placed(), deliverAt: new Date(0) }]);
      expect(await due()).toEqual(["before"]);
      await stores.schedule.promoteDue(10);
      expect(await due()).toEqual(["before"]);
    });

    it("wait for their instance's scheduled event even behind a large backlog of unpublished events", async () => {
      const { under } = bench();
      await set("r", 30_000);
      const other = { topic: "events", envelope: placed("order.placed", "o-2"), delayMs: 0 };
      await under.schedule([
        ...Array.from({ length: 1_000 }, () => other),
        { topic: "events", envelope: placed(), delayMs: 10_000 },
      ]);
      await under.passTime(40_000);
      expect(await due()).toEqual([]);
    });

    it("are not returned on a later page while an earlier timer of the same instance was skipped on a previous page", async () => {
      const { under, stores, shards, deliver } = bench();
      const earlier = await deliver("o-1");
      await set("first", 10_000);
      await set("second", 20_000);
      await under.passTime(20_000);
      const { cutAt } = await stores.lanes.dueTimers(shards, 1);
      await finish(earlier);
      expect((await stores.lanes.dueTimers(shards, 1, cutAt)).timers).toEqual([]);
      expect(await due()).toEqual(["first", "second"]);
    });

    const held = (exceptStates: readonly string[] = [], afterMs = 0) => [
      { machineId: "order", afterMs, exceptStates },
    ];

    it("wait for an intake if they became due after it fell behind, unless it affects none of their instance's states", async () => {
      const { stores, shards } = bench();
      const timers = [timerWrite("r", { delayMs: 0, state: "a" })];
      const instance = instanceWrite(bench().chartId, 1, { states: ["a", "b"] });
      await stores.lanes.commit([commitOf("o-1", [], { instance, timers })]);
      await stores.lanes.commit([commitOf("not started", [], { timers })]);
      const firing = async (...hold: Parameters<typeof held>) =>
        (await stores.lanes.dueTimers(shards, 10, undefined, held(...hold))).timers.map(
          ({ subject }) => subject,
        );
      expect(await firing([])).toEqual([]);
      expect(await firing(["a"])).toEqual([]);
      expect(await firing(["a", "b"])).toEqual(["o-1"]);
      expect(await stores.intake.passHeldTimers(held(["a", "b"]))).toBe(true);
      const future = Date.parse("2100-01-01");
      expect(await firing([], future)).toHaveLength(2);
      expect(await stores.intake.passHeldTimers(held([], future))).toBe(false);
    });

    it.for([
      ["keep later events waiting", "xstate.r", "order.placed", ["order"]],
      ["let a cancellation pass", "xstate.r", `xsm.order.${CANCEL_EVENT}`, []],
      ["let any event pass if they only expire a kept event", KEPT_TIMER_EVENT, "order.placed", []],
    ] as const)("that are held %s", async ([, event, type, waiting]) => {
      const { under, stores } = bench();
      const timers = [timerWrite("r", { delayMs: 0, event })];
      await stores.lanes.commit([commitOf("o-1", [], { timers })]);
      await under.passTime(1_000);
      await under.publish(directTopicOf("order"), [placed(type)]);
      await stores.intake.passHeldTimers([{ machineId: "other", afterMs: 0, exceptStates: [] }]);
      expect(await waitingSinks()).toEqual(["order"]);
      await stores.intake.passHeldTimers(held());
      expect(await waitingSinks()).toEqual(waiting);
    });

    it("precede no event that an intake backdates, although that event has waited only since it was stored", async () => {
      const { stores, read } = bench();
      await set("r", 0);
      await stores.intake.receive([{ topic: "events", envelope: placed() }], 0);
      expect(await waitingSinks()).toEqual([]);
      expect((await read())[0]?.waitedMs).toBeLessThan(3_600_000);
    });

    it("are returned only for the requested shards", async () => {
      await set("r", 0);
      expect(await bench().stores.lanes.dueTimers([], 10)).toEqual({
        timers: [],
        cutAt: undefined,
      });
    });

    it("are returned once each across pages, even when their due times are equal", async () => {
      const { stores, shards, under } = bench();
      const refs = ["a", "b", "c", "d", "e"];
      const timers = refs.map((ref) => timerWrite(ref, { delayMs: 0 }));
      await stores.lanes.commit([commitOf("o-1", [], { timers })]);
      const round = async (): Promise<readonly (readonly [ref: string, deliveries: number])[]> => {
        const read: [ref: string, deliveries: number][] = [];
        for (let after: TimerPlace | undefined, page = 0; page < 3; page += 1) {
          const { timers, cutAt } = await stores.lanes.dueTimers(shards, 2, after);
          read.push(...timers.map(({ ref, deliveries }) => [ref, deliveries] as [string, number]));
          expect(cutAt === undefined).toBe(page === 2);
          after = cutAt;
        }
        return [...read].sort(([first], [second]) => (first < second ? -1 : 1));
      };
      expect(await round()).toEqual(refs.map((ref) => [ref, 1]));
      expect(await round()).toEqual(refs.map((ref) => [ref, 1]));
      expect((await under.inspect.timers()).map(({ deliveries }) => deliveries)).toEqual(
        refs.map(() => 1),
      );
    });

    it("are deleted when they fire or their state is exited", async () => {
      await set("fires", 0);
      await set("cancelled", 0);
      await bench().stores.lanes.commit([
        commitOf("o-1", [{ kind: "timer-fired", ref: "fires", revision: 1 }], {
          cancelledTimers: ["cancelled", "never set"],
        }),
      ]);
      expect(await due()).toEqual([]);
    });

    it("restart when set again, even in the commit that cancels them", async () => {
      await set("r", 10_000, 1);
      await bench().under.passTime(9_000);
      await bench().stores.lanes.commit([
        commitOf("o-1", [], {
          cancelledTimers: ["r"],
          timers: [timerWrite("r", { delayMs: 10_000, revision: 2 })],
        }),
      ]);
      await bench().under.passTime(9_000);
      expect(await due()).toEqual([]);
      await bench().under.passTime(1_000);
      expect(await due()).toEqual(["r"]);
    });
  });
}
