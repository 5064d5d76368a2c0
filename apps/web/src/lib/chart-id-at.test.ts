import { describe, expect, it } from "vitest";
import { chartIdAt } from "./chart-id-at.ts";

const STEPS = [
  { revision: 1, chartId: 1 },
  { revision: 2, chartId: 1 },
  { revision: 3, chartId: 2 },
];

describe("chartIdAt", () => {
  it("returns the pre-migration chart id for a step from before the instance was migrated", () => {
    expect([1, 2].map((revision) => chartIdAt({ chartId: 2 }, STEPS, revision))).toEqual([1, 1]);
  });

  it("uses the instance's chart for the latest revision, even before the migration step is loaded", () => {
    expect(chartIdAt({ chartId: 3 }, STEPS, undefined)).toBe(3);
    expect(chartIdAt({ chartId: 3 }, STEPS, 3)).toBe(3);
    expect(chartIdAt({ chartId: 3 }, STEPS, 99)).toBe(3);
  });
});
