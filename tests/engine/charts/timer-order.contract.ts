import { describe, expect, it, onTestFinished } from "vitest";
import { assign } from "xstate";
import type { LogicArgs } from "../../../packages/core/src/charts/logic.ts";
import { HELD_PER_LANE_MAX } from "../../../packages/core/src/dispatcher/lanes/lanes.ts";
import { createEnvelope } from "../../../packages/core/src/envelope/create-envelope.ts";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import type { EngineStores } from "../../../packages/core/src/ports/engine-stores.ts";
import { defineProject } from "../../../packages/core/src/projects/define-project.ts";
import { createEngine } from "../../../packages/core/src/runtime/engine.ts";
import { createOnceRunner } from "../../../packages/core/src/runtime/single-runs/run-once.ts";
import { eventually } from "../../../packages/core/src/testing/fixtures/eventually.ts";
import {
  CONTRACT_EFFECT_LEASE_MS,
  CONTRACT_LEASE_MS,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

const MINUTE_MS = 60_000;
/** Dispatcher limits that are smaller than the backlogs in the tests below. */
const LIMITS = { heldMax: 8, readMax: 4, sweepMs: 10 };

/** An invoice that logs its events, reminds after 30 minutes and expires after 60. A note fails `failures` times. */
function invoiceProject(failures: number) {
  let failed = 0;
  const log = (entryOf: (args: LogicArgs) => string) =>
    assign({ log: (args: LogicArgs) => [...args.context.log, entryOf(args)] });
  const actions = {
    note: log(({ event }) => {
      if (failed++ < failures) throw new Error("not yet");
      return event.payload.text;
    }),
    paid: log(() => "paid"),
    reminded: log(() => "reminded"),
    expired: log(() => "expired"),
  };
  const chart = {
    id: "invoice",
    initial: "new",
    context: { log: [] },
    on: { NOTE: { actions: "note" } },
    states: {
      new: { on: { OPEN: "open" } },
      open: {
        on: { PAY: { target: "closed", actions: "paid" } },
        after: {
          [30 * MINUTE_MS]: { actions: "reminded" },
          [60 * MINUTE_MS]: { target: "closed", actions: "expired" },
        },
      },
      closed: { on: { PAY: {} } },
    },
  };
  return defineProject({
    name: "billing",
    topics: ["in", { name: "events", onUnknown: "ignore" }],
    routes: ["OPEN", "PAY", "NOTE"].map((type) => ({
      topic: "in",
      type,
      machine: "invoice",
      event: type,
    })),
    machines: [{ chart, logic: { actions }, attemptsMax: 2 }],
  });
}

const event = (type: string, text = "", subject = "i-1") =>
  createEnvelope({ type, subject, source: "/test", data: { text } });

/**
 * Contract tests that an instance's timers and events keep their order when they are overdue. Call this inside a
 * `describe` named after the stores.
 */
export function timerOrderContract({ makeStores }: EngineContractOptions): void {
  /** Create invoice instances, then stop the worker. No worker runs until a test starts one. */
  const open = async ({ failures = 0, subjects = ["i-1"] } = {}) => {
    const project = invoiceProject(failures);
    const leases = { leaseMs: CONTRACT_LEASE_MS, effectLeaseMs: CONTRACT_EFFECT_LEASE_MS };
    const under = await makeStores({ project, ...leases });
    const parts = { project, charts: under.charts, keys: undefined, logger: silentLogger };
    const join = async (workerId: string, wrap = (stores: EngineStores) => stores) => {
      const stores = under.storesOf(workerId);
      await stores.workers.register({ host: "h", pid: 1, version: "1", machines: [] });
      return createOnceRunner({ ...parts, stores: wrap(stores) });
    };
    const send = (...envelopes: ReturnType<typeof event>[]) => under.publish("in", envelopes);
    // Timers first: scheduled events have no deliveries until they are promoted, and the timers wait for that.
    const isIdle = async () =>
      (await under.inspect.timers()).length + (await under.inspect.deliveries()).length === 0;
    await send(...subjects.map((subject) => event("OPEN", "", subject)));
    await (await join("first")).runUntilQuiet();
    await under.storesOf("first").workers.leave();
    return {
      under,
      join,
      send,
      pass: (minutes: number) => under.passTime(minutes * MINUTE_MS),
      logs: async () =>
        (await under.inspect.instances()).map(
          ({ snapshot }) => (snapshot as { context: { log: readonly string[] } }).context.log,
        ),
      async worker() {
        const engine = createEngine({
          ...parts,
          stores: under.storesOf("second"),
          host: "h",
          pid: 1,
          version: "1",
          limits: LIMITS,
        });
        onTestFinished(() => engine.stop());
        await engine.start();
        await eventually("all events and timers to be processed", isIdle);
      },
      async runs() {
        const runner = await join("second");
        await eventually("all events and timers to be processed", () =>
          runner.runOnce().then(isIdle),
        );
      },
    };
  };

  describe.each([
    ["a worker", "worker"],
    ["single runs", "runs"],
  ] as const)("overdue timers, when processed by %s,", (_name, catchUp) => {
    it("wait for events stored before their deadline, even if the backlog is larger than one read", async () => {
      const subjects = Array.from({ length: 20 }, (_subject, n) => `i-${n}`);
      const scene = await open({ subjects });
      const notes = Array.from({ length: HELD_PER_LANE_MAX + 5 }, (_note, n) => `note ${n}`);
      await scene.send(...notes.map((text) => event("NOTE", text)));
      await scene.send(...subjects.map((subject) => event("PAY", "", subject)));
      await scene.pass(70);
      await scene[catchUp]();
      const logs = await scene.logs();
      expect(logs).toContainEqual([...notes, "paid"]);
      expect(logs.filter((log) => log.join() === "paid")).toHaveLength(subjects.length - 1);
    });

    it("fire before events stored after their deadline, even if more timers are due than fit in one read", async () => {
      const subjects = Array.from({ length: 20 }, (_subject, n) => `i-${n}`);
      const scene = await open({ subjects });
      await scene.pass(70);
      await scene.send(...subjects.toReversed().map((subject) => event("PAY", "", subject)));
      await scene[catchUp]();
      expect(await scene.logs()).toEqual(subjects.map(() => ["reminded", "expired"]));
    });

    it("do not block later events if an earlier event cancels the timers", async () => {
      const scene = await open();
      await scene.send(event("PAY"));
      await scene.pass(70);
      await scene.send(event("NOTE", "late"));
      await scene[catchUp]();
      expect(await scene.logs()).toEqual([["paid", "late"]]);
    });

    it("wait while an earlier event is retried", async () => {
      const scene = await open({ failures: 1 });
      await scene.send(event("NOTE", "retried"), event("PAY"));
      await scene.pass(70);
      await scene[catchUp]();
      expect(await scene.logs()).toEqual([["retried", "paid"]]);
    });

    it("fire after an earlier event that keeps failing is dead-lettered", async () => {
      const scene = await open({ failures: Number.POSITIVE_INFINITY });
      await scene.send(event("NOTE"));
      await scene.pass(70);
      await scene[catchUp]();
      expect(await scene.logs()).toEqual([["reminded", "expired"]]);
      expect(await scene.under.inspect.letters()).toMatchObject([{ eventType: "NOTE" }]);
    });

    it("are ordered relative to a scheduled event by that event's due time, not its publication time", async () => {
      const scene = await open();
      await scene.under.schedule([
        { topic: "in", envelope: event("NOTE", "late"), delayMs: 65 * MINUTE_MS },
        { topic: "in", envelope: event("PAY"), delayMs: 45 * MINUTE_MS },
      ]);
      await scene.pass(70);
      await scene[catchUp]();
      expect(await scene.logs()).toEqual([["reminded", "paid", "late"]]);
    });

    it("wait for a scheduled event that was due earlier, even if a newer event is stored ahead of it", async () => {
      const scene = await open();
      await scene.under.schedule([{ topic: "in", envelope: event("PAY"), delayMs: MINUTE_MS }]);
      await scene.pass(70);
      await scene.send(event("NOTE", "late"));
      await scene[catchUp]();
      expect(await scene.logs()).toEqual([["late", "paid"]]);
    });

    it("are interleaved with events in chronological order", async () => {
      const scene = await open();
      for (const minute of [0, 35, 70]) {
        await scene.send(event("NOTE", `at ${minute}`));
        await scene.pass(35);
      }
      await scene[catchUp]();
      expect(await scene.logs()).toEqual([["at 0", "reminded", "at 35", "expired", "at 70"]]);
    });
  });

  describe("overdue timers", () => {
    it("fire during handle(), after earlier events and before the envelope being handled", async () => {
      const scene = await open();
      await scene.send(event("NOTE", "early"));
      await scene.pass(70);
      const runner = await scene.join("second");
      expect(await runner.handle(event("NOTE", "late"))).toBe("processed");
      expect(await scene.logs()).toEqual([["early", "reminded", "expired", "late"]]);
    });

    it.each([
      ["are retried after a failed write", 1, ["reminded", "expired", "late"], 0],
      ["are dead-lettered if they cannot be written", Number.POSITIVE_INFINITY, ["late"], 2],
    ])("%s, and do not block later events", async (_title, failures, log, letters) => {
      const scene = await open();
      await scene.pass(70);
      let failed = 0;
      const runner = await scene.join("second", (stores) => ({
        ...stores,
        lanes: {
          ...stores.lanes,
          async commit(commits) {
            const isTimerStep = commits.some(
              ({ instance, settlements }) => instance && settlements[0]?.kind === "timer-fired",
            );
            if (isTimerStep && failed++ < failures) throw new Error("the row is too large");
            return stores.lanes.commit(commits);
          },
        },
      }));
      await runner.handle(event("NOTE", "late"));
      expect(await scene.logs()).toEqual([log]);
      expect(await scene.under.inspect.letters()).toHaveLength(letters);
    });
  });
}
