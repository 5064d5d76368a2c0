import { describe, expect, it } from "vitest";
import {
  commitOf,
  letterOf,
} from "../../../packages/core/src/testing/fixtures/stores/commit-makers.ts";
import {
  contractBench,
  type EngineContractOptions,
} from "../../../packages/core/src/testing/fixtures/stores/contract-stores.ts";

export function missedDeadlinesContract(options: EngineContractOptions): void {
  describe("dead letters", () => {
    const bench = contractBench(options);
    const letters = () => bench().under.inspect.letters();

    it("of dead-letter states are resolved by the states that their instance has left, also in the commit that writes them", async () => {
      const inState = (id: string, states: readonly string[], more = {}) =>
        letterOf(id, {
          source: "state",
          reason: "dead_letter_state",
          eventType: "after.1000",
          revision: 1,
          states,
          ...more,
        });
      const deadLetters = [
        inState("left", ["a", "c"]),
        inState("kept", ["a", "b"]),
        inState("elsewhere", ["c"]),
        inState("newer", ["a"], { revision: 2 }),
        inState("timer", ["a"], { reason: "max_attempts" }),
        inState("failed call", ["a"], { eventType: "error.platform.charge" }),
        inState("other subject", ["a"], { subject: "o-2" }),
      ];
      const left = { left: ["a"], kept: ["b"], revision: 2, resolution: "moved on" };
      await bench().stores.lanes.commit([
        commitOf("o-1", [{ kind: "letters-of-states-resolved", ...left }], { deadLetters }),
      ]);
      const resolved = (await letters()).filter(({ resolution }) => resolution !== undefined);
      expect(resolved).toMatchObject([{ id: "left", resolution: "moved on" }]);
    });
  });
}
