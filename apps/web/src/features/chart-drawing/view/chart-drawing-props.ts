import type { ChartGraph } from "@sagascope/core/internal/charts";
import type { ChartMarks } from "../marks/chart-marks.ts";

/** Pass `marks` to show an instance. Without them, only the chart is drawn. */
export interface ChartDrawingProps {
  readonly graph: ChartGraph;
  /** If given, chart versions that look the same share a layout. */
  readonly structureHash?: string;
  readonly marks?: ChartMarks;
  /** Path of the state whose details are shown elsewhere. */
  readonly selected?: string;
  readonly onSelect?: (path: string) => void;
  readonly legend?: boolean;
  /** Whether the keys `+`, `-` and `0` zoom the chart. Turn this off on pages with several charts. */
  readonly keys?: boolean;
  /** Whether the canvas takes its height from the chart instead of filling its parent. */
  readonly ownHeight?: boolean;
  readonly className?: string;
}
