import { describe, expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { withCancelAfter } from "./cancel-after-scenario.ts";
import { withDefinedSagas } from "./defined-scenario.ts";
import { withForwardSagas } from "./forward-scenario.ts";
import { openMemoryBackend } from "./memory-backend.ts";
import { findViolations } from "./oracle.ts";
import { withPriorities } from "./priorities.ts";
import { buildScenario, type Order, stepsOf } from "./scenario.ts";
import { simulate } from "./simulate.ts";
import { simulationContract } from "./simulation.contract.ts";
import { findTimingViolations } from "./timing-rules.ts";

describe("random sagas in memory", () => {
  simulationContract({ scenarios: sized(1, 8), orders: sized(150, 200) }, openMemoryBackend);

  it.for(Array.from({ length: sized(1, 12) }, (_, at) => at + 1))(
    "workers with few call slots delay orders, and keep every guarantee (seed %i)",
    async (seed) => {
      const scenario = withDefinedSagas(withForwardSagas(buildScenario(seed, sized(12, 30)), 1));
      // A crash excuses a timeout without a request, so the first seed has none.
      const outages = scenario.outages.filter(({ kind }) => seed > 1 || kind !== "crash");
      const run = await simulate(
        withPriorities({ ...scenario, outages }),
        await openMemoryBackend(),
        {
          callsMax: seed > 1 ? 3 : 1,
        },
      );
      expect([...findViolations(run), ...findTimingViolations(run)]).toEqual([]);
    },
  );

  it.for(Array.from({ length: sized(1, 12) }, (_, at) => at + 1))(
    "cancelAfterMs cancels orders as their customers would, and keeps every guarantee (seed %i)",
    async (seed) => {
      const scenario = withDefinedSagas(withForwardSagas(buildScenario(seed, sized(12, 60)), 1));
      const run = await simulate(withCancelAfter(scenario), await openMemoryBackend());
      expect([...findViolations(run), ...findTimingViolations(run)]).toEqual([]);
      expect(JSON.stringify(run.afterOperator)).toContain("(cancelAfterMs)");
    },
  );

  it.for(Array.from({ length: sized(1, 6) }, (_, at) => at + 1))(
    "workers with memory for only a few calls delay orders, and keep every guarantee (seed %i)",
    async (seed) => {
      const scenario = withDefinedSagas(withForwardSagas(buildScenario(seed, sized(12, 30)), 1));
      const capacity = { inFlightBytesMax: 12_000 };
      const run = await simulate(withPriorities(scenario), await openMemoryBackend(), capacity);
      expect([...findViolations(run), ...findTimingViolations(run)]).toEqual([]);
    },
  );

  it.for(Array.from({ length: sized(1, 6) }, (_, at) => at + 1))(
    "a step that takes effect and returns a failed response keeps every guarantee (seed %i)",
    async (seed) => {
      const scenario = withDefinedSagas(withForwardSagas(buildScenario(seed, sized(12, 30)), 1));
      const orders = scenario.orders.map((order, at): Order => {
        const calls = stepsOf(order.saga).filter(({ isRequest, child }) => !isRequest && !child);
        const name = calls[at % calls.length]?.name ?? "";
        return { ...order, isWatched: false, script: { [name]: ["returnsFailedResponse"] } };
      });
      const run = await simulate({ ...scenario, orders }, await openMemoryBackend());
      expect(run.requests.map(({ behaviour }) => behaviour)).toContain("returnsFailedResponse");
      expect(findViolations(run)).toEqual([]);
      const unreported = run.beforeOperator.map((report) => ({
        ...report,
        letters: report.letters.filter(({ errors }) => errors.at(-1)?.code !== "NOT_DURABLE"),
      }));
      expect(findViolations({ ...run, beforeOperator: unreported }).join()).toContain(
        "without a dead letter",
      );
    },
  );

  it.for(Array.from({ length: sized(1, 12) }, (_, at) => at + 1))(
    "a late answer is reported although its worker crashes right after storing it (seed %i)",
    async (seed) => {
      const scenario = withDefinedSagas(buildScenario(seed, sized(12, 40)));
      const orders = scenario.orders.map((order, at): Order => {
        const calls = stepsOf(order.saga).filter(({ isRequest, child }) => !isRequest && !child);
        const name = calls[at % calls.length]?.name ?? "";
        return { ...order, startTick: 0, faultRate: 0, script: { [name]: ["succeedsLate"] } };
      });
      const death = { atCall: Infinity, isCarriedOut: true };
      const outages = [
        { kind: "crash", tick: 6, restartTick: 7, death, cutsReports: true },
      ] as const;
      const run = await simulate({ ...scenario, orders, outages }, await openMemoryBackend());
      expect(run.requests.some(({ answer }) => answer?.isLate && answer.tick === 6)).toBe(true);
      expect(findViolations(run)).toEqual([]);
    },
  );

  it("releases a reservation that two attempts have each made again after its release", async () => {
    const scenario = buildScenario(1_500_009_210, 200);
    const orders = scenario.orders.filter(({ subject }) => subject === "o-218");
    const run = await simulate({ ...scenario, orders }, await openMemoryBackend());
    expect(findViolations(run)).toEqual([]);
    expect(run.requests.map(({ key }) => key)).toContain(
      "saga8/o-218/compensate_warehouse0/late-3/1",
    );
  });

  it("publishes .compensated when replays have undone two items a second time", async () => {
    const scenario = buildScenario(12, 40);
    const orders = scenario.orders.filter(({ subject }) => subject === "o-2");
    const sagas = orders.map(({ saga }) => saga);
    const run = await simulate({ ...scenario, sagas, orders }, await openMemoryBackend());
    expect(findViolations(run)).toEqual([]);
    expect(run.afterOperator[0]?.state?.ledger).toMatchObject(
      [0, 1].map((item) => ({ item, state: "undone", error: { name: "LateCompensation" } })),
    );
    expect(run.published.filter(({ type }) => type === "saga3.payouts.compensated")).toHaveLength(
      1,
    );
  });
});
