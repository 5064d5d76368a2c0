import { beforeAll, describe, expect, it } from "vitest";
import { openMemoryBackend } from "./memory-backend.ts";
import { findViolations } from "./oracle.ts";
import { buildOrder, createDice, type Order, type Saga, type Step, TICK_MS } from "./scenario.ts";
import { type Run, simulate } from "./simulate.ts";
import { findTimingViolations } from "./timing-rules.ts";
import type { Report } from "./world.ts";

function sagaOf(name: string, ...steps: Step[]): Saga {
  const stages = steps.map((step) => ({ kind: "step", name: step.name, steps: [step] }) as const);
  return { name, distrustsErrors: true, stages };
}

describe("a failed child that runs again because its parent is resumed", () => {
  const load: Step = {
    name: "load",
    provider: "bank",
    timeoutMs: 1.5 * TICK_MS,
    attempts: 2,
    keyPerAttempt: false,
    compensation: "afterSuccess",
    compensationAttempts: 1,
  };
  const child = sagaOf("freight", load);
  const overseas: Step = { ...load, name: "overseas", compensation: "none", child };
  const charge: Step = { ...load, name: "charge", compensation: "none", isPivot: true };
  const parent = sagaOf("export", charge, overseas);
  let run: Run;

  beforeAll(async () => {
    const order: Order = {
      ...buildOrder(createDice(1), "export-1", parent),
      startTick: 0,
      messages: [],
      faultRate: 0,
      isSlow: false,
      isWatched: true,
      operator: "repairs",
      script: { load: ["failsAfterEffect", "failsAfterEffect", "failsAfterEffect"] },
    };
    run = await simulate(
      { seed: 1, sagas: [parent, child], orders: [order], outages: [], lastTick: 12 },
      await openMemoryBackend(),
    );
  });

  const violationsWith = (change: (report: Report) => Partial<Report>): string => {
    const afterOperator = run.afterOperator.map((report) =>
      report.order.parent ? { ...report, ...change(report) } : report,
    );
    return findViolations({ ...run, afterOperator }).join("\n");
  };

  it("may repeat a step that was compensated", () => {
    expect(run.afterOperator[1]?.entries.map(({ isUndone }) => isUndone)).toEqual([true, false]);
    expect([...findViolations(run), ...findTimingViolations(run)]).toEqual([]);
  });

  it("may not run again without the resume", () => {
    const violations = violationsWith(() => ({ resumeCount: 0 }));
    expect(violations).toContain("load took effect again");
    expect(violations).toContain("load.compensated was published");
    expect(violations).toContain("failure 2 of load has willRetry false");
  });

  it("may not keep the effects of both runs", () => {
    const violations = violationsWith(({ entries }) => ({
      entries: entries.map((entry) => ({ ...entry, isUndone: false })),
    }));
    expect(violations).toContain("load took effect again");
  });

  it("may not repeat a step before its compensation", () => {
    const violations = violationsWith(({ entries }) => ({
      entries: entries.map((entry, at) => ({
        ...entry,
        doubles: entries.slice(0, at).map(({ id }) => id),
      })),
    }));
    expect(violations).toContain("load took effect again");
  });

  it("may not report the effect of its new run as compensated", () => {
    const violations = violationsWith(({ events }) => ({
      events: [...events, ...events.filter(({ type }) => type.endsWith(".compensated"))],
    }));
    expect(violations).toContain("load.compensated was published");
  });

  it("may not announce a retry at the end of its first run", () => {
    const envelope = JSON.stringify({ data: { willRetry: true } });
    const violations = violationsWith(({ events }) => ({
      events: events.map((event) => ({ ...event, envelope })),
    }));
    expect(violations).toContain("failure 2 of load has willRetry true");
  });
});

describe.each([
  ["bank", "effect_remains", "compensated", "is in effect and has no compensation"],
  ["warehouse", "compensated", "effect_remains", "the books show none"],
] as const)(
  "a step without a compensation at the %s, before a refusal",
  (provider, right, wrong, violation) => {
    it(`must be ${right}`, async () => {
      const first: Step = {
        name: "first",
        provider,
        timeoutMs: undefined,
        attempts: 1,
        keyPerAttempt: false,
        compensation: "none",
        compensationAttempts: 1,
      };
      const saga = sagaOf("order", first, { ...first, name: "ship", provider: "courier" });
      const order: Order = {
        ...buildOrder(createDice(1), "order-1", saga),
        ...{ startTick: 0, messages: [], faultRate: 0, isSlow: false, operator: "repairs" },
        script: { ship: ["declines"] },
      };
      const run = await simulate(
        { seed: 1, sagas: [saga], orders: [order], outages: [], lastTick: 2 },
        await openMemoryBackend(),
      );
      expect(run.beforeOperator[0]?.state?.shownStatus).toBe(right);
      expect(findViolations(run)).toEqual([]);
      const beforeOperator = run.beforeOperator.map(({ state, ...report }) => ({
        ...report,
        state: state && { ...state, shownStatus: wrong },
      }));
      expect(findViolations({ ...run, beforeOperator }).join("\n")).toContain(violation);
    });
  },
);
