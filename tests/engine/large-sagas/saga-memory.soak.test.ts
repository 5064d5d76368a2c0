import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { describe, expect, it } from "vitest";
import { sagaBuilder } from "../../../packages/core/src/sagas/saga-builder.ts";
import type { MemoryDatabase } from "../../../packages/core/src/stores/memory/memory-database.ts";
import { keyOf } from "../../../packages/core/src/stores/memory/table.ts";
import { createMemoryEngine } from "../../../packages/core/src/testing/kit/memory-engine.ts";
import { failing, sagaBench, startOf } from "../sagas/saga-project.ts";

const RUNS = 10_000;
const BATCH = 500;
/** Enough runs for caches and compiled code to reach their steady-state size. */
const WARM_UP_RUNS = 2_000;
/**
 * The allowed heap growth. A leak of 130 bytes per saga run would exceed it, and every object that a run creates is
 * larger than that.
 */
const GROWTH_BYTES_MAX = 1_024 * 1_024;
const TEST_TIMEOUT_MS = 300_000;
const HOUR_MS = 3_600_000;

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

/** Heap usage after a full garbage collection. */
function liveBytes(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

/** Empty the tables. They hold everything that an engine should retain, so any other growth is a leak. */
function emptyTables(db: MemoryDatabase): void {
  db.transaction(() => {
    for (const { machineId, subject } of db.instances.rows()) {
      db.instances.remove(keyOf(machineId, subject));
    }
    for (const { machineId, subject, revision } of db.history.rows()) {
      db.history.remove(keyOf(machineId, subject, revision));
    }
    for (const { seq, id } of db.events.rows()) {
      db.eventsById.remove(id);
      db.events.remove(keyOf(seq));
      db.untaken.remove(keyOf(seq));
    }
    for (const { id } of db.effects.rows()) db.effects.remove(keyOf(id));
    for (const { scope, key } of db.receipts.rows()) db.receipts.remove(keyOf(scope, key));
  });
}

describe("the engine's heap usage", () => {
  it("does not grow over 10,000 saga runs, a third of which fail and are compensated [SAG-27]", {
    timeout: TEST_TIMEOUT_MS,
  }, async () => {
    const saga = sagaBuilder("fulfil", {
      unrecognizedErrors: "assume-no-effect",
      startEvent: "START",
    })
      .step("reserve", { invoke: "reserveStock", compensate: "releaseStock" })
      .step("ship", { invoke: "ship", timeoutMs: 5_000 });
    const bench = sagaBench(saga, {
      ship: (call, n) => (n % 3 === 0 ? failing("no courier")(call, n) : "parcel"),
    });
    const engine = createMemoryEngine(bench.project);
    const ends = { completed: 0, failed: 0 };
    let warm = 0;

    for (let run = 0; run < RUNS; run += BATCH) {
      const starts = Array.from({ length: BATCH }, (_s, n) => startOf("fulfil", `o-${run + n}`));
      await engine.publish("commands", ...starts);
      await engine.advance(HOUR_MS);
      for (const { states } of await engine.inspect.instances()) {
        ends[states.join() as keyof typeof ends] += 1;
      }
      expect(await engine.inspect.deliveries()).toEqual([]);
      expect(await engine.inspect.timers()).toEqual([]);
      emptyTables(engine.database);
      bench.calls.length = 0;
      bench.inputs.length = 0;
      if (run + BATCH === WARM_UP_RUNS) warm = liveBytes();
    }

    expect(ends.completed + ends.failed).toBe(RUNS);
    expect(ends.failed).toBeGreaterThan(RUNS / 4);
    expect(liveBytes() - warm).toBeLessThan(GROWTH_BYTES_MAX);
  });
});
