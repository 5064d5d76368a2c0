"use client";

import { ReactFlowProvider } from "@xyflow/react";
import { cx } from "../../../lib/cx.ts";
import { joinOr } from "../../../lib/event-words.ts";
import { ErrorState } from "../../../ui/error-state.tsx";
import { LoadingState } from "../../../ui/loading-state.tsx";
import { Note } from "../../../ui/note.tsx";
import { hasInstance, NO_MARKS } from "../marks/chart-marks.ts";
import { ChartCanvas } from "./chart-canvas.tsx";
import type { ChartDrawingProps } from "./chart-drawing-props.ts";
import { ChartLegend } from "./chart-legend.tsx";
import { useChartLayout } from "./use-chart-layout.ts";
import "@xyflow/react/dist/base.css";
import "./chart.css";

/** Draws a chart with an instance's marks and tokens. It fills its parent. */
export function ChartDrawing(props: ChartDrawingProps) {
  const { graph, marks = NO_MARKS, legend = true, className } = props;
  const state = useChartLayout(graph, props.structureHash);
  const missingStates = marks.tokens.filter(
    (path) => !graph.states.some((one) => one.path === path),
  );
  return (
    <div className={cx("flex min-h-0 min-w-0 flex-1 flex-col", className)}>
      {missingStates.length > 0 && (
        <Note
          kind="warn"
          title={`This chart has no state ${joinOr(missingStates)}.`}
          className="m-2.5"
        >
          The instance is in that state, but the chart shown does not contain it.
        </Note>
      )}
      {state.kind === "working" && (
        <LoadingState
          label="Laying out the chart"
          rows={4}
          className={props.ownHeight ? "h-75" : "flex-1"}
        />
      )}
      {state.kind === "failed" && (
        <ErrorState
          title="The chart could not be laid out"
          consequence={`${state.reason}. The table shows the same facts.`}
          onRetry={state.retry}
        />
      )}
      {state.kind === "ready" && (
        <ReactFlowProvider>
          <ChartCanvas {...props} marks={marks} layout={state.layout}>
            {legend && (hasInstance(marks) || marks.differences) && <ChartLegend marks={marks} />}
          </ChartCanvas>
        </ReactFlowProvider>
      )}
    </div>
  );
}
