// The rule for quiet orders, judged by shops that know why each order waits. Every verdict uses only what was known at its time.
import { describe, expect, it } from "vitest";
import {
  dueRangesOf,
  hasOpeningHours,
  isDue,
  isQuiet,
  summarizeStep,
} from "../../../packages/core/src/operations/diagnosis/usual-step.ts";
import { sized } from "../../../packages/core/src/testing/fixtures/soak.ts";
import {
  CONSUMERS,
  DAY,
  HOUR,
  MINUTE,
  type Outage,
  type ShopStep,
  type ShopVisit,
  sampleAt,
  seeded,
  shop,
} from "./shops.ts";

const SEEDS = Array.from({ length: sized(2, 12) }, (_, at) => 101 + at);
const VOLUMES = [50, 1_000];
const FROM = 8.4 * DAY;
/** A Tuesday, four weeks later. */
const TUESDAY = 36 * DAY + 10 * HOUR;

const usualAt = (step: ShopStep, nowMs: number) => summarizeStep(sampleAt(step, nowMs), nowMs);
const shareOf = (verdicts: readonly boolean[]): number =>
  verdicts.filter(Boolean).length / verdicts.length;

/** The verdicts on the chosen orders among those that wait at each of these times. */
function verdictsOf(
  { perDay, outages = [] }: { readonly perDay: number; readonly outages?: readonly Outage[] },
  times: readonly number[],
  isChosen: (visit: ShopVisit, step: ShopStep, nowMs: number) => boolean,
): boolean[] {
  return SEEDS.flatMap((seed) => {
    const { steps } = shop({ seed, perDay, from: FROM, to: Math.max(...times), outages });
    return times.flatMap((nowMs) =>
      steps.flatMap((step) => {
        const chosen = step.visits.filter(
          (one) => one.at <= nowMs && one.leftAt > nowMs && isChosen(one, step, nowMs),
        );
        const usual = chosen.length > 0 ? usualAt(step, nowMs) : undefined;
        const isSure = usual !== undefined && hasOpeningHours(usual, nowMs);
        return chosen.map(({ at }) => isSure && isQuiet(usual, at, nowMs));
      }),
    );
  });
}

describe.each(VOLUMES)("a shop with %i orders per day", (perDay) => {
  const every = (stepMs: number, fromMs: number, count: number): number[] =>
    Array.from({ length: count }, (_, at) => fromMs + at * stepMs);

  it("calls hardly a healthy order quiet, at any hour of any week", () => {
    const times = every(29 * HOUR, FROM + HOUR, 24);
    const isUnderWay = ({ truth, leftAt }: ShopVisit) => truth === "healthy" && leftAt < Infinity;
    expect(shareOf(verdictsOf({ perDay }, times, isUnderWay))).toBeLessThan(0.01);
  });

  it("calls no order quiet that was abandoned or has ended", () => {
    const hasEnded = ({ next }: ShopVisit) => next === undefined;
    expect(shareOf(verdictsOf({ perDay }, every(31 * HOUR, TUESDAY, 4), hasEnded))).toBe(0);
  });

  it.each([
    ["orders", 20 * MINUTE, 5 * MINUTE, []],
    ["orders", 10 * HOUR, HOUR, [1]],
    ["orders", 14 * DAY, HOUR, []],
    ["warehouse", 3 * DAY, DAY, []],
  ])("finds the orders that %s has held up for %i ms", (service, lengthMs, waitMs, earlierDays) => {
    const outages = [0, ...earlierDays].map((days) => {
      const from = TUESDAY - days * DAY;
      return { service, from, to: from + lengthMs };
    });
    const isHeld = ({ truth, at }: ShopVisit, { type }: ShopStep, nowMs: number) =>
      truth === "held" && CONSUMERS[type] === service && nowMs - at > waitMs;
    const verdicts = verdictsOf({ perDay, outages }, [TUESDAY + lengthMs - 1], isHeld);
    expect(shareOf(verdicts)).toBeGreaterThan(0.9);
  });
});

it("finds single lost messages, also at a step that is closed at weekends", () => {
  const isLost = ({ truth, at }: ShopVisit, { path }: ShopStep, nowMs: number) =>
    truth === "lost" && /^placed paid( confirmed)?$/.test(path) && nowMs - at > 4 * DAY;
  expect(shareOf(verdictsOf({ perDay: 1_000 }, [TUESDAY], isLost))).toBeGreaterThan(0.95);
});

it("the ranges that the list reads hold exactly the arrivals that are due", () => {
  const random = seeded(7);
  const { steps } = shop({ seed: 7, perDay: 300, from: FROM, to: TUESDAY + 7 * DAY });
  for (const step of steps)
    for (const nowMs of Array.from({ length: 5 }, () => TUESDAY + random() * 7 * DAY)) {
      const usual = usualAt(step, nowMs);
      if (usual === undefined) continue;
      const ranges = dueRangesOf(usual, nowMs);
      const wrong = step.visits.filter(
        ({ at }) =>
          at > usual.sinceMs &&
          at < nowMs &&
          isDue(usual, at, nowMs) !== ranges.some(([from, to]) => at > from && at <= to),
      );
      expect(wrong).toEqual([]);
    }
});
