import { env } from "node:process";
import { beforeAll, describe, expect, it } from "vitest";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import { caseOf } from "./case.ts";
import { buildFamilyScenario } from "./families/family-scenario.ts";
import { simulateAnyOperator } from "./families/simulate-families.ts";
import { openMemoryBackend } from "./memory-backend.ts";
import { findViolations } from "./oracle.ts";
import { ROUND_SITUATIONS, roundSituationsOf } from "./round-rules.ts";
import { withRoundSagas } from "./round-scenario.ts";
import { buildScenario, type Order, times } from "./scenario.ts";
import { type Run, simulate } from "./simulate.ts";
import { findTimingViolations } from "./timing-rules.ts";
import type { Report } from "./world.ts";

const FIRST_SEED = Number(env.SAGASCOPE_TEST_SEED ?? sized(2, Date.now()));
const seeds = (count: number) => times(count, (at) => FIRST_SEED + at);

/** The outages of a seed, with only these sagas. */
const scenarioOf = (seed: number, copies: number) =>
  withRoundSagas({ ...buildScenario(seed, 0), sagas: [], orders: [] }, copies);

describe("sagas with rounds and continueOn", { timeout: sized(120_000, 3_600_000) }, () => {
  it("keep every guarantee through outages, repairs and restarts", async () => {
    const occurred = new Set<string>();
    for (const seed of seeds(sized(1, 20))) {
      const run = await simulate(scenarioOf(seed, sized(6, 12)), await openMemoryBackend());
      expect
        .soft([...findViolations(run), ...findTimingViolations(run)], `seed ${seed}`)
        .toEqual([]);
      for (const situation of run.afterRestart.map(caseOf).flatMap(roundSituationsOf))
        occurred.add(situation);
    }
    expect(ROUND_SITUATIONS.filter((situation) => !occurred.has(situation))).toEqual([]);
  });

  // Every third seed, such as 2, has lookups, and every sixth, such as 4, has pending payments.
  it.for(seeds(sized(3, 300)))(
    "are safe in a family under any operator (seed %i)",
    async (seed) => {
      const scenario = buildFamilyScenario(seed, 1, { forgetsKeys: true, hasRounds: true });
      expect((await simulateAnyOperator(scenario, await openMemoryBackend())).violations).toEqual(
        [],
      );
    },
  );
});

describe("the oracle", () => {
  let run: Run;

  beforeAll(async () => {
    const scenario = scenarioOf(1, 1);
    const calm = (order: Order): Order => {
      const { subject, saga } = order;
      const payment =
        saga.name === "checkout"
          ? ({ kind: "card", wait: "charge" } as const)
          : ({ kind: "paid", wait: "deposit" } as const);
      const messages = [{ ...payment, id: `${subject}-m`, tick: 1 }];
      const script = { charge: ["declines"], firstCard: ["declines"] } as const;
      return { ...order, startTick: 0, faultRate: 0, isSlow: false, script, messages };
    };
    const orders = scenario.orders
      .filter(({ saga }) => ["checkout", "fallback"].includes(saga.name))
      .map(calm);
    const sagas = orders.map(({ saga }) => saga);
    run = await simulate(
      { seed: 1, sagas, orders, outages: [], lastTick: 2 },
      await openMemoryBackend(),
    );
  }, 60_000);

  const violationsWith = (change: (report: Report) => Partial<Report>): string => {
    const afterOperator = run.afterOperator.map((report) => ({ ...report, ...change(report) }));
    return findViolations({ ...run, afterOperator }).join("\n");
  };

  it("accepts a second card after a decline", () => {
    expect(run.afterOperator.map(({ result }) => result)).toEqual(["completed", "completed"]);
    expect([...findViolations(run), ...findTimingViolations(run)]).toEqual([]);
  });

  it("reports a round and a fallback after a lost response", () => {
    const violations = violationsWith(({ order, requests, entries }) => {
      const lost = requests
        .filter(({ behaviour }) => behaviour === "declines")
        .map((request) => ({ ...request, behaviour: "losesAnswer" as const }));
      const booked = lost.map((request) => ({
        id: request.key,
        order,
        step: request.step,
        request,
        followsCompensation: false,
        doubles: [],
        isUndone: false,
        undoneBy: [],
      }));
      return { requests: [...lost, ...requests], entries: [...booked, ...entries] };
    });
    expect(violations).toMatch(/round 2 followed checkout\/\S+, which took effect/);
    expect(violations).toContain("it went on without firstCard, which took effect");
    expect(violations).toMatch(/oneCardPays: checkout-0/);
    expect(violations).toMatch(/oneCardPays: fallback-0/);
  });

  it("reports a key that is repeated with another card", () => {
    const violations = violationsWith(({ requests }) => ({
      requests: [...requests, ...requests.map((request) => ({ ...request, card: "other" }))],
    }));
    expect(violations).toContain("keysKeepTheirCards: checkout-0");
  });

  it("reports a card that has vanished", () => {
    const violations = violationsWith(({ order }) => ({
      order: {
        ...order,
        messages: [...order.messages, { kind: "card", wait: "charge", id: "more", tick: 1 }],
      },
    }));
    expect(violations).toContain("2 cards have no dead letter in round 2");
  });

  it("reports a round that was not announced, even if no card came for the next", () => {
    const envelope = JSON.stringify({ data: { willRetry: false } });
    const violations = violationsWith(({ events }) => ({
      events: events.flatMap((event) =>
        event.type === "checkout.charge.failed"
          ? [
              { ...event, envelope },
              { ...event, type: "checkout.charge_wait.failed" },
            ]
          : event,
      ),
    }));
    expect(violations).toContain("failure 1 of charge has willRetry false");
  });

  it("reports a cancelled defineSaga that waits for a resume", () => {
    const paused = {
      reason: "paused",
      source: "effect",
      workKey: "",
      eventType: "invoke.charge",
      errors: [],
    };
    const violations = violationsWith(({ state }) => ({
      letters: [paused as never],
      state: state && {
        ...state,
        context: { ...Object(state.context), cancellation: { step: "charge" } },
      },
    }));
    expect(violations).toMatch(/cancellationEndsAPause: checkout-0.* paused at charge/);
  });

  it("reports a result in the end event of defineSaga", () => {
    const violations = violationsWith(({ events, state }) => ({
      events: events.map((event) => ({
        ...event,
        envelope: JSON.stringify({ ...JSON.parse(event.envelope), context: state?.context }),
      })),
    }));
    expect(violations).toContain("xsm.checkout.transition.completed carries a result");
  });
});
