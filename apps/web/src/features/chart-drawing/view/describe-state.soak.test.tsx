import { parseChart } from "@sagascope/core/charts";
import { chartGraph } from "@sagascope/core/internal/charts";
import { cleanup, fireEvent, render, screen, within } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import sagas from "../../../../../../packages/core/golden/sagas.json" with { type: "json" };
import { layoutChart } from "../layout/layout-chart.ts";
import { type ChartMarks, NO_MARKS } from "../marks/chart-marks.ts";
import { ChartTable } from "./chart-table.tsx";
import { describeState, formatFact } from "./describe-state.ts";
import { renderCanvas } from "./testing/render-canvas.tsx";

const saga = sagas.find(({ name }) => name === "doc_fulfil_immediate")?.chart;
const graph = chartGraph(parseChart(saga));
const marks: ChartMarks = {
  tokens: ["compensating.reserve"],
  states: {
    "steps.reserve": { mark: "visited", visits: 2 },
    "compensating.reserve": {
      mark: "compensating",
      visits: 1,
      fact: { kind: "text", text: "attempt 2 of 3" },
    },
    compensationFailed: { mark: "possible", badge: "dead" },
  },
  transitions: { "compensating.reserve|done.invoke.compensate_reserve|0": "possible" },
};
const NOW = new Date(Date.UTC(2026, 7, 21, 18));
afterEach(cleanup);

describe("formatFact", () => {
  it("includes the day for times before today", () => {
    const words = (day: number) =>
      formatFact({ kind: "last", at: new Date(Date.UTC(2026, 7, day, 12, 31, 5)) }, "UTC", NOW);
    expect(words(21)).toBe("last 12:31:05");
    expect(words(20)).toBe("last Thu 12:31");
    expect(words(2)).toBe("last 2 Aug");
  });
});

describe("describeState", () => {
  const at = new Date(Date.UTC(2026, 7, 21, 12, 31, 5));
  const container = { path: "steps", name: "steps", kind: "compound", invokes: [] } as const;
  const words = (mark: ChartMarks["states"][string]) =>
    describeState(container, mark, "UTC", undefined, NOW);

  it("gives the visit count and last visit time without repeating either", () => {
    const fact = { kind: "last", at } as const;
    expect(words({ mark: "visited", visits: 1, lastAt: at, fact })).toBe(
      "steps, visited once, 12:31:05",
    );
    expect(words({ mark: "visited", visits: 3, lastAt: at, fact })).toBe(
      "steps, visited 3 times, last 12:31:05",
    );
    expect(words({ mark: "visited" })).toBe("steps, Visited");
  });

  it("includes when a state became active, was undone, or was last entered before failing", () => {
    expect(words({ mark: "active", visits: 2, lastAt: at, fact: { kind: "since", at } })).toBe(
      "steps, Active, visited 2 times, since 12:31:05",
    );
    expect(
      words({ mark: "compensated", visits: 1, lastAt: at, fact: { kind: "undone", at } }),
    ).toBe("steps, Compensated, visited once, undone 12:31:05");
    const fact = { kind: "text", text: "card_declined" } as const;
    expect(words({ mark: "failed", visits: 2, lastAt: at, fact })).toBe(
      "steps, Failed, visited 2 times, last 12:31:05, card_declined",
    );
  });
});

describe("states on the canvas", () => {
  it("expose the full text of a truncated arrow label as an accessible description and a tooltip", async () => {
    const event = "warehouse.reservation.confirmed.by.the.second.warehouse";
    const long = chartGraph(
      parseChart({ id: "m", initial: "a", states: { a: { on: { [event]: "b" } }, b: {} } }),
    );
    const layout = await layoutChart(long);
    const { container } = renderCanvas({ graph: long, layout, marks: NO_MARKS });
    expect(screen.getByRole("button", { name: "a" }).getAttribute("aria-description")).toBe(
      `arrow to b in full: ${event}`,
    );
    expect(screen.getByRole("button", { name: "b" }).hasAttribute("aria-description")).toBe(false);
    expect(container.querySelector("text.l-cut > title")?.textContent).toBe(event);
  });

  it("have accessible names that include their status, visit count and service calls", async () => {
    renderCanvas({ graph, layout: await layoutChart(graph), marks });
    screen.getByRole("button", {
      name: "compensating.reserve, Compensating, visited once, calls releaseStock, attempt 2 of 3",
    });
    screen.getByRole("button", {
      name: "compensationFailed, Possible next, final state, with a dead letter",
    });
    screen.getByRole("button", {
      name: "steps.reserve, visited 2 times, calls reserveStock",
    });
  });

  it("are skipped by Tab except for the active state, which a click selects", async () => {
    const onSelect = vi.fn();
    renderCanvas({ graph, layout: await layoutChart(graph), marks, onSelect });
    const inOrder = screen
      .getAllByRole("button")
      .filter((button) => button.dataset.state && button.tabIndex === 0);
    expect(inOrder.map((button) => button.dataset.state)).toEqual(["compensating.reserve"]);
    fireEvent.click(inOrder[0] as HTMLElement);
    expect(onSelect).toHaveBeenCalledWith("compensating.reserve");
  });

  it("can be selected by clicking the title when they contain other states", async () => {
    const onSelect = vi.fn();
    const steps = { initial: "a", states: { a: {} } };
    const nested = chartGraph(parseChart({ id: "m", initial: "steps", states: { steps } }));
    const states = { steps: { mark: "failed", badge: "dead" } } as const;
    const layout = await layoutChart(nested);
    renderCanvas({ graph: nested, layout, marks: { ...NO_MARKS, states }, onSelect });
    fireEvent.click(screen.getByRole("button", { name: "steps, Failed, with a dead letter" }));
    expect(onSelect).toHaveBeenCalledWith("steps");
  });
});

describe("ChartTable", () => {
  it("lists each state with its status and its outgoing transitions", () => {
    render(<ChartTable graph={graph} marks={marks} />);
    const [row] = screen
      .getAllByRole("row")
      .filter((one) => within(one).queryByText("attempt 2 of 3") !== null);
    expect(row?.textContent).toContain("Compensating");
    expect(row?.textContent).toContain("done → failed, possible next");
    expect(row?.textContent).toContain("error → compensationFailed");
  });
});
