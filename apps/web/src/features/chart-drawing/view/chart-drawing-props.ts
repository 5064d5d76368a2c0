import type { ChartGraph } from "@sagascope/core/internal/charts";
import type { ChartMarks } from "../marks/chart-marks.ts";

/** What a drawing of a chart needs. Give `marks` for an instance; without them the chart alone is drawn. */
export interface ChartDrawingProps {
  readonly graph: ChartGraph;
  /** Of the chart, where it is known: versions that are drawn alike share a layout then. */
  readonly structureHash?: string;
  readonly marks?: ChartMarks;
  /** Path of the state whose details are shown elsewhere. */
  readonly selected?: string;
  readonly onSelect?: (path: string) => void;
  readonly legend?: boolean;
  /** Whether `+`, `-` and `0` zoom; off where several charts stand on a page. */
  readonly keys?: boolean;
  /** The canvas takes its height from the chart instead of filling its place. */
  readonly ownHeight?: boolean;
  readonly className?: string;
}
