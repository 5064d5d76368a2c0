import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import type { Overview } from "../overview.ts";
import { ChartsRow } from "./charts-card.tsx";
import { MachinesCard } from "./machines-card.tsx";
import { TotalsCard } from "./totals-card.tsx";

const trend = { count: 3, trend: [1, 2] };
const line = [1, 2];
const overview = {
  at: new Date(120_000),
  inFlight: { ...trend, started: 1 },
  causeCount: 1,
  endedCount: 12,
  effectRemains: 2,
  unresolved: { outcomeUnknown: 8, unknownInOtherStatus: 0, failed: 9 },
  retrying: { instanceCount: 0, groupCount: 0 },
  completed: trend,
  compensated: trend,
  failed: trend,
  letters: trend,
  stuck: { count: 0, oldestAt: undefined },
  overdue: { count: 0, byMs: 0 },
  charts: {
    sinceMs: 0,
    bucketMs: 60_000,
    steps: line,
    published: line,
    consumed: line,
    calls: line,
    completed: line,
    compensated: line,
    failed: line,
    cancelled: line,
    triedAgain: line,
    deadLettered: line,
    retriedRuns: 0,
  },
  machines: [
    {
      machineId: "fulfil",
      version: "3",
      inFlight: 4,
      completed: 5,
      compensated: 6,
      failed: 0,
      where: { calling: 0, waiting: 4, compensating: 0, attention: 0 },
      letters: 7,
      medianMs: undefined,
      p95Ms: undefined,
    },
  ],
} as unknown as Overview;

const hrefOf = (name: RegExp) => screen.getByRole("link", { name }).getAttribute("href");

afterEach(cleanup);

describe("the overview's totals", () => {
  it.each(["1h", "24h", "7d"] as const)(
    "link to lists that are filtered to the same time range (%s)",
    (range) => {
      render(
        <>
          <TotalsCard overview={overview} range={range} />
          <ChartsRow overview={overview} range={range} />
          <MachinesCard overview={overview} range={range} />
        </>,
      );
      expect(hrefOf(/^Completed/)).toBe(`/instances?is=completed&ended=${range}`);
      expect(hrefOf(/^Compensated/)).toBe(`/instances?is=compensated&ended=${range}`);
      expect(hrefOf(/^Effect remains\s*2/)).toBe(`/instances?is=effect_remains&ended=${range}`);
      expect(hrefOf(/^5$/)).toBe(`/instances?machine=fulfil&is=completed&ended=${range}`);
      expect(hrefOf(/^6$/)).toBe(`/instances?machine=fulfil&is=compensated&ended=${range}`);
      expect(hrefOf(/ per second$/)).toBe(`/pipes?range=${range}#dispatchers`);
      expect(hrefOf(/^12 endings$/)).toBe(`/instances?ended=${range}`);
      expect(hrefOf(/retried$/)).toBe(`/pipes?range=${range}#dispatchers`);
    },
  );

  it("count Outcome unknown and Failed regardless of the time range", () => {
    render(<TotalsCard overview={overview} range="1h" />);
    expect(hrefOf(/^Outcome unknown\s*8/)).toBe("/instances?is=outcome_unknown");
    expect(hrefOf(/^Failed\s*9/)).toBe("/instances?is=failed");
  });

  it("count the unknown outcomes of a completed saga, and link to their dead letters", () => {
    const unresolved = { outcomeUnknown: 0, unknownInOtherStatus: 1, unknownCalls: 2, failed: 0 };
    render(<TotalsCard overview={{ ...overview, unresolved }} range="1h" />);
    expect(hrefOf(/^Outcome unknown\s*2\s*unresolved calls/)).toBe(
      "/dead-letters?reason=unknown_outcome",
    );
  });

  it("explain 'Stuck' in a tooltip", () => {
    render(<TotalsCard overview={overview} range="1h" />);
    const tile = screen.getByRole("link", { name: /^Stuck/ });
    expect(tile.title).toContain("no event can move it");
    expect(tile.textContent).not.toContain("no event can move it");
  });

  it("share no status name or percentage with the Outcomes chart, which counts every ending", () => {
    const none = { count: 0, trend: [0, 0] };
    const charts = { ...overview.charts, completed: [0, 25], compensated: [25, 0], failed: [1, 0] };
    render(
      <ChartsRow overview={{ ...overview, compensated: none, failed: none, charts }} range="1h" />,
    );
    expect(screen.getByRole("link", { name: "54 endings" })).toBeDefined();
    const { textContent } = screen.getByRole("region", { name: "Outcomes" });
    expect(textContent).toContain("unsuccessful");
    expect(textContent).not.toMatch(/completed|compensated|failed|%/i);
  });
});
