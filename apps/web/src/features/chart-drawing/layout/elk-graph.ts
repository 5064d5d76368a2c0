import type { ElkExtendedEdge, ElkNode, ElkPort, LayoutOptions } from "elkjs/lib/elk-api.js";
import type { Drawing, DrawingEdge, DrawingNode, DrawingStart } from "../build/drawing.ts";
import { TITLE_LEFT, titleWidth } from "./reserved-areas.ts";
import { portOf } from "./saga-ports.ts";

/** The diameter of the start dot. */
export const START_SIZE = 9;
/** Extra space after the start dot for its arrowhead, since the gap between layers is too small for one. */
const START_ROOM = 5;

/** A container's padding. The top padding holds its title. */
const CONTAINER_TOP = 38;
const CONTAINER_SIDE = 10;
const REGION_TOP = 30;

const ROOT_OPTIONS: LayoutOptions = {
  "elk.algorithm": "layered",

  "elk.hierarchyHandling": "INCLUDE_CHILDREN",
  "elk.edgeRouting": "ORTHOGONAL",
  "elk.json.edgeCoords": "ROOT",
  "elk.json.shapeCoords": "ROOT",
  "elk.padding": "[top=14,left=6,bottom=14,right=11]",
};

const QUALITY_OPTIONS: LayoutOptions = {
  "elk.layered.nodePlacement.strategy": "NETWORK_SIMPLEX",
  "elk.layered.nodePlacement.favorStraightEdges": "true",
  "elk.layered.thoroughness": "10",
  "elk.layered.spacing.nodeNodeBetweenLayers": "5",
};

/** Gaps between states, arrows and labels, in pixels. */
const SPACING: LayoutOptions = {
  "elk.spacing.nodeNode": "28",
  "elk.spacing.edgeNode": "18",
  "elk.spacing.edgeEdge": "14",
  "elk.spacing.edgeLabel": "5",
  "elk.spacing.labelLabel": "6",
  "elk.spacing.labelNode": "8",
  "elk.layered.spacing.edgeNodeBetweenLayers": "8",
  "elk.layered.spacing.edgeEdgeBetweenLayers": "6",
  "elk.layered.cycleBreaking.strategy": "DEPTH_FIRST",
  "elk.layered.edgeLabels.sideSelection": "ALWAYS_UP",
};

/** Placing each state as early as possible gives the narrowest chart. */
const NARROWEST: LayoutOptions = { "elk.layered.layering.strategy": "LONGEST_PATH_SOURCE" };

/**
 * Layout options for sagas. The layering keeps compensations near their steps, and the gaps are wider because saga
 * labels are short.
 */
const SAGA: LayoutOptions = {
  "elk.layered.layering.strategy": "NETWORK_SIMPLEX",
  "elk.layered.spacing.nodeNodeBetweenLayers": "14",
};

export type Direction = "RIGHT" | "DOWN";

/**
 * Spacing for each direction. A vertical layout needs its own gaps, because its labels sit beside the arrows and their
 * height separates the layers.
 */
const BY_DIRECTION: Readonly<Record<Direction, LayoutOptions>> = {
  RIGHT: {},
  DOWN: {
    "elk.layered.spacing.nodeNodeBetweenLayers": "12",
    "elk.layered.spacing.edgeNodeBetweenLayers": "12",
  },
};

/** The ELK id of a state. It has a prefix because the root's path is empty, and ELK rejects empty ids. */
export function nodeId(path: string): string {
  return `state:${path}`;
}

/** The ELK id of the start dot in a container or at the top level. */
export function startId(parent: string | undefined): string {
  return `start:${parent ?? "top"}`;
}

/** Builds ELK's input graph. ELK returns all coordinates, including those of arrows, relative to the root. */
export function elkGraph(drawing: Drawing, direction: Direction = "RIGHT"): ElkNode {
  return {
    id: "drawing",
    layoutOptions: {
      ...ROOT_OPTIONS,
      ...SPACING,
      ...QUALITY_OPTIONS,
      ...BY_DIRECTION[direction],
      "elk.direction": direction,
      ...(drawing.edges.some(({ course }) => course) ? SAGA : NARROWEST),
    },
    children: childrenOf(drawing, undefined, direction),
    edges: [
      ...drawing.starts.map((start) => startEdge(start, drawing, direction)),
      ...drawing.edges.map((edge) => elkEdge(edge, drawing, direction)),
    ],
  };
}

function childrenOf(drawing: Drawing, parent: string | undefined, direction: Direction): ElkNode[] {
  const starts = drawing.starts
    .filter((start) => start.parent === parent)
    .map((start) => ({
      id: startId(start.parent),
      width: START_SIZE + (direction === "RIGHT" ? START_ROOM : 0),
      height: START_SIZE,
    }));
  const nodes = drawing.nodes
    .filter((node) => node.parent === parent)
    .map((node) =>
      node.isContainer ? container(drawing, node, direction) : leaf(drawing, node, direction),
    );
  return [...starts, ...nodes];
}

function leaf(drawing: Drawing, node: DrawingNode, direction: Direction): ElkNode {
  const box = { id: nodeId(node.path), width: node.width, height: node.height };
  const ports = portsOf(drawing, node, direction);
  if (ports.length === 0) return box;
  return { ...box, ports, layoutOptions: { "elk.portConstraints": "FIXED_POS" } };
}

/** The ports of a saga state. The first is the entry port for the previous step or the start dot. */
function portsOf(drawing: Drawing, node: DrawingNode, direction: Direction): ElkPort[] {
  const ports = drawing.edges.flatMap((edge) => portOf(node, edge) ?? []);
  const entry = portOf(node, { from: "", to: node.path, course: "step" });
  if (direction === "DOWN" || ports.length === 0 || !entry) return [];
  return [...new Map([entry, ...ports].map((port) => [port.id, port])).values()];
}

function container(drawing: Drawing, node: DrawingNode, direction: Direction): ElkNode {
  const isDown = direction === "DOWN";
  const top = isDown ? CONTAINER_SIDE : node.isRegion ? REGION_TOP : CONTAINER_TOP;
  const bottom = node.hasTimer ? CONTAINER_SIDE + 8 : CONTAINER_SIDE;
  const nameWidth = titleWidth(node) + 2 * TITLE_LEFT;
  // In a vertical chart, arrows enter containers from above, so the title's space is reserved at the left instead of
  // the top.
  const left = isDown ? Math.ceil(nameWidth) - TITLE_LEFT + 4 : CONTAINER_SIDE;
  const padding = `[top=${top},left=${left},bottom=${bottom},right=${CONTAINER_SIDE}]`;
  return {
    id: nodeId(node.path),
    layoutOptions: {
      ...SPACING,
      ...QUALITY_OPTIONS,
      ...BY_DIRECTION[direction],
      "elk.padding": node.kind === "parallel" ? REGIONS_PADDING : padding,
      "elk.spacing.nodeNode": node.kind === "parallel" ? "6" : "28",
      "elk.nodeSize.constraints": "MINIMUM_SIZE",
      "elk.nodeSize.minimum": `(${Math.ceil(nameWidth)}, 60)`,
    },
    children: childrenOf(drawing, node.path, direction),
  };
}

/** Regions extend to their container's outline, so only the title needs padding. */
const REGIONS_PADDING = "[top=30,left=0,bottom=6,right=0]";

/**
 * Whether the arrow is passed to ELK reversed. Reversing the arrows that run against the order of a saga's steps makes
 * ELK put each compensation beside its step.
 */
export function isReversed({ course }: DrawingEdge): boolean {
  return course === "undo" || course === "fail" || course === "retry" || course === "exhausted";
}

function elkEdge(edge: DrawingEdge, drawing: Drawing, direction: Direction): ElkExtendedEdge {
  const endAt = (path: string) => {
    const node = drawing.nodes.find((one) => one.path === path);
    return (direction === "RIGHT" && node && portOf(node, edge)?.id) || nodeId(path);
  };
  const [source, target] = isReversed(edge) ? [edge.to, edge.from] : [edge.from, edge.to];
  const priority = edge.course === "step" ? "100" : edge.course === "undo" ? "20" : "1";
  return {
    id: edge.id,
    sources: [endAt(source)],
    targets: [endAt(target)],
    layoutOptions: {
      "elk.layered.priority.straightness": priority,
      "elk.layered.priority.shortness": priority,
    },
    labels:
      edge.lines.length === 0
        ? []
        : [{ text: edge.lines.join("\n"), width: edge.labelWidth, height: edge.labelHeight }],
  };
}

function startEdge(
  { parent, to }: DrawingStart,
  drawing: Drawing,
  direction: Direction,
): ElkExtendedEdge {
  const id = startId(parent);
  const node = drawing.nodes.find(({ path }) => path === to);
  const [port] = node ? portsOf(drawing, node, direction) : [];
  return { id: `${id} edge`, sources: [id], targets: [port?.id ?? nodeId(to)] };
}
