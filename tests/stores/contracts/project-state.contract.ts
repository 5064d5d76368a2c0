import { describe, expect, it } from "vitest";
import { seal } from "../../../packages/core/src/kernel/seal/seal.ts";
import {
  generateSealKey,
  parseSealKeys,
} from "../../../packages/core/src/kernel/seal/seal-key-ring.ts";
import { subscriptionsOf } from "../../../packages/core/src/projects/subscriptions.ts";
import {
  commitOf,
  instanceWrite,
  letterOf,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  CONTRACT_PROJECT,
  contractBench,
  type EngineContractOptions,
  joinAs,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

/** The contract of what a worker compares its own project and keys with. */
export function projectStateContract(options: EngineContractOptions): void {
  describe("a project", () => {
    const bench = contractBench(options);

    it("lists its subscriptions, and the charts of its running instances", async () => {
      const { stores, chartId } = bench();
      const { charts, lanes } = stores;
      const declared = subscriptionsOf(CONTRACT_PROJECT);
      expect(await charts.listSubscriptions()).toEqual(expect.arrayContaining([...declared]));

      const instance = instanceWrite(chartId, 1);
      const ended = { ...instance, status: "done", phase: "completed" } as const;
      await lanes.commit([commitOf("o-1", [], { instance: ended })]);
      expect(await charts.listRunningCharts()).toEqual([]);
      await lanes.commit(["o-2", "o-3"].map((subject) => commitOf(subject, [], { instance })));
      expect(await charts.listRunningCharts()).toEqual([chartId]);
    });

    it("refuses a seal key other than that of its running workers and dead letters", async () => {
      const { stores: first, under } = bench();
      const { stores: second } = await joinAs(under, "second");
      const used = parseSealKeys(`k1:${generateSealKey()}`);
      const other = parseSealKeys(`k1:${generateSealKey()}`);
      const wrongKey = (problem: RegExp) => ({
        isWrongKey: true,
        problem: expect.stringMatching(problem),
      });
      expect(await first.checkSealKeys(used)).toBeUndefined();
      expect(await second.checkSealKeys(other)).toMatchObject(wrongKey(/a running worker/));
      expect(await first.checkSealKeys(used)).toBeUndefined();

      const sealed = seal(used, Buffer.from("{}"), "l-1");
      const deadLetters = [letterOf("l-1", { sealed, sealKeyId: "k1" })];
      await first.lanes.commit([commitOf("o-1", [], { deadLetters })]);
      await first.workers.leave();
      expect(await second.checkSealKeys(other)).toMatchObject(wrongKey(/stored dead letters/));
      expect(await second.checkSealKeys(used)).toBeUndefined();
    });
  });
}
