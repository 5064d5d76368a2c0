import type { Box, Point } from "../../../lib/geometry.ts";

/** The positions of a scene's parts, in pixels from the map's top left corner. */
export interface MapLayout {
  readonly width: number;
  readonly height: number;
  /** By node id, or by `frameId`. */
  readonly boxes: ReadonlyMap<string, Box>;
  /** By line id. */
  readonly routes: ReadonlyMap<string, LineRoute>;
}

export interface LineRoute {
  /** The node at the first point, which may be either end of the line. */
  readonly start: string;
  readonly points: readonly Point[];
  readonly label: Box | undefined;
}

export function frameId(project: string): string {
  return `frame:${project}`;
}
