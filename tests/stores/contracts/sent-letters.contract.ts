import { describe, expect, it } from "vitest";
import {
  commitOf,
  instanceWrite,
  letterOf,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

/** The contract for a dead letter whose replay publishes a compensating command. */
export function sentLettersContract(options: EngineContractOptions): void {
  describe("a dead letter whose compensation a replay has sent", () => {
    const bench = contractBench(options);

    it("is read as sent until it occurs again", async () => {
      const { stores, chartId } = bench();
      const deadLetters = [letterOf("l-1", { reason: "unknown_outcome" })];
      const readLetters = async () =>
        (await stores.lanes.findMembers([{ machineId: "order", subject: "o-1" }]))[0]?.past
          ?.letters;
      const instance = instanceWrite(chartId, 1);
      await stores.lanes.commit([commitOf("o-1", [], { instance, deadLetters })]);
      expect(await readLetters()).toMatchObject([{ isSent: false }]);
      await stores.lanes.commit([
        commitOf("o-1", [{ kind: "letter-sent", letterId: "l-1", occurrence: 1 }]),
      ]);
      expect(await readLetters()).toMatchObject([{ isSent: true }]);
      expect(await stores.lanes.findPastLetters({ machineId: "order", subject: "o-1" })).toEqual(
        await readLetters(),
      );
      await stores.lanes.commit([commitOf("o-1", [], { deadLetters })]);
      expect(await readLetters()).toMatchObject([{ isSent: false, sentOccurrence: 1 }]);
    });
  });
}
