import { type Box, crosses, overlap, type Point, segmentsOf } from "../../../lib/geometry.ts";
import type { ChartLayout, PlacedEdge } from "./chart-layout.ts";
import { reservedAreas } from "./reserved-areas.ts";

/** The gap between a line and its label. */
const LINE_GAP = 5;
/** The minimum distance between a label and the ends of its line segment. */
const END_MARGIN = 8;
/** The distance between candidate positions along a segment. */
const STEP = 12;
/** The minimum gap between a moved label and other elements. */
const CLEARANCE = 2;

/**
 * Moves labels that are unplaced or overlap something to another position along their arrow. Returns `undefined` if a
 * label fits nowhere or a title is obscured, so that the caller can fall back to another layout.
 */
export function placeLabels(layout: ChartLayout): ChartLayout | undefined {
  const { titles, pills } = reservedAreas(layout);
  const lines = [...layout.edges, ...layout.starts].flatMap(({ points }) => segmentsOf(points));
  const leaves = layout.nodes.filter((node) => !node.isContainer).map((node) => node.box);
  const titleBoxes = titles.map(({ box }) => box);
  const solid = [...leaves, ...pills.map(({ box }) => box)];
  const isCrossed = (box: Box) => lines.some(([from, to]) => crosses(from, to, box));
  const isCovered = titleBoxes.some(
    (one, at) =>
      isCrossed(one) ||
      [...solid, ...titleBoxes.slice(at + 1)].some((other) => overlap(one, other)),
  );
  if (isCovered) return undefined;

  const page: Box = { x: 0, y: 0, width: layout.width, height: layout.height };
  const taken = [...solid, ...titleBoxes];
  const isFree = (box: Box, apart: number) =>
    isWithin(page, box) && !isCrossed(box) && !taken.some((other) => overlap(box, other, apart));
  const placed = new Map<string, Box>();
  for (const { id, label } of layout.edges) {
    if (!label || !isFree(label.box, 0)) continue;
    taken.push(label.box);
    placed.set(id, label.box);
  }
  for (const edge of layout.edges) {
    if (placed.has(edge.id) || edge.lines.length === 0) continue;
    const box = candidates(edge).find((one) => isFree(one, CLEARANCE));
    if (!box) return undefined;
    taken.push(box);
    placed.set(edge.id, box);
  }
  const edges = layout.edges.map((edge): PlacedEdge => {
    const box = placed.get(edge.id);
    return { ...edge, label: box && { box, lines: edge.lines } };
  });
  return { ...layout, edges };
}

function isWithin(outer: Box, { x, y, width, height }: Box): boolean {
  return (
    x >= outer.x &&
    y >= outer.y &&
    x + width <= outer.x + outer.width &&
    y + height <= outer.y + outer.height
  );
}

/**
 * Candidate label positions along an arrow. Those near its start come first, since readers look there for a state's
 * outgoing transitions.
 */
function candidates({ points, labelWidth, labelHeight }: PlacedEdge): readonly Box[] {
  const size = { width: labelWidth, height: labelHeight };
  return segmentsOf(points).flatMap(([from, to]) =>
    from.y === to.y ? alongHorizontal(from, to, size) : alongVertical(from, to, size),
  );
}

type Size = Pick<Box, "width" | "height">;

function alongHorizontal(from: Point, to: Point, size: Size): readonly Box[] {
  return stepsBetween(from.x, to.x, size.width).flatMap((x) => [
    { x, y: from.y - LINE_GAP - size.height, ...size },
    { x, y: from.y + LINE_GAP, ...size },
  ]);
}

function alongVertical(from: Point, to: Point, size: Size): readonly Box[] {
  return stepsBetween(from.y, to.y, size.height).flatMap((y) => [
    { x: from.x + LINE_GAP, y, ...size },
    { x: from.x - LINE_GAP - size.width, y, ...size },
  ]);
}

/** The start coordinates at which a label of `length` fits on a segment, ordered from `from` to `to`. */
function stepsBetween(from: number, to: number, length: number): readonly number[] {
  const low = Math.min(from, to) + END_MARGIN;
  const high = Math.max(from, to) - END_MARGIN - length;
  if (high < low) return [];
  const steps = Array.from(
    { length: Math.floor((high - low) / STEP) + 1 },
    (_, at) => low + at * STEP,
  );
  const all = steps.at(-1) === high ? steps : [...steps, high];
  return from < to ? all : all.reverse();
}
