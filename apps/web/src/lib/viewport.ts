import { type Box, centreOf, overlap } from "./geometry.ts";

/** The zoom, and the position of the drawing's top left corner on the canvas. */
export interface Viewport {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

/** The size of the canvas. A DOM element satisfies this type. */
export interface Place {
  readonly clientWidth: number;
  readonly clientHeight: number;
}

/** A drawing's smallest text is 11 px, which is hard to read below this zoom. */
export const READABLE_ZOOM = 1;

interface Size {
  readonly width: number;
  readonly height: number;
}

/** The layout that fits whole at the largest zoom, up to `READABLE_ZOOM`. On a tie, returns the first. */
export function bestFitting<Layout extends Size>(
  layouts: readonly [Layout, ...Layout[]],
  place: Place,
): Layout {
  const zoomOf = ({ width, height }: Size) =>
    Math.min(READABLE_ZOOM, place.clientWidth / width, place.clientHeight / height);
  return layouts.reduce((best, layout) => (zoomOf(layout) > zoomOf(best) ? layout : best));
}

/** Whether a drawing is larger than its canvas at a zoom, and so needs a minimap. */
export function overflows({ width, height }: Size, place: Place, zoom: number): boolean {
  return width * zoom > place.clientWidth + 1 || height * zoom > place.clientHeight + 1;
}

/** The size of a minimap with the drawing's proportions, at most a quarter of the canvas in each direction. */
export function minimapSize({ width, height }: Size, place: Place): Size {
  const scale = Math.min(
    Math.min(180, place.clientWidth / 4) / width,
    Math.min(120, place.clientHeight / 4) / height,
  );
  return { width: Math.max(32, width * scale), height: Math.max(24, height * scale) };
}

const CORNERS = ["bottom-right", "top-right", "top-left"] as const;
/** The margin and padding around a minimap. */
const MINIMAP_MARGIN = 20;

/**
 * Choose the minimap's corner so that it does not cover `focus` and covers the fewest `boxes`.
 *
 * @param labels - covering one of these is worse than covering any number of `boxes`
 * @param zoomMin - the least zoom at which the drawing opens
 */
export function minimapCorner(
  layout: Size,
  place: Place,
  boxes: readonly Box[],
  focus: Box | undefined,
  labels: readonly Box[] = [],
  zoomMin = READABLE_ZOOM,
): (typeof CORNERS)[number] {
  const view = fittingViewport(layout, place, zoomMin, focus);
  const size = minimapSize(layout, place);
  const [width, height] = [size.width + MINIMAP_MARGIN, size.height + MINIMAP_MARGIN];
  const cost = (corner: (typeof CORNERS)[number]) => {
    const left = corner === "top-left" ? 0 : place.clientWidth - width;
    const top = corner === "bottom-right" ? place.clientHeight - height : 0;
    const covered = {
      x: (left - view.x) / view.zoom,
      y: (top - view.y) / view.zoom,
      width: width / view.zoom,
      height: height / view.zoom,
    };
    if (focus && overlap(covered, focus)) return Number.POSITIVE_INFINITY;
    const count = (all: readonly Box[]) => all.filter((box) => overlap(covered, box)).length;
    return count(labels) * (boxes.length + 1) + count(boxes);
  };
  return CORNERS.reduce((best, corner) => (cost(corner) < cost(best) ? corner : best));
}

/** The maximum zoom when fitting, so that small charts are not enlarged much. */
const FIT_MAX = 1.1;

/**
 * Fit and centre the whole chart. If that needs a zoom below `zoomMin`, show the area around `box` at `zoomMin`,
 * clamped to the chart's edges.
 */
export function fittingViewport(
  layout: Size,
  place: Place,
  zoomMin: number,
  box?: Box,
  zoomMax = FIT_MAX,
): Viewport {
  const { clientWidth: width, clientHeight: height } = place;
  const whole = Math.min(width / layout.width, height / layout.height, zoomMax);
  const zoom = Math.max(whole, zoomMin);
  const focus = box ? centreOf(box) : { x: 0, y: 0 };
  return {
    zoom,
    x: offset(width, layout.width * zoom, focus.x * zoom),
    y: offset(height, layout.height * zoom, focus.y * zoom),
  };
}

/** Centre the content if it fits. Otherwise centre `focus`, clamped to the content's edges. */
function offset(room: number, size: number, focus: number): number {
  if (size <= room) return (room - size) / 2;
  return Math.min(0, Math.max(room - size, room / 2 - focus));
}

/** Pan to centre a box, unless it is already fully visible. */
export function showingViewport(box: Box, place: Place, now: Viewport): Viewport {
  const left = box.x * now.zoom + now.x;
  const top = box.y * now.zoom + now.y;
  const width = box.width * now.zoom;
  const height = box.height * now.zoom;
  const inSight =
    left >= 0 &&
    top >= 0 &&
    left + width <= place.clientWidth &&
    top + height <= place.clientHeight;
  if (inSight) return now;
  return {
    zoom: now.zoom,
    x: now.x + place.clientWidth / 2 - left - width / 2,
    y: now.y + place.clientHeight / 2 - top - height / 2,
  };
}
