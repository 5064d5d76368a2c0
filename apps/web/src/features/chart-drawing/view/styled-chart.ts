import { type Box, overlap, type Point, segmentsOf } from "../../../lib/geometry.ts";
import { labelWidth } from "../build/node-size.ts";
import type { ChartLayout, PlacedEdge, PlacedLabel, PlacedNode } from "../layout/chart-layout.ts";
import { reservedAreas } from "../layout/reserved-areas.ts";
import type { ChartMarks, TransitionMark } from "../marks/chart-marks.ts";

/** Transition marks in order of precedence. */
export const TRANSITION_MARK_PRECEDENCE: readonly TransitionMark[] = [
  "broken",
  "failed",
  "compensating",
  "possible",
  "visited",
  "rest",
  "untaken",
];

/** The highest-precedence mark among an arrow's transitions. */
export function arrowMark(
  edge: Pick<PlacedEdge, "transitions">,
  marks: ChartMarks,
): TransitionMark {
  const own = edge.transitions.map((id) => marks.transitions[id] ?? "rest");
  return TRANSITION_MARK_PRECEDENCE.find((mark) => own.includes(mark)) ?? "rest";
}

/** The dot on an active state. Its `key` stays the same as it moves between states. */
export interface Token extends Point {
  readonly key: string;
  readonly path: string;
  readonly hue: string;
}

const HUES: Readonly<Record<string, string>> = {
  compensating: "var(--violet)",
  compensated: "var(--violet)",
  done: "var(--green)",
  failed: "var(--red)",
  dead: "var(--red)",
  stuck: "var(--amber)",
  overdue: "var(--amber)",
  waiting: "var(--teal)",
};

/** One token per region, at the top right corner of the active state. */
export function tokensOf(layout: ChartLayout, marks: ChartMarks): readonly Token[] {
  const byPath = new Map(layout.nodes.map((node) => [node.path, node]));
  return marks.tokens.flatMap((path) => {
    const node = byPath.get(path);
    if (!node) return [];
    const parentOf = ({ parent }: PlacedNode) =>
      parent === undefined ? undefined : byPath.get(parent);
    // Any child of a parallel state counts as a region, even an atomic one.
    let region: PlacedNode | undefined = node;
    while (region && parentOf(region)?.kind !== "parallel") region = parentOf(region);
    const { x, y, width } = node.box;
    const hue = HUES[marks.states[path]?.mark ?? ""] ?? "var(--blue)";
    return [{ key: region?.path ?? "root", path, x: x + width, y, hue }];
  });
}

/** Each arrow's label, by the arrow's id. A failed arrow adds the reason, as in `error: card_declined`, if there is room beside it. */
export function markedLabels(
  layout: ChartLayout,
  marks: ChartMarks,
): ReadonlyMap<string, PlacedLabel> {
  const grown: Box[] = [];
  const labels = layout.edges.flatMap((edge): (readonly [string, PlacedLabel])[] => {
    const { label } = edge;
    if (!label) return [];
    const longer = longerText(edge, marks);
    if (longer === undefined) return [[edge.id, label]];
    const width = labelWidth(longer) + FREE;
    const { x: left, width: own } = label.box;
    const box = [left, left + (own - width) / 2, left + own - width]
      .map((x) => ({ ...label.box, x, width }))
      .find((one) => isFree(layout, one, edge) && !grown.some((other) => overlap(one, other)));
    if (box) grown.push(box);
    return [[edge.id, box ? { box, lines: [longer] } : label]];
  });
  return new Map(labels);
}

function longerText(edge: PlacedEdge, marks: ChartMarks): string | undefined {
  const fact = marks.states[edge.from]?.fact;
  const [line, ...more] = edge.label?.lines ?? [];
  if (fact?.kind !== "text" || line === undefined || more.length > 0) return undefined;
  return arrowMark(edge, marks) === "failed" ? `${line}: ${fact.text}` : undefined;
}

const FREE = 8;

function isFree(layout: ChartLayout, box: Box, own: PlacedEdge): boolean {
  const { titles, pills } = reservedAreas(layout);
  const onWords = [...titles, ...pills].some((words) => overlap(words.box, box));
  const onNode = layout.nodes.some((node) => !node.isContainer && overlap(node.box, box));
  const lines = [...layout.edges, ...layout.starts].flatMap(({ points }) => segmentsOf(points));
  const onEdge =
    lines.some(([a, b]) => overlap(box, spanOf(a, b))) ||
    layout.edges.some((edge) => edge !== own && edge.label && overlap(edge.label.box, box));
  return !onWords && !onNode && !onEdge && box.x >= 0 && box.x + box.width <= layout.width;
}

function spanOf(a: Point, b: Point): Box {
  return {
    x: Math.min(a.x, b.x),
    y: Math.min(a.y, b.y),
    width: Math.abs(a.x - b.x),
    height: Math.abs(a.y - b.y),
  };
}
