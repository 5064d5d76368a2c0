import { parseChart } from "@sagascope/core/charts";
import { chartGraph } from "@sagascope/core/internal/charts";
import { cleanup, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, it } from "vitest";
import { NO_MARKS } from "../marks/chart-marks.ts";
import { ChartDrawing } from "./chart-drawing.tsx";

afterEach(cleanup);

const GRAPH = chartGraph(parseChart({ id: "order", initial: "open", states: { open: {} } }));

describe("ChartDrawing", () => {
  it("warns when an active state is not in the chart", () => {
    render(<ChartDrawing graph={GRAPH} marks={{ ...NO_MARKS, tokens: ["open", "held"] }} />);
    expect(screen.getByRole("alert").textContent).toContain("This chart has no state held.");
  });

  it("shows no warning when all active states are in the chart", () => {
    render(<ChartDrawing graph={GRAPH} marks={{ ...NO_MARKS, tokens: ["open"] }} />);
    expect(screen.queryByRole("alert")).toBeNull();
  });
});
