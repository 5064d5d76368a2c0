import { describe, expect, it } from "vitest";
import { refusing, sagaBench, startOf } from "../../../../../tests/engine/sagas/saga-project.ts";
import { StoreUnavailableError } from "../../kernel/errors.ts";
import { defineSaga } from "../../sagas/define-saga.ts";
import { createMemoryEngine } from "../../testing/kit/memory-engine.ts";

/** The time allowed for the whole saga, which is less than one call lease. */
const NO_LEASE_MS = 14_000;

const fulfil = () =>
  defineSaga("fulfil", { startEvent: "START" })
    .step("reserve", { invoke: "reserve", compensate: "release" })
    .step("charge", { invoke: "charge", compensate: "refund" })
    .step("ship", { invoke: "ship" });

describe("the one-shot runner", () => {
  it("runs a step's service calls without waiting for a lease to expire when the response to the step's commit is lost", async () => {
    const bench = sagaBench(fulfil(), { ship: refusing("no courier") });
    let commits = 0;
    const engine = createMemoryEngine(bench.project, {
      wrapStores: (stores) => ({
        ...stores,
        lanes: {
          ...stores.lanes,
          commit: async (steps) => {
            await stores.lanes.commit(steps);
            commits += 1;
            throw new StoreUnavailableError("commit steps");
          },
        },
      }),
    });
    await engine.publish("commands", startOf("fulfil"));
    await engine.advance(NO_LEASE_MS);

    expect((await engine.findInstance("fulfil", "o-1"))?.states).toEqual(["failed"]);
    expect(bench.calls.map((call) => call.split(" ")[0])).toEqual([
      "reserve",
      "charge",
      "ship",
      "refund",
      "release",
    ]);
    expect(commits).toBe(6);
    expect(await engine.openLetters()).toEqual([]);
  });
});
