import { type RenderResult, render } from "@testing-library/react";
import { ReactFlowProvider } from "@xyflow/react";
import type { ComponentProps } from "react";
import { onTestFinished, vi } from "vitest";
import { ChartCanvas } from "../chart-canvas.tsx";

/** jsdom has no layout, so there are never any resizes to report. */
class NoopResizeObserver {
  observe(): void {}
  unobserve(): void {}
  disconnect(): void {}
}

/** Renders a chart that is already laid out. */
export function renderCanvas(props: ComponentProps<typeof ChartCanvas>): RenderResult {
  vi.stubGlobal("ResizeObserver", NoopResizeObserver);
  onTestFinished(() => void vi.unstubAllGlobals());
  return render(
    <ReactFlowProvider>
      <ChartCanvas {...props} keys={false} />
    </ReactFlowProvider>,
  );
}
