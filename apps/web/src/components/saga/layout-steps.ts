import { groupBy } from "@sagascope/core/internal/group-by";
import type { ModelStep } from "@sagascope/core/internal/sagas";
import type { Box, Point } from "@/lib/geometry.ts";
import { textWidth } from "@/lib/text-width.ts";

const NODE_WIDTH_MIN = 108;
/** Leaves room for the status of a step after which the saga continued. */
const CONTINUED_WIDTH_MIN = 128;
const NODE_WIDTH_MAX = 400;
/** The padding, border and icon around a step's name. */
const NODE_CHROME = 42;
const GAP = 18;
/** The most that a node and the arrow after it grow to fill a row. */
const GROWTH_MAX = 90;
const MARGIN = 18;
const GROUP_PADDING = 8;
const GROUP_GAP = 10;

interface Sizes {
  readonly nodeHeight: number;
  readonly rowGap: number;
  /** How far above a row the arrow that leads to it runs. */
  readonly laneOffset: number;
  readonly groupRowsWanted: number;
}

const REGULAR: Sizes = { nodeHeight: 48, rowGap: 34, laneOffset: 17, groupRowsWanted: 3 };
const COMPACT: Sizes = { nodeHeight: 28, rowGap: 28, laneOffset: 12, groupRowsWanted: 1 };

type Step = Pick<ModelStep, "name" | "group" | "continueOn">;

interface NamedBox {
  readonly name: string;
  readonly box: Box;
}

export interface StepLayout {
  readonly width: number;
  readonly height: number;
  /** Whether a step has room for only one line. */
  readonly isCompact: boolean;
  readonly steps: readonly NamedBox[];
  /** The frames around parallel steps. */
  readonly groups: readonly NamedBox[];
  /** `to` names the first step of the stage that an arrow enters. */
  readonly arrows: readonly { readonly to: string; readonly points: readonly Point[] }[];
}

/** One step, or a parallel group. */
interface Stage {
  readonly name: string;
  readonly steps: readonly Step[];
  readonly padding: number;
  readonly columns: number;
  readonly width: number;
  readonly height: number;
}

/**
 * Place the steps from left to right. They wrap like text instead of shrinking, so they are legible at any width.
 *
 * @param compactAbove - the height above which the steps are drawn on one line each, and parallel steps side by side
 */
export function layoutSteps(
  steps: readonly Step[],
  width: number,
  compactAbove = Number.POSITIVE_INFINITY,
): StepLayout {
  const regular = layoutWith(REGULAR, steps, width);
  return regular.height > compactAbove ? layoutWith(COMPACT, steps, width) : regular;
}

function layoutWith(sizes: Sizes, steps: readonly Step[], width: number): StepLayout {
  const room = Math.max(NODE_WIDTH_MIN + 2 * GROUP_PADDING, width - 2 * MARGIN);
  const stages = [...groupBy(steps, ({ group, name }) => group ?? name)].map(([name, members]) =>
    stageOf(name, members, room, sizes),
  );
  const rows = balancedRows(stages, room);
  const growth = Math.floor(
    Math.min(GROWTH_MAX, ...rows.map((row) => (room - widthOf(row)) / row.length)),
  );
  const gap = GAP + Math.floor(growth / 4);
  const extra = growth - (gap - GAP);
  const widest = Math.max(...rows.map((row) => widthOf(row) + growth * row.length - (gap - GAP)));
  const placed: { readonly stage: Stage; readonly box: Box; readonly top: number }[] = [];
  let top = MARGIN;
  for (const row of rows) {
    const height = Math.max(...row.map((stage) => stage.height));
    let x = MARGIN + Math.floor((room - widest) / 2);
    for (const stage of row) {
      const y = top + (height - stage.height) / 2;
      placed.push({ stage, top, box: { x, y, width: stage.width + extra, height: stage.height } });
      x += stage.width + extra + gap;
    }
    top += height + sizes.rowGap;
  }
  return {
    width: room + 2 * MARGIN,
    height: top - sizes.rowGap + MARGIN,
    isCompact: sizes === COMPACT,
    steps: placed.flatMap(({ stage, box }) => placeSteps(stage, box, sizes)),
    groups: placed.flatMap(({ stage: { name, padding }, box }) => (padding ? { name, box } : [])),
    arrows: placed.flatMap(({ stage, box, top }, at) => {
      const before = placed[at - 1];
      const to = stage.steps[0]?.name ?? "";
      return before ? { to, points: route(before.box, box, top - sizes.laneOffset) } : [];
    }),
  };
}

function stageOf(name: string, steps: readonly Step[], room: number, sizes: Sizes): Stage {
  const padding = steps[0]?.group === undefined ? 0 : GROUP_PADDING;
  const names = steps.map((step) => Math.ceil(textWidth(step.name, "name", 13)) + NODE_CHROME);
  const least = steps[0]?.continueOn ? CONTINUED_WIDTH_MIN : NODE_WIDTH_MIN;
  const node = Math.min(NODE_WIDTH_MAX, room - 2 * padding, Math.max(least, ...names));
  const columns = Math.min(
    Math.ceil(steps.length / sizes.groupRowsWanted),
    Math.floor((room - 2 * padding + GROUP_GAP) / (node + GROUP_GAP)),
  );
  const extent = (count: number, size: number): number =>
    count * (size + GROUP_GAP) - GROUP_GAP + 2 * padding;
  const height = extent(Math.ceil(steps.length / columns), sizes.nodeHeight);
  return { name, steps, padding, columns, width: extent(columns, node), height };
}

function widthOf(row: readonly Stage[]): number {
  return row.reduce((sum, { width }) => sum + width + GAP, -GAP);
}

/** The fewest rows, of similar width, so that the last one is not left with a single step. */
function balancedRows(stages: readonly Stage[], room: number): readonly Stage[][] {
  const count = wrap(stages, room).length;
  let width = room;
  while (width > NODE_WIDTH_MIN && wrap(stages, width - GAP).length === count) width -= GAP;
  return wrap(stages, width);
}

function wrap(stages: readonly Stage[], room: number): readonly Stage[][] {
  const rows: Stage[][] = [];
  for (const stage of stages) {
    const row = rows.at(-1);
    if (row && widthOf([...row, stage]) <= room) row.push(stage);
    else rows.push([stage]);
  }
  return rows;
}

function placeSteps(
  { steps, padding, columns }: Stage,
  frame: Box,
  { nodeHeight }: Sizes,
): readonly NamedBox[] {
  const pitch = Math.floor((frame.width - 2 * padding + GROUP_GAP) / columns);
  return steps.map(({ name }, at) => ({
    name,
    box: {
      x: frame.x + padding + (at % columns) * pitch,
      y: frame.y + padding + Math.floor(at / columns) * (nodeHeight + GROUP_GAP),
      width: pitch - GROUP_GAP,
      height: nodeHeight,
    },
  }));
}

/** @param laneY - where an arrow to the next row runs back to the left */
function route(from: Box, to: Box, laneY: number): readonly Point[] {
  const start = { x: from.x + from.width, y: from.y + from.height / 2 };
  const end = { x: to.x, y: to.y + to.height / 2 };
  if (start.y === end.y) return [start, end];
  const [right, left] = [start.x + 10, end.x - 14];
  return [
    start,
    { x: right, y: start.y },
    { x: right, y: laneY },
    { x: left, y: laneY },
    { x: left, y: end.y },
    end,
  ];
}
