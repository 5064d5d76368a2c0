import { describe, expect, it } from "vitest";
import type { ServiceCall } from "../charts/logic.ts";
import type { JsonObject } from "../kernel/json.ts";
import { silentLogger } from "../kernel/logger.ts";
import type { EffectStore } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import { testPlanEnvironment } from "../testing/fixtures/sagas/plan-environment.ts";
import { effectWrite } from "../testing/fixtures/stores/commit-makers.ts";
import { emptyMemoryStores } from "../testing/fixtures/stores/memory-contract-stores.ts";
import { createEffectRunner } from "./effect-runner.ts";
import { createGateKeeper } from "./gates/gate-keeper.ts";

const unused = () => Promise.reject(new Error("only sagas need the lane store"));

/** A runner whose service returns only when aborted, over a store whose leases the test controls. */
function setUp(concurrency = 10) {
  const held = new Set<string>();
  const late = new Map<string, JsonObject>();
  const called: string[] = [];
  let ended: () => void = () => undefined;
  const charge = ({ idempotencyKey, signal }: ServiceCall) => {
    called.push(idempotencyKey);
    return new Promise<string>((resolve) => {
      signal.addEventListener("abort", () => resolve(`${signal.reason}`));
    });
  };
  const machine = {
    chart: {
      id: "order",
      initial: "paying",
      states: { paying: { invoke: { id: "charge", src: "charge" } } },
    },
    logic: { services: { charge } },
  };
  const { effects, intake, lanes } = emptyMemoryStores();
  const store: EffectStore = {
    ...effects,
    markAlone: async () => true,
    renewEffects: async (ids) => ids.filter((id) => held.has(id)),
    rescheduleEffect: async () => undefined,
    recordLateResult: async (id, result) => void late.set(id, result),
    releaseEffects: async () => undefined,
  };
  const results: string[] = [];
  const runner = createEffectRunner({
    gates: createGateKeeper({
      store: emptyMemoryStores().gates,
      isEnabled: () => false,
      nowMs: Date.now,
      logger: silentLogger,
    }),
    env: testPlanEnvironment([machine]),
    intake,
    findOpenCalls: async () => [],
    prepareCharts: async () => undefined,
    store,
    lanes: { ...lanes, load: unused, commit: unused },
    logger: silentLogger,
    concurrency,
    onResult: ({ id }) => results.push(id),
    onRescheduled: () => undefined,
    onEnded: () => ended(),
  });
  const effect = (id: string): EffectRecord => {
    held.add(id);
    return {
      ...effectWrite("charge", { src: "charge", idempotencyKey: id }),
      id,
      token: "1",
      machineId: "order",
      subject: "o-1",
      attempts: 1,
      deaths: 0,
      errors: [],
    };
  };
  const nextEnd = () =>
    new Promise<void>((resolve) => {
      ended = resolve;
    });
  return { runner, held, late, called, results, effect, nextEnd };
}

describe("the effect runner", () => {
  it("aborts only the requested calls, and records their late results", async () => {
    const { runner, late, results, effect, nextEnd } = setUp();
    runner.start([effect("1"), effect("2")]);
    const end = nextEnd();
    await Promise.resolve();
    runner.abort(["1", "unknown"]);
    await end;
    expect(late.get("1")).toMatchObject({
      output: expect.stringContaining("the state that asked for this call was left"),
    });
    expect(late.has("2")).toBe(false);
    expect(results).toEqual([]);
    await runner.stop(0);
  });

  it("never starts a call that was aborted while waiting for a free slot", async () => {
    const { runner, called, effect, nextEnd } = setUp(1);
    runner.start([effect("1"), effect("2"), effect("3")]);
    runner.abort(["2"]);
    const end = nextEnd();
    await Promise.resolve();
    runner.abort(["1"]);
    await end;
    await Promise.resolve();
    expect(called).toEqual(["1", "3"]);
    await runner.stop(0);
  });

  it("never starts a call whose lease it lost while the call waited for a free slot", async () => {
    const { runner, held, called, effect, nextEnd } = setUp(1);
    runner.start([effect("1"), effect("2"), effect("3")]);
    held.delete("1");
    held.delete("2");
    await Promise.all([nextEnd(), runner.renew([])]);
    expect(called).toEqual(["1", "3"]);
    await runner.stop(0);
  });

  it("aborts a call whose lease it has lost, for example because another worker ended it", async () => {
    const { runner, held, late, effect, nextEnd } = setUp();
    runner.start([effect("1"), effect("2")]);
    await runner.renew([]);
    expect(late.size).toBe(0);
    held.delete("1");
    const end = nextEnd();
    await runner.renew([]);
    await end;
    expect([...late.keys()]).toEqual(["1"]);
    await runner.stop(0);
  });
});
