import { describe, expect, it } from "vitest";
import { silentLogger } from "../kernel/logger.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import type { EffectStore } from "../ports/engine-store.ts";
import { WORKER_DIED } from "../ports/errors.ts";
import type { EffectRecord } from "../ports/records.ts";
import { testPlanEnvironment } from "../testing/fixtures/sagas/plan-environment.ts";
import { effectWrite } from "../testing/fixtures/stores/commit-makers.ts";
import { emptyMemoryStores } from "../testing/fixtures/stores/memory-contract-stores.ts";
import { manualClock } from "../testing/kit/manual-clock.ts";
import { createEffectRunner } from "./effect-runner.ts";
import { createGateKeeper } from "./gates/gate-keeper.ts";

const unused = () => Promise.reject(new Error("only sagas need the lane store"));
const SECOND_MS = 1_000;

/** A runner on a manual clock. A call ends when the test ends it, or at its 30 s timeout. */
function setUp(attemptsMax = 5) {
  const clock = manualClock();
  const log: string[] = [];
  const ends = new Map<string, () => void>();
  const results: [string, EffectOutcome, number][] = [];
  const charge = ({ idempotencyKey }: { readonly idempotencyKey: string }) => {
    log.push(`call ${idempotencyKey}`);
    return new Promise<string>((resolve) => ends.set(idempotencyKey, () => resolve("paid")));
  };
  const machine = {
    chart: {
      id: "order",
      initial: "paying",
      states: { paying: { invoke: { id: "charge", src: "charge" } } },
    },
    services: { charge: { attemptsMax } },
    logic: { services: { charge } },
  };
  const { effects, intake, lanes } = emptyMemoryStores();
  const store: EffectStore = {
    ...effects,
    renewEffects: async (ids) => ids,
    markAlone: async (id, alone) => {
      log.push(`${id} is ${alone ? "alone" : "among others"}`);
      return true;
    },
    rescheduleEffect: async ({ id }) => void log.push(`${id} is put off`),
    recordLateResult: async () => undefined,
    releaseEffects: async (ids) => void log.push(`${ids} given back`),
  };
  const runner = createEffectRunner({
    gates: createGateKeeper({
      store: emptyMemoryStores().gates,
      isEnabled: () => false,
      nowMs: Date.now,
      logger: silentLogger,
    }),
    env: testPlanEnvironment([machine]),
    intake,
    lanes: { ...lanes, load: unused, commit: unused },
    findOpenCalls: async () => [],
    prepareCharts: async () => undefined,
    store,
    logger: silentLogger,
    concurrency: 10,
    timers: clock,
    onResult: ({ id, attempts }, outcome) => results.push([id, outcome, attempts]),
    onRescheduled: () => undefined,
    // Start the suspect immediately, as an idle dispatcher would.
    onSuspect: () => void runner.nextSuspect()?.(),
  });
  const effect = (id: string, counts: Partial<EffectRecord> = {}): EffectRecord => ({
    ...effectWrite("charge", { src: "charge", idempotencyKey: id }),
    id,
    token: "1",
    machineId: "order",
    subject: id,
    attempts: 1,
    deaths: 0,
    errors: [],
    ...counts,
  });
  const advance = async (ms: number) => {
    clock.advance(ms);
    await new Promise((resolve) => setImmediate(resolve)); // let the resulting callbacks run
  };
  const end = async (id: string) => {
    ends.get(id)?.();
    await advance(0);
  };
  return { advance, log, results, runner, effect, end };
}

describe("a service call that was running when workers crashed", () => {
  it("is not isolated from other calls after only one crash", async () => {
    const { advance, log, runner, effect } = setUp();
    runner.start([effect("one", { deaths: 1 }), effect("other")]);
    await advance(0);
    expect(log).toEqual(["call one", "call other"]);
    await runner.stop(0);
  });

  it("waits for running calls to finish and then runs alone, after two crashes", async () => {
    const { advance, log, runner, effect, end } = setUp();
    runner.start([effect("early"), effect("suspect", { deaths: 2 })]);
    await advance(0);
    runner.start([effect("late")]);
    await advance(0);
    expect(log).toEqual(["call early"]);
    await end("early");
    expect(log.slice(1)).toEqual(["suspect is alone", "call suspect"]);
    expect(runner.isAlone()).toBe(true);
    await end("suspect");
    expect(log.slice(3)).toEqual(["suspect is among others", "call late"]);
    await runner.stop(0);
  });

  it("does not wait for an aborted call that ignores its signal", async () => {
    const { advance, log, runner, effect } = setUp();
    runner.start([effect("abandoned")]);
    await advance(0);
    runner.abort(["abandoned"]);
    runner.start([effect("suspect", { deaths: 2 })]);
    await advance(0);
    expect(log).toEqual(["call abandoned", "suspect is alone", "call suspect"]);
    await runner.stop(0);
  });

  it.each([
    { deaths: 2, seconds: 5 },
    { deaths: 3, seconds: 10 },
    { deaths: 9, seconds: 30 }, // the isolation period is capped at the call's timeout
  ])(
    "runs alone for at most $seconds s after $deaths crashes, and then other calls resume",
    async ({ deaths, seconds }) => {
      const { advance, log, runner, effect } = setUp();
      runner.start([effect("suspect", { deaths })]);
      await advance(0);
      runner.start([effect("other")]);
      await advance(seconds * SECOND_MS - 1);
      expect(log).toEqual(["suspect is alone", "call suspect"]);
      await advance(1);
      expect(log).toContain("suspect is among others");
      expect(log.at(-1)).toBe("call other");
      await runner.stop(0);
    },
  );

  it("does not block new calls indefinitely while it waits for a slow call to finish", async () => {
    const { advance, log, runner, effect, end } = setUp();
    runner.start([effect("long"), effect("suspect", { deaths: 2 })]);
    await advance(4 * SECOND_MS);
    runner.start([effect("next")]);
    expect(log).toEqual(["call long"]);
    await advance(1 * SECOND_MS);
    expect(log).toEqual(["call long", "call next"]);
    await end("next");
    await advance(6 * SECOND_MS);
    await end("long");
    expect(log.slice(2)).toEqual(["suspect is alone", "call suspect"]);
    await runner.stop(0);
  });

  it("has its lease released if the worker stops while the call is waiting to run alone", async () => {
    const { advance, log, runner, effect } = setUp();
    runner.start([effect("long"), effect("suspect", { deaths: 2 })]);
    await advance(0);
    expect(runner.heldIds()).toEqual(["long", "suspect"]);
    await runner.stop(0);
    expect(log).toEqual(["call long", "suspect given back", "long given back"]);
  });

  it("never starts if it is aborted while waiting to run alone", async () => {
    const { log, runner, effect, end, advance } = setUp();
    runner.start([effect("long"), effect("suspect", { deaths: 2 })]);
    runner.abort(["suspect"]);
    await advance(0);
    await end("long");
    expect(log.filter((line) => line.startsWith("call"))).toEqual(["call long"]);
    await runner.stop(0);
  });

  it("is retried after crashing its worker, even if only one attempt is allowed", async () => {
    const { advance, log, runner, effect, end } = setUp(1);
    const died = { name: WORKER_DIED, message: "died", at: "2026-01-01T00:00:00.000Z", attempt: 1 };
    runner.start([effect("unlucky", { attempts: 2, deaths: 3, errors: [died] })]);
    await advance(0);
    expect(log).toEqual(["unlucky is alone", "call unlucky"]);
    await end("unlucky");
    await runner.stop(0);
  });

  it("fails permanently if its last attempt crashed the worker, but not if other calls caused the crashes", async () => {
    const { advance, log, results, runner, effect } = setUp();
    const died = { name: WORKER_DIED, message: "died", at: "2026-01-01T00:00:00.000Z", attempt: 5 };
    runner.start([
      effect("killer", { attempts: 6, deaths: 6, errors: [died] }),
      effect("innocent", { attempts: 1, deaths: 40 }),
      effect("lowered", { attempts: 9 }),
    ]);
    await advance(0);
    expect(results).toMatchObject([
      ["killer", { kind: "failed", error: { code: "CALL_KILLS_WORKER", fault: "message" } }, 5],
    ]);
    expect(`${results[0]?.[1].kind === "failed" && results[0][1].error}`).toContain(
      "service 'charge' crashed its worker or blocked its event loop past the lease: 6 workers died or stalled",
    );
    expect(log).toEqual(["call lowered"]);
    await runner.stop(0);
  });
});
