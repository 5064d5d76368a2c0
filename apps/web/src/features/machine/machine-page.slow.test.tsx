import { defineSaga } from "@sagascope/core";
import { parseChart } from "@sagascope/core/charts";
import { cleanup, screen, within } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { NEVER_RESPONDS, renderWithMockServer } from "@/trpc/testing/render-with-mock-server.tsx";
import { MachinePage } from "./machine-page.tsx";
import type { Report } from "./report.ts";
import type { Machine } from "./state-rows.ts";

vi.mock("next/navigation", () => ({
  useRouter: () => ({ push: () => {} }),
  usePathname: () => "/machines/order",
  useSearchParams: () => new URLSearchParams(),
}));
vi.mock("@/components/saga/saga-diagram.tsx", () => ({ SagaDiagram: () => null }));

const { chart } = defineSaga("order")
  .step("charge", { invoke: "charge", compensate: "refund" })
  .machine();
const MACHINE: Machine = {
  machineId: "order",
  chartId: 1,
  versions: [{ version: "1", isCurrent: true, active: 3, letters: 0 }],
  states: [{ path: "steps.charge", active: 3, letters: 0, longestWaitMs: 60_000 }],
  stops: [],
  lettersWithoutInstance: 0,
  isLowerBound: { letters: false },
};
const pair = (current = 0, previous = 0) => ({ current, previous });
const [previousFrom, from, before] = [1, 2, 3].map((day) => new Date(Date.UTC(2027, 0, day))) as [
  Date,
  Date,
  Date,
];
const timed = { medianMs: 200, p95Ms: 900 };
const REPORT: Report = {
  periods: { previousFrom, from, before, bucketMs: 86_400_000 },
  started: pair(900, 50),
  outcomes: {
    completed: pair(880, 49),
    refused: pair(20, 1),
    cancelled: pair(),
    needs_person: pair(),
    in_progress: pair(),
  },
  plot: { completed: [880], refused: [20], cancelled: [0], needs_person: [0], in_progress: [0] },
  steps: [
    {
      name: "charge",
      reached: pair(900, 50),
      stopped: pair(20, 1),
      reasons: [{ key: "f1", label: "card declined", ...pair(19, 0) }],
    },
    { name: "audit", reached: pair(0, 7), stopped: pair(), reasons: [] },
  ],
  durations: {
    current: {
      sampled: 400,
      whole: timed,
      queued: timed,
      steps: [{ path: "charge", stays: 400, ...timed }],
    },
    previous: { sampled: 50, whole: undefined, queued: undefined, steps: [] },
  },
  deleted: pair(0, 800),
  deletionsSince: undefined,
  withoutHistory: pair(),
};

function draw(report: Report | typeof NEVER_RESPONDS): void {
  renderWithMockServer(<MachinePage machineId="order" renderChart={() => null} />, {
    "session.me": () => ({ permissions: [], role: "viewer" }),
    "instances.chart": () => ({
      chartId: 1,
      version: "1",
      structureHash: "s",
      chart: parseChart(chart),
    }),
    "machines.get": () => MACHINE,
    "machines.report": () => report,
    "machines.verification": () => NEVER_RESPONDS,
    "services.list": () => NEVER_RESPONDS,
  });
}

const queryOf = (link: HTMLElement) =>
  Object.fromEntries(new URLSearchParams(link.getAttribute("href")?.split("?")[1]));

afterEach(cleanup);

it("links each count to the instances of its own period, and says what is sampled or deleted", async () => {
  draw(REPORT);
  const outcomes = await screen.findByRole("region", { name: "Outcomes" });
  expect(queryOf(within(outcomes).getByRole("link", { name: "49" }))).toEqual({
    machine: "order",
    outcome: "completed",
    from: previousFrom.toISOString(),
    before: from.toISOString(),
  });
  expect(outcomes.textContent).toMatch(
    /sample of 400 \(50\).*0 instances of this period and 800 of the previous/,
  );
  const steps = within(screen.getByRole("table", { name: "Steps" }));
  expect(queryOf(steps.getByRole("link", { name: "19" }))).toMatchObject({
    stoppedAt: "charge",
    reason: "f1",
    from: from.toISOString(),
  });
  expect(steps.getByRole("row", { name: /^charge/ }).textContent).toMatch(
    /card declined.*200 ms.*900 ms/,
  );
  expect(steps.getByRole("row", { name: /^audit/ }).textContent).toContain("other version");
});

it("states both ends of the period, and draws no plot for an empty one", async () => {
  draw({ ...REPORT, started: pair(0, 50) });
  const outcomes = await screen.findByRole("region", { name: "Outcomes" });
  expect(outcomes.textContent).toMatch(
    /from 2027-01-02 00:00 UTC, before 2027-01-03 00:00 UTC.*No instances in this period/,
  );
  expect(within(outcomes).queryByRole("img")).toBeNull();
});

it("shows what is in flight while the report is loading", async () => {
  draw(NEVER_RESPONDS);
  const steps = within(await screen.findByRole("table", { name: "Steps" }));
  expect(queryOf(steps.getByRole("link", { name: "3" }))).toEqual({
    machine: "order",
    state: "steps.charge",
    status: "active",
  });
});
