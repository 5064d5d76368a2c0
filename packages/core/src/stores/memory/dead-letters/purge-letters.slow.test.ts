import { describe, expect, it } from "vitest";
import { commitOf, letterOf } from "../../../testing/fixtures/stores/commit-makers.ts";
import { manualClock } from "../../../testing/kit/manual-clock.ts";
import { createMemoryDatabase } from "../memory-database.ts";
import { memoryEngineStores } from "../memory-engine-stores.ts";
import type { Table } from "../table.ts";

const WORKER = { project: "contract", workerId: "w", leaseMs: 10_000, effectLeaseMs: 10_000 };

/** Wraps a table and reports how many rows each call touches. */
function counted<Row>(table: Table<Row>, count: (rows: number) => void): Table<Row> {
  const touching = <Result>(rows: number, result: Result): Result => {
    count(rows);
    return result;
  };
  return {
    get: (key) => touching(1, table.get(key)),
    put: (key, row) => touching(1, table.put(key, row)),
    remove: (key) => touching(1, table.remove(key)),
    rows: () => touching(table.rows().length, table.rows()),
    entries: () => touching(table.rows().length, table.entries()),
  };
}

function letterStore() {
  const clock = manualClock();
  const database = createMemoryDatabase({ clock });
  let touched = 0;
  const letters = counted(database.letters, (rows) => {
    touched += rows;
  });
  const { lanes, upkeep } = memoryEngineStores({ ...database, letters }, WORKER);
  return {
    clock,
    ids: () => database.letters.rows().map(({ id }) => id),
    put: (ids: readonly string[]) =>
      lanes.commit([commitOf("o-1", [], { deadLetters: ids.map((id) => letterOf(id)) })]),
    purge: (unresolvedMs: number) => upkeep.purgeLetters({ unresolvedMs }),
    async rowsTouchedBy(work: () => Promise<unknown>): Promise<number> {
      const before = touched;
      await work();
      return touched - before;
    },
  };
}

const idsOf = (prefix: string, length: number) =>
  Array.from({ length }, (_id, at) => `${prefix}-${at}`);

describe("dead letters in the memory store", () => {
  it("are written and purged at a cost that grows linearly, up to 100,000 dead letters [DLQ-12]", async () => {
    const store = letterStore();
    const firstCost = await store.rowsTouchedBy(() => store.put(idsOf("l-0", 1_000)));
    expect(firstCost).toBeGreaterThanOrEqual(1_000);
    for (let batch = 1; batch < 100; batch += 1) {
      const cost = await store.rowsTouchedBy(() => store.put(idsOf(`l-${batch}`, 1_000)));
      expect(cost, `batch ${batch}`).toBe(firstCost);
    }
    expect(store.ids().length).toBe(100_000);

    store.clock.advance(2);
    // One scan, and one removal per dead letter.
    expect(await store.rowsTouchedBy(() => store.purge(1))).toBeLessThanOrEqual(200_000);
    expect(store.ids().length).toBe(0);
  });

  it("are neither lost nor purged twice when writes and purges interleave [DLQ-12]", async () => {
    const store = letterStore();
    const writers = ["a", "b", "c"];
    const batchOf = (round: number) => writers.flatMap((name) => idsOf(`${name}${round}`, 10));
    for (let round = 0; round < 12; round += 1) {
      store.clock.advance(10);
      const tasks = [
        ...writers.map((name) => () => store.put(idsOf(`${name}${round}`, 10)).then(() => 0)),
        // Only the previous round's dead letters are old enough.
        () => store.purge(5),
        () => store.purge(5),
      ];
      // Rotate the start order, so that purges land before, between and after the writes.
      const turn = round % tasks.length;
      const purged = await Promise.all(
        [...tasks.slice(turn), ...tasks.slice(0, turn)].map((task) => task()),
      );
      expect(purged.reduce((sum, count) => sum + count)).toBe(round === 0 ? 0 : 30);
      expect(store.ids().sort()).toEqual(batchOf(round).sort());
    }
  });

  it.each(["write", "purge"])(
    "are kept if they fail again during a purge, when the %s starts first [DLQ-12]",
    async (first) => {
      const store = letterStore();
      await store.put(["again", "expired"]);
      store.clock.advance(10);
      const tasks = [() => store.put(["again"]), () => store.purge(5)];
      await Promise.all((first === "write" ? tasks : tasks.reverse()).map((task) => task()));
      expect(store.ids()).toEqual(["again"]);
    },
  );
});
