import type { ElkPort } from "elkjs/lib/elk-api.js";
import type { DrawingEdge, DrawingNode } from "../build/drawing.ts";

type Side = "WEST" | "EAST" | "NORTH" | "SOUTH";
/** Where an arrow attaches to a state: the side and, for the top and bottom sides, the offset from the left corner. */
type Anchor = readonly [side: Side, left?: number];

/**
 * The source and target anchors of each kind of saga arrow. Steps connect at the middle of their sides, which keeps
 * them in one line.
 */
const ANCHORS: Readonly<Record<NonNullable<DrawingEdge["course"]>, readonly [Anchor, Anchor]>> = {
  step: [["EAST"], ["WEST"]],
  skip: [
    ["NORTH", 66],
    ["NORTH", 28],
  ],
  within: [["EAST"], ["WEST"]],
  undo: [["WEST"], ["EAST"]],
  fail: [
    ["SOUTH", 14],
    ["NORTH", 52],
  ],
  wait: [["NORTH", 66], ["WEST"]],
  retry: [
    ["NORTH", 52],
    ["NORTH", 52],
  ],
  exhausted: [
    ["SOUTH", 14],
    ["NORTH", 52],
  ],
  undoFail: [["SOUTH", 14], ["WEST"]],
};

/**
 * The ELK port at which a saga's arrow starts or ends on a state. Containers have no ports, since ELK decides their
 * size.
 */
export function portOf(
  node: DrawingNode,
  edge: Pick<DrawingEdge, "from" | "to" | "course">,
): ElkPort | undefined {
  const isEnd = node.path === edge.from || node.path === edge.to;
  if (!edge.course || !isEnd || node.isContainer) return undefined;
  const [side, left = 0] = ANCHORS[edge.course][node.path === edge.from ? 0 : 1];
  const { width, height } = node;
  const at = {
    WEST: { x: 0, y: height / 2 },
    EAST: { x: width, y: height / 2 },
    NORTH: { x: left, y: 0 },
    SOUTH: { x: left, y: height },
  }[side];
  const id = `port:${node.path} ${side} ${left}`;
  return { id, ...at, width: 0, height: 0, layoutOptions: { "elk.port.side": side } };
}
