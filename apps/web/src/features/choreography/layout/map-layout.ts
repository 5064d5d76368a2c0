import type { Box, Point } from "../../../lib/geometry.ts";
import type { LinkBundle, MapNode } from "../choreography.ts";

/** A line of an arrow's label: a type and its count, or the number of further types. */
export interface BundleLine {
  readonly text: string;
  readonly count: string;
}

/** The positions of all nodes and arrows, in pixels from the map's top left corner. */
export interface MapLayout {
  readonly width: number;
  readonly height: number;
  readonly nodes: readonly PlacedMapNode[];
  readonly bundles: readonly PlacedBundle[];
}

export interface PlacedMapNode {
  readonly node: MapNode;
  readonly box: Box;
}

export interface PlacedBundle {
  readonly bundle: LinkBundle;
  readonly points: readonly Point[];
  /** The label's lines, most frequent event type first. */
  readonly lines: readonly BundleLine[];
  readonly label: Box | undefined;
}
