import type { Box, Point } from "../../../lib/geometry.ts";
import type { DrawingEdge, DrawingNode } from "../build/drawing.ts";

export interface PlacedNode extends DrawingNode {
  readonly box: Box;
  /** The number of enclosing containers, which determines the paint order. */
  readonly depth: number;
}

export interface PlacedLabel {
  readonly box: Box;
  readonly lines: readonly string[];
}

export interface PlacedEdge extends DrawingEdge {
  readonly points: readonly Point[];
  readonly label: PlacedLabel | undefined;
  /** The points at which the arrow crosses the outlines of the containers in `enters`. */
  readonly dots: readonly Point[];
}

/** A start dot and its line to the initial state. */
export interface PlacedStart {
  readonly at: Point;
  readonly to: string;
  readonly points: readonly Point[];
  readonly dots: readonly Point[];
}

/** The positions of all states, arrows and labels. It depends only on the chart's structure, not on any instance. */
export interface ChartLayout {
  readonly id: string;
  readonly width: number;
  readonly height: number;
  /** Ordered so that containers come before their children. */
  readonly nodes: readonly PlacedNode[];
  readonly edges: readonly PlacedEdge[];
  readonly starts: readonly PlacedStart[];
  /** The layout engine that produced this layout. */
  readonly by: "elk" | "tracks";
  /** An alternative top-to-bottom layout, used on canvases where it fits better. */
  readonly vertical?: ChartLayout;
}
