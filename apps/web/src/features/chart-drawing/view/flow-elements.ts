import { type Edge, type Node, Position } from "@xyflow/react";
import type { Point } from "../../../lib/geometry.ts";
import { stateStyle } from "../../../ui/state-table.ts";
import type { ChartLayout, PlacedEdge, PlacedNode } from "../layout/chart-layout.ts";
import {
  type ChartMarks,
  hasInstance,
  type StateMark,
  type TransitionMark,
} from "../marks/chart-marks.ts";
import { type Difference, differenceOf } from "../marks/difference.ts";
import { fullLabelsByState } from "./describe-state.ts";
import { arrowMark, markedLabels, TRANSITION_MARK_PRECEDENCE } from "./styled-chart.ts";

export type StateFlowNode = Node<
  {
    readonly node: PlacedNode;
    readonly mark: StateMark | undefined;
    readonly difference: Difference | undefined;
    /** The full text of the truncated labels on this state's arrows. */
    readonly description: string | undefined;
    /** Whether a dashed line separates this region from the one above it. */
    readonly hasSeparator: boolean;
    readonly isTabStop: boolean;
    readonly isSelected: boolean;
    readonly isSelectable: boolean;
  },
  "state"
>;

/** The React Flow edge for an arrow. Its route comes from the layout, not from React Flow. */
export type ArrowFlowEdge = Edge<
  Pick<PlacedEdge, "points" | "dots" | "label" | "whole"> & {
    readonly mark: TransitionMark;
    readonly difference?: Difference;
    /** The start dot of an initial arrow. */
    readonly origin?: Point;
  },
  "arrow"
>;

/** Containers are drawn below arrows, and leaf states above them. */
const Z_INDEX = { container: 0, arrow: 1, leaf: 2 } as const;
/**
 * Connection handles are declared in advance, so that React Flow draws the edges in the first frame, before it has
 * measured anything.
 */
const HANDLES = [{ type: "source" as const, position: Position.Right, x: 0, y: 0 }];

/**
 * Builds the React Flow nodes. Exactly one state is in the tab order: the last focused state, else a state with a
 * token, else the first state.
 */
export function flowNodes(
  layout: ChartLayout,
  marks: ChartMarks,
  view: { readonly selected?: string; readonly focused?: string; readonly isSelectable: boolean },
): StateFlowNode[] {
  const { nodes } = layout;
  const descriptions = fullLabelsByState(layout);
  const tabStop =
    [view.focused, ...marks.tokens].find((path) => nodes.some((node) => node.path === path)) ??
    nodes.find(({ isContainer }) => !isContainer)?.path;
  const isUnder = ({ parent, box }: PlacedNode) =>
    nodes.some((other) => other.parent === parent && other.box.y + other.box.height <= box.y);
  return nodes.map((node) => {
    const { x, y, width, height } = node.box;
    return {
      id: flowId(node.path),
      type: "state",
      position: { x, y },
      width,
      height,
      measured: { width, height },
      handles: HANDLES,
      zIndex: node.isContainer ? Z_INDEX.container : Z_INDEX.leaf,
      domAttributes: { "aria-roledescription": undefined },
      data: {
        node,
        mark: marks.states[node.path],
        difference: marks.differences?.states[node.path],
        description: descriptions.get(node.path),
        hasSeparator: node.isRegion && isUnder(node),
        isTabStop: node.path === tabStop,
        isSelected: node.path === view.selected,
        isSelectable: view.isSelectable,
      },
    };
  });
}

/** Returns the edges in paint order: stronger marks over weaker ones, and differences on top. */
export function flowEdges(layout: ChartLayout, marks: ChartMarks): ArrowFlowEdge[] {
  const labels = markedLabels(layout, marks);
  const starts = layout.starts.map(({ to, at, points, dots }, index) =>
    flowEdge(`start ${index}`, to, to, {
      points,
      dots,
      origin: at,
      label: undefined,
      mark: hasInstance(marks) ? "visited" : "rest",
    }),
  );
  const arrows = layout.edges.map((edge) =>
    flowEdge(`arrow ${edge.id}`, edge.from, edge.to, {
      ...edge,
      label: labels.get(edge.id),
      mark: arrowMark(edge, marks),
      difference: differenceOf(edge.transitions, marks.differences),
    }),
  );
  const rank = ({ data }: ArrowFlowEdge) =>
    data?.difference ? 1 : -TRANSITION_MARK_PRECEDENCE.indexOf(data?.mark ?? "rest");
  return [...starts, ...arrows.sort((a, b) => rank(a) - rank(b))];
}

function flowEdge(
  id: string,
  from: string,
  to: string,
  data: ArrowFlowEdge["data"],
): ArrowFlowEdge {
  return {
    id,
    type: "arrow",
    source: flowId(from),
    target: flowId(to),
    zIndex: Z_INDEX.arrow,
    // Edges are hidden from screen readers, which get the transitions from the table and from a state's details.
    domAttributes: { "aria-hidden": true },
    data,
  };
}

/**
 * Encodes a state path as a React Flow id. React Flow needs non-empty ids, and puts them into CSS selectors unescaped.
 */
function flowId(path: string): string {
  return `state-${encodeURIComponent(path)}`;
}

const DIFFERENCE_COLOURS = {
  added: "var(--green)",
  removed: "var(--red)",
  changed: "var(--amber)",
  only: "var(--ink-2)",
} as const;

/** The colour of a state in the minimap. */
export function mapColour({ data: { node, mark, difference } }: StateFlowNode): string {
  if (node.isContainer) return "var(--surface-3)";
  if (difference) return DIFFERENCE_COLOURS[difference];
  return mark && stateStyle(mark.mark).token ? "var(--blue)" : "var(--line-control)";
}
