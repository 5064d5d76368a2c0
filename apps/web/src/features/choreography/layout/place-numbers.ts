import {
  type Box,
  crosses,
  overlap,
  type Point,
  pointAlong,
  segmentsOf,
} from "../../../lib/geometry.ts";
import type { MapLayout } from "./map-layout.ts";

export const NUMBER_RADIUS = 10;
const ARROWHEAD = 10;
/** The places to try, as shares of a line's length, from the end at which lines have fanned out. */
const SHARES = Array.from({ length: 79 }, (_, at) => (79 - at) / 80);

/** Where to write the step number of each of these lines, clear of arrowheads, other numbers and, if possible, other lines. */
export function placeNumbers(
  { routes }: MapLayout,
  lineIds: readonly string[],
): ReadonlyMap<string, Point> {
  const placed = new Map<string, Point>();
  const pointsOf = (id: string): readonly Point[] => routes.get(id)?.points ?? [];
  for (const id of lineIds) {
    const points = pointsOf(id);
    const ends = [pointAlong(points, 0), pointAlong(points, 1)];
    const obstacles = [
      ...ends.map((end) => squareAt(end, ARROWHEAD)),
      ...[...placed.values()].map((other) => squareAt(other)),
    ];
    const others = lineIds
      .filter((other) => other !== id)
      .flatMap((other) => segmentsOf(pointsOf(other)));
    const free = SHARES.map((share) => pointAlong(points, share)).filter(
      (point) => !obstacles.some((box) => overlap(box, squareAt(point))),
    );
    const alone = free.find(
      (point) =>
        !others.some(([from, to]) => crosses(from, to, squareAt(point, NUMBER_RADIUS + 1))),
    );
    placed.set(id, alone ?? free[0] ?? pointAlong(points, 0.5));
  }
  return placed;
}

function squareAt({ x, y }: Point, radius: number = NUMBER_RADIUS): Box {
  return { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius };
}
