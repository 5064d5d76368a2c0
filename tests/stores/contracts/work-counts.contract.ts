import { describe, expect, it } from "vitest";
import { CommitConflictError } from "../../../packages/core/src/ports/errors.ts";
import {
  commitOf,
  doneWith,
  effectWrite,
  historyWrite,
  instanceWrite,
  letterOf,
  receiptOf,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

/** The contract that work is counted atomically with its commit. */
export function workCountsContract(options: EngineContractOptions): void {
  describe("the work counters", () => {
    const bench = contractBench(options);

    it("count committed work by machine", async () => {
      const { stores, under, chartId, deliver } = bench();
      const delivery = await deliver("o-1");
      await stores.lanes.commit([
        commitOf("o-1", [doneWith(delivery)], {
          instance: instanceWrite(chartId, 1),
          history: historyWrite(chartId, 1),
          effects: [effectWrite("charge")],
        }),
        {
          ...commitOf("o-2", [], {
            instance: instanceWrite(chartId, 1),
            deadLetters: [letterOf("l-1")],
          }),
          machineId: "audit",
        },
      ]);

      const counts = await under.inspect.counts();

      expect(counts.get("order")).toMatchObject({ started: 1, steps: 1, consumed: 1, calls: 1 });
      expect(counts.get("audit")).toMatchObject({ started: 1, steps: 0, deadLettered: 1 });
    });

    it("count an imported failure once, however often it is redelivered", async () => {
      const { stores, under } = bench();
      const counted = [];
      for (const [id, isFirst] of [
        ["a", false],
        ["a", false],
        ["b", false],
        ["b", true],
      ] as const) {
        const deadLetters = [{ ...letterOf("l-1"), consumer: "order", delivery: { id, isFirst } }];
        await stores.lanes.commit([commitOf("", [], { deadLetters })]);
        counted.push((await under.inspect.counts()).get("order")?.deadLettered);
      }
      expect(counted).toEqual([1, 1, 2, 3]);
    });

    it("count nothing for a commit that was rolled back", async () => {
      const { stores, under, chartId } = bench();
      const first = { instance: instanceWrite(chartId, 1), receipt: receiptOf("e-1") };
      await stores.lanes.commit([commitOf("o-1", [], first)]);

      const again = stores.lanes.commit([
        commitOf("o-2", [], { instance: instanceWrite(chartId, 1) }),
        commitOf("o-1", [], first),
      ]);

      await expect(again).rejects.toBeInstanceOf(CommitConflictError);
      expect((await under.inspect.counts()).get("order")).toMatchObject({ started: 1 });
    });

    it("count a rescheduled service call as retried, unless its lease token is stale", async () => {
      const { stores, under } = bench();
      const {
        effects: [effect],
      } = await stores.lanes.commit([commitOf("o-1", [], { effects: [effectWrite("charge")] })]);
      if (effect === undefined) throw new Error("no call was written");
      await stores.effects.rescheduleEffect(effect, 1_000, []);
      await stores.effects.rescheduleEffect({ ...effect, token: "999999" }, 1_000, []);

      expect((await under.inspect.counts()).get("order")).toMatchObject({ callsRetried: 1 });
    });

    it("count the call with which a saga step retries as retried", async () => {
      const { stores, under } = bench();
      const retry = effectWrite("ship");
      const effects = [
        effectWrite("charge"),
        { ...retry, call: { ...retry.call, earlierAttempts: 2 } },
      ];
      await stores.lanes.commit([commitOf("o-1", [], { effects })]);

      expect((await under.inspect.counts()).get("order")).toMatchObject({
        calls: 2,
        callsRetried: 1,
      });
    });

    it("report the same totals before and after foldCounts compacts them", async () => {
      const { stores, under, chartId } = bench();
      const start = (subject: string) =>
        stores.lanes.commit([commitOf(subject, [], { instance: instanceWrite(chartId, 1) })]);
      await start("o-1");
      await stores.upkeep.foldCounts();
      await start("o-2");
      const before = await under.inspect.counts();
      await stores.upkeep.foldCounts();

      expect(before.get("order")).toMatchObject({ started: 2 });
      expect(await under.inspect.counts()).toEqual(before);
    });
  });
}
