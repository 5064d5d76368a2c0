import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createCountedEnd } from "../brokers/counted-end.ts";
import { createMemoryBrokerServer, memoryBroker } from "../brokers/memory/memory-broker.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { silentLogger } from "../kernel/logger.ts";
import { sleep } from "../kernel/wait.ts";
import type { HoldState } from "../ports/intake-store.ts";
import { defineProject } from "../projects/define-project.ts";
import { createEngine } from "../runtime/engine.ts";
import { createMemoryDatabase } from "../stores/memory/memory-database.ts";
import { memoryEngineStores } from "../stores/memory/memory-engine-stores.ts";
import { registerProject } from "../stores/memory/projects/register-project.ts";
import { eventually } from "../testing/fixtures/eventually.ts";
import { createTimerHold } from "./timer-hold.ts";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const chart = {
  id: "invoice",
  initial: "new",
  states: {
    new: { on: { issued: "open" } },
    open: { on: { paid: "paid" }, after: { [HOUR_MS]: "expired" } },
    paid: { type: "final" },
    expired: { type: "final" },
  },
};
const projectOf = (broker = memoryBroker(), holdTimersMs?: number) =>
  defineProject({
    name: "shop",
    topics: ["in", "events"],
    machines: [{ chart }],
    routes: ["issued", "paid"].map((type) => ({ topic: "in", type, machine: "invoice" })),
    intakes: [{ broker, from: "in", holdTimersMs }],
  });

it.for([
  ["is paid by default", undefined, 300, "paid"],
  ["expires with holdTimersMs: 0", 0, 300, "expired"],
  ["is paid with holdTimersMs", 60_000, 300, "paid"],
  ["expires if the intake takes longer than holdTimersMs", 100, 500, "expired"],
] as const)(
  "an invoice whose payment waited in the broker past the deadline %s",
  async ([, holdTimersMs, storingMs, state]) => {
    let skippedMs = 0;
    const db = createMemoryDatabase({ clock: { now: () => new Date(Date.now() + skippedMs) } });
    const server = createMemoryBrokerServer();
    const send = (type: string) =>
      memoryBroker(server).publish("in", createEnvelope({ type, subject: "i-1", source: "/bank" }));
    async function startWorker(workerId: string, delayMs: number) {
      const project = projectOf(memoryBroker(server), holdTimersMs);
      const worker = { project: "shop", workerId, leaseMs: 10_000, effectLeaseMs: 15_000 };
      const { intake, ...stores } = memoryEngineStores(db, worker);
      const receive: typeof intake.receive = (...batch) =>
        sleep(delayMs).then(() => intake.receive(...batch));
      const engine = createEngine({
        ...{ project, charts: registerProject(db, project), keys: undefined, logger: silentLogger },
        ...{ host: "test", pid: 1, version: "test", limits: { sweepMs: 10 } },
        stores: { ...stores, intake: { ...intake, receive } },
        timings: { claimMs: 20 },
      });
      onTestFinished(() => engine.stop());
      await engine.start();
      return engine;
    }

    const first = await startWorker("first", 0);
    await send("issued");
    await eventually("the timer", async () => db.timers.rows().length === 1);
    await first.stop();
    await send("paid");
    skippedMs = 2 * HOUR_MS;
    await startWorker("second", storingMs);
    await eventually("the end", async () => db.instances.rows()[0]?.status === "done");
    expect(db.instances.rows()[0]?.states).toEqual([state]);
  },
);

it.for([-1, 1.5, Infinity, "60s", null])("refuses holdTimersMs: %s", (value) => {
  expect(() => projectOf(undefined, value as number)).toThrow(/holdTimersMs.*positive integer/);
});

/** A queue that only counts its messages, on a fake clock, and the workers that hold timers for it. */
function simulateQueue() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const queue = { length: 0, taken: 0, isDown: false, hasDueTimer: true };
  const logged: string[] = [];
  const log = (message: string) => void logged.push(message);
  let state: HoldState | undefined;
  const addWorker = ({ isStandby = false, isStuck = false } = {}) => {
    const hold = createTimerHold({
      ...{ name: "payments", holdMs: undefined, intervalMs: 1_000 },
      machines: [{ machineId: "invoice", exceptStates: [] }],
      logger: { ...silentLogger, info: log, warn: log },
      store: {
        async updateHold(_, change) {
          state = change(state, Date.now());
          return state;
        },
        passHeldTimers: async () => queue.hasDueTimer,
      },
    });
    hold.start({
      isStandby: () => isStandby,
      async markEnd() {
        const isPassed = createCountedEnd();
        return async (notePosition) => {
          if (queue.isDown) throw new Error("down");
          return !isStuck && isPassed(queue.length, queue.taken, notePosition);
        };
      },
    });
    return hold;
  };
  /** @returns for how many of the seconds a timer that was due at `dueMs` had to wait */
  const run = async (seconds: number, { sent = 0, read = 0, dueMs = Infinity } = {}) => {
    let heldSeconds = 0;
    for (let second = 0; second < seconds; second += 1) {
      const taken = Math.min(read, queue.length);
      queue.length += sent - taken;
      queue.taken += taken;
      await vi.advanceTimersByTimeAsync(1_000);
      if (((await first.caughtUpMs()) ?? Infinity) < dueMs) heldSeconds += 1;
    }
    return heldSeconds;
  };
  const first = addWorker({ isStandby: true });
  /** As if the intake had already made no progress for almost a day. */
  const skipToLastMinute = (): void => {
    state = state && { ...state, caughtUpMs: state.caughtUpMs - DAY_MS, waitedMs: DAY_MS - 60_000 };
  };
  return { queue, logged, addWorker, run, first, skipToLastMinute };
}

describe("by default", () => {
  it("holds no timer and logs nothing while the intake keeps up, although its queue is never empty", async () => {
    const { addWorker, run, logged, queue, first } = simulateQueue();
    addWorker();
    await run(2);
    expect(await run(120, { sent: 100, read: 100 })).toBe(0);
    expect([queue.length, logged, first.report()]).toEqual([100, [], {}]);
  });

  it("holds a timer through a backlog of five minutes, but not for the messages that arrive after it is due", async () => {
    const { addWorker, run, logged, queue, first } = simulateQueue();
    queue.length = 30_000;
    addWorker();
    const traffic = { sent: 100, read: 100 };
    await run(10, traffic);
    const heldSeconds = await run(400, { ...traffic, dueMs: Date.now() });
    expect(heldSeconds).toBeGreaterThanOrEqual(300);
    expect(heldSeconds).toBeLessThan(305);
    expect(logged).toEqual([]);
    expect(first.report().timersHeldMs).toBeGreaterThan(400_000);
    await run(5, { read: 30_000 });
    expect([await first.caughtUpMs(), first.report()]).toEqual([undefined, {}]);
  });

  it("holds through an outage, is stalled after a minute if a timer waits, and gives producers 30 seconds to reconnect", async () => {
    const { addWorker, run, queue, first } = simulateQueue();
    addWorker();
    await run(2);
    queue.isDown = true;
    await run(55);
    expect(first.report()).toEqual({ timersHeldMs: expect.any(Number) });
    expect(await run(600)).toBe(600);
    expect(first.report().isStalled).toBe(true);
    queue.hasDueTimer = false;
    await run(3);
    expect(first.report()).toEqual({});
    queue.isDown = false;
    expect(await run(60)).toBeCloseTo(30, -1);
  });

  it("stops holding after a day while the broker stays down, reports a timer that then fires, and holds again for the backlog", async () => {
    const { addWorker, run, logged, queue, first, skipToLastMinute } = simulateQueue();
    addWorker();
    await run(2);
    queue.isDown = true;
    first.noteTimer();
    expect(await run(4)).toBe(0);
    await run(10);
    skipToLastMinute();
    expect(await run(600)).toBeCloseTo(60, -1);
    expect(first.report()).toEqual({});
    first.noteTimer();
    expect(first.report()).toEqual({ timersFiredAgoMs: 0 });
    expect(logged).toContain(
      "a day has passed without progress, so timers no longer wait for an intake's backlog",
    );
    Object.assign(queue, { isDown: false, length: 1_000 });
    await run(3, { read: 1 });
    expect(await run(100, { read: 1 })).toBe(100);
  });

  it("takes no progress from a standby, which finds the queue empty while a frozen reader holds its messages", async () => {
    const { run } = simulateQueue();
    expect(await run(50)).toBe(50);
  });

  it("is stalled by a stuck reader, although another one makes progress", async () => {
    const { addWorker, run, first } = simulateQueue();
    addWorker({ isStuck: true });
    addWorker();
    expect(await run(70, { sent: 100, read: 100 })).toBe(70);
    expect(first.report().isStalled).toBe(true);
  });
});
