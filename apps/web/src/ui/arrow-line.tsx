import { type Point, roundedPath, towards } from "../lib/geometry.ts";

export const ARROW_RADIUS = 6;
/** How far before the arrow's tip the line stops, so that the arrowhead hides the line's flat end. */
export const ARROW_GAP = 5;
const HEAD = 8;

/**
 * A line with rounded corners and an arrowhead. Its colour and width come from the enclosing arrow class
 * (`drawing.css`).
 */
export function ArrowLine({ points }: { readonly points: readonly Point[] }) {
  return (
    <>
      <path className="line" d={arrowLine(points)} />
      <path className="head" d={arrowHead(points)} />
    </>
  );
}

/** The SVG path of an arrow's line, without the head. */
export function arrowLine(points: readonly Point[]): string {
  return roundedPath(points, ARROW_RADIUS, ARROW_GAP);
}

/** The SVG path of the arrowhead, pointing along the last segment. */
export function arrowHead(points: readonly Point[]): string {
  const tip = points.at(-1);
  const before = points.at(-2);
  if (!tip || !before) return "";
  const base = towards(tip, before, HEAD - 0.4);
  const across = {
    x: ((tip.y - before.y) / length(tip, before)) * 3.4,
    y: ((before.x - tip.x) / length(tip, before)) * 3.4,
  };
  return `M${base.x + across.x} ${base.y + across.y}L${tip.x} ${tip.y}L${base.x - across.x} ${base.y - across.y}Z`;
}

function length(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y) || 1;
}
