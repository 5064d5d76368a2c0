import { describe, expect, it } from "vitest";
import { sized } from "../../../../packages/core/src/testing/fixtures/soak.ts";
import { openInMemory } from "../../events/installation.ts";
import { times } from "../../simulation/scenario.ts";
import type { Backend } from "../../simulation/worker.ts";
import { check, FIRST_SEED } from "./bank.contract.ts";
import { findViolations } from "./judge.ts";
import { play } from "./play.ts";
import { drawScenario, type Move, type Scenario } from "./scenario.ts";
import { SITUATIONS } from "./situations.ts";

describe("undos and refunds by hand in memory", { timeout: 900_000 }, () => {
  const unmet = new Set(Object.keys(SITUATIONS));

  it.for(times(sized(2, 150), (at) => FIRST_SEED + at))(
    "nothing is refunded twice, an accepted undo leaves no effect, and a refused one causes no call (seed %i)",
    async (seed) => {
      const run = await check(drawScenario(seed, 8, 48), await openInMemory());
      for (const [name, occurs] of Object.entries(SITUATIONS)) if (occurs(run)) unmet.delete(name);
    },
  );

  it("the runs above have met every situation", () => {
    expect([...unmet]).toEqual([]);
  });

  it.for(["step", "forEach", "child"] as const)(
    "an undo is refused once the bank has forgotten a key, although the saga completed later (%s)",
    async (stage) => {
      // The saga completes after five hours, and is undone 20 hours after that.
      const scenario = scriptOrder([stage, "payment"], { 0: ["start"], 8: ["pay"], 16: ["undo"] });
      const { acts } = await check(scenario, await openInMemory());
      expect(acts).toMatchObject([{ kind: "undo", answer: "refused" }]);
    },
  );

  it.for(["step", "forEach", "payment", "child"] as const)(
    "a saga that is undone, rewound to its completion and undone again refunds once (%s)",
    async (stage) => {
      const scenario = scriptOrder([stage], {
        ...{ 0: ["start"], 1: ["pay"], 2: ["undo"], 3: ["rewindToCompleted"] },
        ...{ 4: ["undo"], 5: ["forcedUndo"] },
      });
      const { acts } = await check(scenario, await openInMemory());
      const refused = { answer: "refused", message: expect.stringContaining("compensated before") };
      expect(acts).toMatchObject([{ answer: "taken" }, { answer: "taken" }, refused, refused]);
    },
  );

  it("the judge finds the second refund of an engine that accepts a record and stores nothing", async () => {
    const installation = await openInMemory();
    const request: Backend["request"] = (command) =>
      installation.backend.request({
        ...command,
        dryRun: command.kind === "instance" && command.action.kind === "record",
      });
    const backend = { ...installation.backend, request };
    const scenario = scriptOrder(["step"], { 0: ["start"], 1: ["refundByHand"], 2: ["undo"] });
    expect(findViolations(await play(scenario, { ...installation, backend }))).toEqual([
      "refundedTwice: o-0, s0 by hand and saga/o-0/compensate_s0/1",
    ]);
    await check(scenario, await openInMemory());
  });
});

/** One order without faults, with its moves by turn. */
function scriptOrder(
  stages: Scenario["sagas"][number]["stages"],
  turns: Readonly<Record<number, readonly Move[]>>,
): Scenario {
  const saga = { name: "saga", stages, declaresWindow: false, hasDefaultRetries: true };
  const moves = new Map(Object.entries(turns).map(([turn, all]) => [Number(turn), all]));
  const order = { subject: "o-0", saga, cents: 100, faultRate: 0, moves };
  return { seed: 0, sagas: [saga], orders: [order], crashes: new Map() };
}
