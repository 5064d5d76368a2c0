import { type Box, boundsOf } from "../../../lib/geometry.ts";
import { fittingViewport, type Place, type Viewport } from "../../../lib/viewport.ts";
import type { PathMarks } from "../path/path-marks.ts";
import type { MapScene } from "../scene/map-scene.ts";
import type { MapLayout } from "./map-layout.ts";
import { type PlacedCallout, placeCallouts } from "./place-callouts.ts";

const MARGIN = 16;
/** Limits how much a path of a few nodes is enlarged. */
export const PATH_ZOOM_MAX = 1.75;

/** Where a subject's path lies in a layout. */
export interface PlacedPath {
  /** By node id. */
  readonly callouts: ReadonlyMap<string, PlacedCallout>;
  /** Around its nodes, lines and callouts; undefined if none of them is drawn. */
  readonly bounds: Box | undefined;
}

export function placePath(scene: MapScene, layout: MapLayout, marks: PathMarks): PlacedPath {
  const litIds = scene.lines
    .filter(({ arrows }) => arrows.some(({ id }) => marks.arrows.has(id)))
    .map(({ id }) => id);
  const texts = [...marks.nodes]
    .filter(([, { isCallout }]) => isCallout)
    .map(([id, { text }]) => [id, text] as const);
  const callouts = placeCallouts(scene, layout, new Map(texts), new Set(litIds));
  const parts = [
    ...[...marks.nodes.keys()].flatMap((id) => layout.boxes.get(id) ?? []),
    ...litIds.flatMap((id) => layout.routes.get(id)?.points ?? []),
    ...litIds.flatMap((id) => layout.routes.get(id)?.label ?? []),
    ...[...callouts.values()].map(({ box }) => box),
  ];
  return { callouts, bounds: parts.length > 0 ? boundsOf(parts, MARGIN) : undefined };
}

/**
 * Fills the canvas with an area of the map, and any room that is left with the rest of the map. If that needs a zoom
 * below `zoomMin`, it shows the part around `centre`.
 */
export function fillingViewport(
  map: Pick<MapLayout, "width" | "height">,
  area: Box,
  place: Place,
  zoomMin: number,
  centre?: Box,
  zoomMax = PATH_ZOOM_MAX,
): Viewport {
  const inArea = centre && { ...centre, x: centre.x - area.x, y: centre.y - area.y };
  const { x, y, zoom } = fittingViewport(area, place, zoomMin, inArea, zoomMax);
  const rest = fittingViewport(map, place, zoom, area, zoom);
  const offset = (own: number, wanted: number, start: number, slack: number): number =>
    slack < 0 ? own - start : Math.min(slack - start, Math.max(-start, wanted));
  return {
    x: offset(x, rest.x, area.x * zoom, place.clientWidth - area.width * zoom),
    y: offset(y, rest.y, area.y * zoom, place.clientHeight - area.height * zoom),
    zoom,
  };
}
