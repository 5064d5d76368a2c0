import { describe, expect, it, vi } from "vitest";
import { silentLogger } from "../../../packages/core/src/kernel/logger.ts";
import type { EngineStores } from "../../../packages/core/src/ports/engine-stores.ts";
import { defineProject, type Project } from "../../../packages/core/src/projects/define-project.ts";
import { createEngine } from "../../../packages/core/src/runtime/engine.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { makeMemoryStores } from "../../../packages/core/src/testing/fixtures/stores/memory-contract-stores.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import {
  drawMix,
  findUnfairSlot,
  HOUR_MS,
  machineOf,
  projectOf,
  type Scheduler,
  singleRun,
  startsOf,
} from "./slot-mixes.ts";

const SEEDS = Array.from({ length: sized(12, 500) }, (_, index) => index + 1);

/** A worker's loop on fake timers. It never polls, so each freed slot must trigger its own claim. */
async function openWorker(
  project: Project,
  slots: number,
): Promise<Scheduler & { readonly stores: EngineStores; readonly claims: () => number }> {
  vi.useFakeTimers();
  const under = await makeMemoryStores({ project, leaseMs: HOUR_MS, effectLeaseMs: HOUR_MS });
  const stores = under.storesOf("worker");
  const claims = vi.spyOn(stores.effects, "claimEffects");
  const engine = createEngine({
    ...{ project, charts: under.charts, stores, keys: undefined, logger: silentLogger },
    ...{ host: "h", pid: 1, version: "1" },
    effectConcurrency: slots,
    timings: { claimMs: HOUR_MS },
  });
  const settle = (): Promise<unknown> => vi.advanceTimersByTimeAsync(20);
  await engine.start();
  return {
    stores,
    claims: () => claims.mock.calls.length,
    settle,
    async begin(groups) {
      for (const envelopes of groups) await under.publish("in", envelopes).then(settle);
    },
    async close() {
      await Promise.all([engine.stop(0), settle()]);
      vi.useRealTimers();
    },
  };
}

/** Nothing in a run on the in-memory stores waits for a timer. */
async function flush(isMet: () => boolean): Promise<void> {
  for (let turns = 0; turns < 100 && !isMet(); turns += 1) await new Promise(setImmediate);
}

describe.each([
  ["a worker", openWorker],
  ["a single run", singleRun({ makeStores: makeMemoryStores }, flush)],
])("the free slots of %s", (_name, open) => {
  it.each(SEEDS)("go to each limit and each machine in turn, in mix %i", async (seed) => {
    const mix = drawMix(seed);
    expect(await findUnfairSlot(mix, open), JSON.stringify(mix)).toBeUndefined();
  });
});

describe("a worker whose slots are taken", () => {
  /** Services that record their calls, which end when the test says so. */
  function heldCalls() {
    const started: string[] = [];
    const running: (() => void)[] = [];
    const callOf = (name: string) => (): Promise<null> =>
      new Promise((resolve) => {
        started.push(name);
        running.push(() => resolve(null));
      });
    const endOldest = async (worker: Scheduler, count: number): Promise<void> => {
      for (let ended = 0; ended < count; ended += 1) {
        running.shift()?.();
        await worker.settle(() => true);
      }
    };
    return { started, callOf, endOldest };
  }

  it("does not give a limit's turn to the next call of the instance that freed the slot", async () => {
    const { started, callOf, endOldest } = heldCalls();
    const states = {
      calling: { invoke: { src: "call", onDone: "again" } },
      again: { always: "calling" },
    };
    const poll = {
      chart: { id: "poll", initial: "calling", states },
      logic: { services: { call: callOf("poll") } },
    };
    const worker = await openWorker(
      projectOf({ poll, bill: machineOf("bill", callOf("bill")) }),
      1,
    );
    await worker.begin([startsOf("poll", 1), startsOf("bill", 2)]);
    await endOldest(worker, 5);
    await worker.close();
    expect(started).toEqual(["poll", "bill", "poll", "bill", "poll", "poll"]);
  });

  it("starts a limited call after an earlier call of its instance that waits in memory", async () => {
    const { started, callOf, endOldest } = heldCalls();
    const calling = {
      invoke: [
        { id: "audit", src: "audit" },
        { id: "call", src: "call" },
      ],
    };
    const sync = {
      chart: { id: "sync", initial: "calling", states: { calling } },
      logic: { services: { call: callOf("call"), audit: callOf("audit") } },
      services: { call: { concurrency: 1 } },
    };
    const worker = await openWorker(
      projectOf({ sync, mail: machineOf("mail", callOf("mail")) }),
      1,
    );
    await worker.begin([startsOf("mail", 2), startsOf("sync", 1)]);
    await endOldest(worker, 3);
    await worker.close();
    expect(started).toEqual(["mail", "audit", "mail", "call"]);
  });

  it.each([
    ["order", 4],
    ["mail", 0],
  ] as const)("and that has no limits claims the backlog of %s %i times", async (name, count) => {
    const { started, callOf, endOldest } = heldCalls();
    const worker = await openWorker(projectOf({ [name]: machineOf(name, callOf(name)) }), 2);
    await worker.begin([startsOf(name, 6)]);
    await endOldest(worker, 4);
    await worker.close();
    expect([started.length, worker.claims()]).toEqual([6, count]);
  });

  it("still starts the calls in its memory while a limit's claim hangs", async () => {
    const { started, callOf, endOldest } = heldCalls();
    const machines = {
      mail: machineOf("mail", callOf("mail")),
      bill: machineOf("bill", callOf("bill")),
    };
    const worker = await openWorker(projectOf(machines), 4);
    await worker.begin([startsOf("mail", 10), startsOf("bill", 1)]);
    let endClaim = (): void => undefined;
    vi.spyOn(worker.stores.effects, "claimLimited").mockReturnValueOnce(
      new Promise((_, reject) => {
        endClaim = () => reject(new Error("lock timeout"));
      }),
    );
    await endOldest(worker, 1);
    await vi.advanceTimersByTimeAsync(1_000);
    await endOldest(worker, 5);
    const startedMeanwhile = [...started];
    endClaim();
    await worker.close();
    expect(startedMeanwhile).toEqual(Array(10).fill("mail"));
  });

  it.each(["fails to claim", "loses its shards"])(
    "still starts the calls in its memory if it %s during a limit's turn",
    async (trouble) => {
      const { started, callOf, endOldest } = heldCalls();
      const machines = {
        mail: machineOf("mail", callOf("mail")),
        bill: machineOf("bill", callOf("bill")),
      };
      const worker = await openWorker(projectOf(machines), 1);
      await worker.begin([startsOf("mail", 3), startsOf("bill", 1)]);
      if (trouble === "fails to claim") {
        vi.spyOn(worker.stores.effects, "claimLimited").mockRejectedValue(new Error("down"));
      } else {
        const { workers } = worker.stores;
        const balanced = await workers.balance({ release: [] });
        vi.spyOn(workers, "balance").mockResolvedValue({ ...balanced, shards: [] });
        await vi.advanceTimersByTimeAsync(3_000);
      }
      await endOldest(worker, 2);
      await worker.close();
      expect(started).toEqual(["mail", "mail", "mail"]);
    },
  );
});

it("the memory engine gives an order the next slot of a billing run", async () => {
  const clock = simulatedClock();
  const started: string[] = [];
  const call = async ({ subject }: { readonly subject: string }): Promise<null> => {
    started.push(subject);
    await clock.sleep(1_000);
    return null;
  };
  const machines = [machineOf("bill", call), machineOf("order", call)];
  const engine = createMemoryEngine(defineProject({ name: "shop", machines }), {
    clock,
    concurrency: 2,
  });
  for (let index = 0; index < 10; index += 1) await engine.client.start("bill", `c-${index}`, {});
  await engine.advance(500);
  await engine.client.start("order", "o-1", {});
  await engine.advance(10_000);
  expect(started).toHaveLength(11);
  expect(started.slice(2, 4)).toContain("o-1");
});
