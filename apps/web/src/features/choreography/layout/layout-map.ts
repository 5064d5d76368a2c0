import type { ElkExtendedEdge, ElkNode } from "elkjs/lib/elk-api.js";
import { type RunElk, runElk } from "../../../lib/elk/elk-engine.ts";
import { formatCount } from "../../../lib/format-number.ts";
import { textWidth } from "../../../lib/text-width.ts";
import { bundlesOf, type LinkBundle, type MapLink, type MapNode } from "../choreography.ts";
import type { BundleLine, MapLayout, PlacedBundle } from "./map-layout.ts";

export const MAP_NODE_SIZE = { width: 176, height: 54 } as const;
/** The line height of an arrow's label. */
export const LINE_HEIGHT = 14;
const LABEL_PX = 11;
/** The maximum number of lines in an arrow's label. Surplus types are shown as a count. */
const LINES_MAX = 4;
/** Event type names with more characters than this are truncated. */
const TYPE_MAX = 34;

const OPTIONS = {
  "elk.algorithm": "layered",

  "elk.edgeRouting": "ORTHOGONAL",
  "elk.padding": "[top=24,left=16,bottom=24,right=16]",
  "elk.spacing.nodeNode": "40",
  "elk.spacing.edgeNode": "22",
  "elk.spacing.edgeEdge": "16",
  "elk.spacing.edgeLabel": "4",
  "elk.spacing.componentComponent": "48",
  "elk.layered.spacing.nodeNodeBetweenLayers": "34",
  "elk.layered.spacing.edgeNodeBetweenLayers": "18",
  "elk.layered.nodePlacement.strategy": "NETWORK_SIMPLEX",
  "elk.layered.cycleBreaking.strategy": "GREEDY",
  "elk.layered.edgeLabels.sideSelection": "ALWAYS_UP",
} as const;

/**
 * Smaller gaps for the vertical layout. Labels are placed beside vertical edges, where their height already separates
 * the layers.
 */
const VERTICAL = {
  "elk.spacing.nodeNode": "24",
  "elk.layered.spacing.nodeNodeBetweenLayers": "18",
  "elk.layered.spacing.edgeNodeBetweenLayers": "16",
} as const;

/** Lays out the map with producers before their consumers. */
export async function layoutMap(
  nodes: readonly MapNode[],
  links: readonly MapLink[],
  direction: "RIGHT" | "DOWN",
  run: RunElk = runElk,
): Promise<MapLayout> {
  const bundles = bundlesOf(links);
  const placed = await run({
    id: "map",
    layoutOptions: {
      ...OPTIONS,
      "elk.direction": direction,
      ...(direction === "DOWN" && VERTICAL),
    },
    children: nodes.map(({ id }) => ({ id, ...MAP_NODE_SIZE })),
    edges: bundles.map(edgeOf),
  });
  return readMap(nodes, bundles, placed);
}

/** An arrow's label: its most frequent event types, each with its event and failure counts. */
export function bundleLabelLines({ links }: LinkBundle): readonly BundleLine[] {
  const shown = links.length > LINES_MAX ? links.slice(0, LINES_MAX - 1) : links;
  const more = links.length - shown.length;
  const lines = shown.map(({ type, count, openLetters }) => {
    const short = type.length > TYPE_MAX ? `${type.slice(0, TYPE_MAX - 1)}…` : type;
    const facts = [
      count > 0 && formatCount(count),

      openLetters > 0 && `${formatCount(openLetters)} failed`,
    ];
    return { text: short, count: facts.filter(Boolean).join(", ") };
  });
  return more > 0 ? [...lines, { text: `and ${more} more`, count: "" }] : lines;
}

function edgeOf(bundle: LinkBundle): ElkExtendedEdge {
  const lines = bundleLabelLines(bundle);
  const width = Math.max(
    ...lines.map(({ text, count }) => textWidth(`${text}  ${count}`, "label", LABEL_PX)),
  );
  return {
    id: bundle.id,
    sources: [bundle.from],
    targets: [bundle.to],
    labels: [
      {
        text: lines.map(({ text }) => text).join("\n"),
        width: Math.ceil(width) + 8,
        height: lines.length * LINE_HEIGHT,
      },
    ],
  };
}

function readMap(
  nodes: readonly MapNode[],
  bundles: readonly LinkBundle[],
  placed: ElkNode,
): MapLayout {
  const boxes = new Map((placed.children ?? []).map((child) => [child.id, child]));
  const edges = new Map((placed.edges ?? []).map((edge) => [edge.id, edge]));
  return {
    width: placed.width ?? 0,
    height: placed.height ?? 0,
    nodes: nodes.map((node) => {
      const { x = 0, y = 0 } = boxes.get(node.id) ?? {};
      return { node, box: { x, y, ...MAP_NODE_SIZE } };
    }),
    bundles: bundles.map((bundle) => placeBundle(bundle, edges.get(bundle.id))),
  };
}

function placeBundle(bundle: LinkBundle, edge: ElkExtendedEdge | undefined): PlacedBundle {
  const [label] = edge?.labels ?? [];
  const { x = 0, y = 0, width = 0, height = 0 } = label ?? {};
  return {
    bundle,
    lines: bundleLabelLines(bundle),
    label: label && { x, y, width, height },
    points: (edge?.sections ?? []).flatMap(({ startPoint, bendPoints, endPoint }) => [
      startPoint,
      ...(bendPoints ?? []),
      endPoint,
    ]),
  };
}
