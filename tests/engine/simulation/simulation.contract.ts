import fc from "fast-check";
import { expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { DRAWN_BEHAVIOURS } from "./behaviours.ts";
import { withDefinedSagas } from "./defined-scenario.ts";
import { withForwardSagas } from "./forward-scenario.ts";
import { findViolations } from "./oracle.ts";
import { withPriorities } from "./priorities.ts";
import { listOutageSituations, withProviderOutages } from "./provider-outages.ts";
import { buildScenario, times } from "./scenario.ts";
import { simulate } from "./simulate.ts";
import { listSituations } from "./situations.ts";
import { findTimingViolations } from "./timing-rules.ts";
import { withUntimelyMessages } from "./untimely-messages.ts";
import type { Backend } from "./worker.ts";

/** The faults and outcomes that must each occur in some scenario. Otherwise the rules could pass vacuously. */
const SITUATIONS = [
  ...[...DRAWN_BEHAVIOURS, "lateAnswer", "lateEffect"].flatMap((fault) => [
    `step ${fault}`,
    `compensation ${fault}`,
  ]),
  ...["item kept", "item compensated", "all items compensated", "item not started"],
  ...[
    "skipped",
    "slept",
    "request kept",
    "request compensated",
    "request unanswered",
    "late reply",
  ],
  ...["applied", "undone", "refused", "assumed", "unknown"].map((state) => `ledger ${state}`),
  ...["applied", "undone", "resolved"].map((what) => `ledger declared ${what}`),
  ...["read-only assumed", "cancellation too late", "earlier attempt after the compensation"],
  ...["restart processed", "restart refused", "hidden effect adopted by a restart"],
  ...["retry processed", "retry refused", "order undone", "undo refused", "effect recorded"],
  ...["purged", "unknown_outcome kept by a purge"],
  ...["paused", "too_late", "pivot abandoned", "request sent again"],
  ...["continued after timeout", "continued after unknown"],
  ...["completed", "failed", "cancelled", "undone"].map((ending) => `child ${ending}`),
  ...["invoked saga completed", "invoked saga cancelled"],
  ...["crash", "stop", "deploy", "hold"],
  ...["completed", "failed", "cancelled", "stuck", "uneventful order", "compensated again"],
  ...["unknown_outcome", "unstorable_result", "dead_letter_state", "unused_event"],
  ...[
    "event before its start",
    "double click",
    "late payment refunded",
    "early event",
    "timely event",
    "late event",
    "timely event in an outage",
    "late event in an outage",
  ],
];
/** A smaller sample is judged too, but is not expected to meet every situation. */
const ORDERS_FOR_ALL_SITUATIONS = 90;
const HELD_CALLS = ["call held by a gate", "call held by a pause"];
const HAND_OVERS = ["started", "declined", "unknown"].map((outcome) => `hand-over ${outcome}`);

/**
 * Test random sagas against providers that keep their own ledgers. Call this function inside a `describe` named after
 * the stores.
 */
export function simulationContract(
  { scenarios, orders }: { readonly scenarios: number; readonly orders: number },
  openBackend: () => Promise<Backend>,
): void {
  it(
    "the outcomes that the engine reports match what the fake bank, warehouse and courier recorded",
    async () => {
      const occurred = new Set<string>();
      let required = SITUATIONS;
      await fc.assert(
        fc.asyncProperty(fc.noShrink(fc.noBias(fc.nat())), async (seed) => {
          const drawn = withForwardSagas(buildScenario(seed, orders), Math.ceil(0.04 * orders));
          // The other half assume that an unrecognised error had no effect, which some required situations need.
          const scenario = withDefinedSagas(
            drawn,
            ({ distrustsErrors = false }) => distrustsErrors,
          );
          const backend = await openBackend();
          if (backend.clientWith) required = [...SITUATIONS, ...HAND_OVERS];
          const untimely = scenario.orders.map((one) =>
            withUntimelyMessages(one, scenario.lastTick),
          );
          const run = await simulate(withPriorities({ ...scenario, orders: untimely }), backend);
          expect([...findViolations(run), ...findTimingViolations(run)]).toEqual([]);
          expect(run.claimViolations).toEqual([]);
          for (const situation of listSituations(run)) occurred.add(situation);
          const { violations, undone, refused } = await run.undoCompleted();
          expect(violations).toEqual([]);
          if (undone > 0) occurred.add("order undone");
          if (refused > 0) occurred.add("undo refused");
          const records = await run.recordLeftEffects();
          expect(records.violations).toEqual([]);
          if (records.recorded > 0) occurred.add("effect recorded");
        }),
        { numRuns: scenarios },
      );
      if (scenarios * orders < ORDERS_FOR_ALL_SITUATIONS) return;
      expect(required.filter((situation) => !occurred.has(situation))).toEqual([]);
    },
    sized(600_000, 3_600_000),
  );

  it.for(times(sized(1, 3 * scenarios), (at) => at + 1))(
    "orders that wait at a closed gate or in a pause keep every guarantee (seed %i)",
    { timeout: 600_000 },
    async (seed) => {
      const drawn = buildScenario(seed, 30);
      const others = drawn.orders.slice(0, sized(6, Infinity));
      const sagas = drawn.sagas.filter((saga) => others.some((order) => order.saga === saga));
      const base = withDefinedSagas({ ...drawn, sagas, orders: others });
      const scenario = withProviderOutages(sized(base, withForwardSagas(base, 1)), sized(8, 20));
      const run = await simulate(withPriorities(scenario), await openBackend());
      expect([...findViolations(run), ...findTimingViolations(run)]).toEqual([]);
      if (seed === 1) expect(new Set(listOutageSituations(run))).toEqual(new Set(HELD_CALLS));
    },
  );
}
