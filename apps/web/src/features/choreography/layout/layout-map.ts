import type { ElkExtendedEdge, ElkNode, ElkShape } from "elkjs/lib/elk-api.js";
import type { RunElk } from "../../../lib/elk/elk-engine.ts";
import { formatCount } from "../../../lib/format-number.ts";
import { type Box, boundsOf, overlap } from "../../../lib/geometry.ts";
import { textWidth } from "../../../lib/text-width.ts";
import type { MapLine } from "../scene/map-lines.ts";
import type { MapScene, SceneNode } from "../scene/map-scene.ts";
import { flowOrder } from "./flow-order.ts";
import { frameId, type LineRoute, type MapLayout } from "./map-layout.ts";

/** The font size of names and labels. */
export const TEXT_PX = 13;
/** The line height of a label. */
export const LINE_HEIGHT = 15;
const NODE = { widthMin: 112, widthMax: 260, height: 32, padding: 44 } as const;
const PROJECT_HEIGHT = 52;
/** The room that an arrowhead needs on a node's side. */
const PORT_GAP = 11;
const FRAME_GAP = 12;
const UNLINKED_PER_ROW = 4;

const OPTIONS = {
  "elk.algorithm": "layered",
  "elk.edgeRouting": "ORTHOGONAL",
  "elk.json.shapeCoords": "ROOT",
  "elk.json.edgeCoords": "ROOT",
  // A path's callout fits between two nodes. Any farther away, it would seem to name the neighbour.
  "elk.spacing.nodeNode": "32",
  "elk.spacing.edgeNode": "10",
  "elk.spacing.edgeEdge": "10",
  "elk.spacing.edgeLabel": "2",
  "elk.spacing.componentComponent": "32",
  "elk.layered.spacing.nodeNodeBetweenLayers": "58",
  "elk.layered.spacing.edgeNodeBetweenLayers": "22",
  "elk.layered.spacing.edgeEdgeBetweenLayers": "8",
  "elk.layered.nodePlacement.strategy": "NETWORK_SIMPLEX",
  "elk.layered.edgeLabels.sideSelection": "ALWAYS_UP",
} as const;

/** Labels form a layer of their own, which already separates the nodes. */
const LABELLED = { "elk.layered.spacing.nodeNodeBetweenLayers": "16" } as const;

const PROCESS = {
  "elk.spacing.nodeNode": "20",
  "elk.spacing.nodeSelfLoop": "18",
  "elk.layered.spacing.nodeNodeBetweenLayers": "13",
  "elk.layered.spacing.edgeNodeBetweenLayers": "13",
} as const;
/** A label beside its line would seem to belong to the next one. */
const ON_LINE = { "elk.edgeLabels.inline": "true" } as const;
/** The room for a badge on a step, apart from its text. */
const BADGE_PADDING = 36;
/** A label's width grows in steps, so that a changing count rarely moves the drawing. */
const PROCESS_LABEL_STEP = 24;

type Direction = "RIGHT" | "DOWN";

/** Everything that a scene's layout depends on. It contains no counts. */
export function layoutInput(scene: MapScene, direction: Direction): ElkNode {
  const { nodes, lines, frames, isLabelled } = scene;
  const compare = flowOrder(scene);
  const edges = lines.map((line) =>
    edgeOf(line, line.process?.isBack ?? compare(line.from, line.to) > 0),
  );
  const shapeOf = (node: SceneNode): ElkNode => nodeShape(node, edges, direction);
  const membersOf = (frame: string) => nodes.filter(({ project }) => project === frame);
  return {
    id: "map",
    layoutOptions: {
      ...OPTIONS,
      ...(isLabelled && LABELLED),
      ...(scene.isProcess && PROCESS),
      "elk.direction": direction,
      "elk.padding": "[top=14,left=14,bottom=14,right=14]",
      ...(frames.length > 0 && { "elk.hierarchyHandling": "INCLUDE_CHILDREN" }),
    },
    children: [
      ...frames.map((frame) => ({
        id: frameId(frame),
        layoutOptions: { ...OPTIONS, "elk.padding": "[top=34,left=14,bottom=16,right=14]" },
        children: membersOf(frame).map(shapeOf),
      })),
      ...nodes.filter(({ project }) => !frames.some((frame) => frame === project)).map(shapeOf),
    ],
    edges: [...edges, ...frames.flatMap((frame) => rowEdges(membersOf(frame), lines))],
  };
}

export async function layoutMap(input: ElkNode, run: RunElk): Promise<MapLayout> {
  const { width = 0, height = 0, children = [], edges = [] } = await run(input);
  const shapes = [
    ...withAlignedFrames(children),
    ...children.flatMap((child) => child.children ?? []),
  ];
  return {
    width,
    height,
    boxes: new Map(shapes.map((shape) => [shape.id, boxOf(shape)])),
    routes: new Map(edges.map((edge) => [edge.id, routeOf(edge)])),
  };
}

/** Extends each frame to the edges of the drawing where nothing is in the way, so that the frames line up. */
function withAlignedFrames(shapes: readonly ElkNode[]): readonly ElkNode[] {
  const { x, y, width, height } = boundsOf(shapes.map(boxOf), 0);
  const aligned = [...shapes];
  for (const edge of [{ y }, { y: y + height }, { x }, { x: x + width }]) {
    for (const [at, shape] of aligned.entries()) {
      const box = boxOf(shape);
      const grown = boundsOf([box, { x: box.x, y: box.y, ...edge }], 0);
      const isFree = aligned.every(
        (other) => other === shape || !overlap(grown, boxOf(other), FRAME_GAP),
      );
      if (shape.children && isFree) aligned[at] = { ...shape, ...grown };
    }
  }
  return aligned;
}

function nodeShape(
  node: SceneNode,
  edges: readonly ElkExtendedEdge[],
  direction: Direction,
): ElkNode {
  const { id, kind, name } = node;
  const side =
    PORT_GAP *
    Math.max(
      edges.filter(({ sources }) => sources.includes(id)).length,
      edges.filter(({ targets }) => targets.includes(id)).length,
    );
  const named = Math.ceil(textWidth(name, "name", TEXT_PX)) + NODE.padding;
  const width = kind === "event" ? named + badgesWidth(node) : Math.min(NODE.widthMax, named);
  return {
    id,
    layoutOptions: { "elk.alignment": direction === "RIGHT" ? "LEFT" : "TOP" },
    width: Math.max(NODE.widthMin, width, direction === "DOWN" ? side : 0),
    height: Math.max(
      kind === "project" ? PROJECT_HEIGHT : NODE.height,
      direction === "RIGHT" ? side : 0,
    ),
  };
}

/** A step's badges are inside it, where they hide no arrowhead. */
function badgesWidth({ places = "", quiet, openLetters }: SceneNode): number {
  const texts = [quiet, openLetters > 0 && formatCount(openLetters)].filter(Boolean);
  const widthOf = (text: string): number => Math.ceil(textWidth(text, "name", TEXT_PX));
  return texts.reduce((sum, text) => sum + widthOf(String(text)) + BADGE_PADDING, widthOf(places));
}

function edgeOf({ id, from, to, label, process }: MapLine, isReversed: boolean): ElkExtendedEdge {
  const edge = {
    id,
    sources: [isReversed ? to : from],
    targets: [isReversed ? from : to],
    // The path of most orders is the straight one.
    ...(process &&
      process.weight > 0.5 && { layoutOptions: { "elk.layered.priority.straightness": "10" } }),
  };
  if (label.length === 0) return edge;
  const exact = Math.max(...label.map((text) => textWidth(text, "label", TEXT_PX))) + 8;
  const step = process ? PROCESS_LABEL_STEP : 1;
  const width = Math.ceil(exact / step) * step;
  // ELK ignores a label without a text, but never reads it.
  const size = { text: id, width, height: label.length * LINE_HEIGHT };
  return { ...edge, labels: [process && from !== to ? { ...size, layoutOptions: ON_LINE } : size] };
}

/** ELK stacks a frame's unlinked nodes in one column. These edges, which are never drawn, arrange them in rows. */
function rowEdges(members: readonly SceneNode[], lines: readonly MapLine[]): ElkExtendedEdge[] {
  const unlinked = members.filter(
    ({ id }) => !lines.some(({ from, to }) => from === id || to === id),
  );
  return unlinked.flatMap(({ id }, at) => {
    const before = at % UNLINKED_PER_ROW === 0 ? undefined : unlinked[at - 1];
    return before ? [{ id: `row:${id}`, sources: [before.id], targets: [id] }] : [];
  });
}

function boxOf({ x = 0, y = 0, width = 0, height = 0 }: ElkShape): Box {
  return { x, y, width, height };
}

function routeOf({
  sources: [start = ""],
  sections = [],
  labels = [],
}: ElkExtendedEdge): LineRoute {
  return {
    start,
    label: labels[0] && boxOf(labels[0]),
    points: sections.flatMap(({ startPoint, bendPoints = [], endPoint }) => [
      startPoint,
      ...bendPoints,
      endPoint,
    ]),
  };
}
