import type { Box, Point } from "../../../lib/geometry.ts";
import type { DrawingEdge, DrawingStart } from "../build/drawing.ts";
import type { StateTree } from "./state-tree.ts";
import { arrowTo, type TrackPlan } from "./track-plan.ts";

const DOT_BEFORE = 26;
/** The radius of the start dot. */
export const DOT_RADIUS = 4.5;

/** A plan with every state's absolute position. */
export interface PlacedPlan extends TrackPlan {
  readonly tree: StateTree;
  /** The top left corner of each container. The key `undefined` is the drawing itself. */
  readonly corners: ReadonlyMap<string | undefined, Point>;
  readonly boxOf: (path: string) => Box;
}

/** An arrow's full route: out of the containers around its source, then into those around its target. */
export function routeEdge(edge: DrawingEdge, placed: PlacedPlan): readonly Point[] {
  const { tree, plans } = placed;
  const holds = (container: string | undefined, path: string) =>
    container === undefined || container === path || tree.around(path).includes(container);
  const isInside = edge.from !== edge.to && holds(edge.from, edge.to) && plans.has(edge.from);
  const up = isInside ? [edge.from] : tree.around(edge.from);
  const turn = up.findIndex((container) => holds(container, edge.to));
  const ascent = up.slice(0, turn + 1);
  const meeting = ascent.at(-1);
  const around = tree.around(edge.to);
  const descent = edge.to === meeting ? [] : around.slice(0, around.indexOf(meeting)).reverse();
  return straightened(routeThrough([...ascent, ...descent], edge, placed));
}

/** The route from a start dot to the initial state. */
export function routeStart(start: DrawingStart, placed: PlacedPlan): readonly Point[] {
  const { tree, blocks, boxOf } = placed;
  const child = tree.childIn(start.parent, start.to);
  if (child === undefined) return [];
  const block = blocks.get(child);
  const box = boxOf(child);
  const own = block?.ins.get(start.to);
  if (child === start.to || own === undefined) {
    // The child is the target or has no inner route to it, so the line ends at the child's left side.
    const y = box.y + (block?.startY ?? 0);
    return [
      { x: box.x - DOT_BEFORE + DOT_RADIUS, y },
      { x: box.x, y },
    ];
  }
  const y = box.y + own;
  const inner = innerRoute(start.to, child, placed);
  return straightened([
    { x: box.x - DOT_BEFORE + DOT_RADIUS, y },
    { x: box.x, y },
    ...inner,
    { x: boxOf(start.to).x, y: inner.at(-1)?.y ?? y },
  ]);
}

/** The route from a container's left side to a descendant, along the tracks of other arrows to that state. */
function innerRoute(to: string, child: string, placed: PlacedPlan): readonly Point[] {
  const around = placed.tree.around(to);
  const inside = around.slice(0, around.indexOf(child) + 1).reverse();
  return routeThrough(inside, arrowTo(to), placed);
}

/** Concatenates the parts of an arrow's route in the given containers. */
function routeThrough(
  containers: readonly (string | undefined)[],
  edge: DrawingEdge,
  { plans, corners }: PlacedPlan,
): readonly Point[] {
  return containers.flatMap((container) => {
    const corner = corners.get(container) ?? { x: 0, y: 0 };
    const piece = plans.get(container)?.pieceOf(edge) ?? [];
    return piece.map(({ x, y }) => ({ x: x + corner.x, y: y + corner.y }));
  });
}

/** Removes duplicate and collinear points. */
function straightened(points: readonly Point[]): readonly Point[] {
  const kept: Point[] = [];
  for (const point of points) {
    const [before, last] = [kept.at(-2), kept.at(-1)];
    if (last && last.x === point.x && last.y === point.y) continue;
    const isHorizontal = before && last && before.y === last.y && last.y === point.y;
    const isVertical = before && last && before.x === last.x && last.x === point.x;
    if (isHorizontal || isVertical) kept.pop();
    kept.push(point);
  }
  return kept;
}
