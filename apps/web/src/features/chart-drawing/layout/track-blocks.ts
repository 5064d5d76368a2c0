import type { DrawingEdge, DrawingNode } from "../build/drawing.ts";

/**
 * The vertical grid step. Arrows leave a state at multiples of `GRID` and enter halfway between two multiples, so that
 * an exit and an entry never overlap.
 */
export const GRID = 4;
const BETWEEN = GRID / 2;
/** The gap above and below a label. */
const LABEL_GAP = 3;
/** The height of an exit row that has no label. */
const BARE_ROW = 12;

/**
 * The size of a state or container, and the points at which arrows meet its sides. Each `y` is relative to its top
 * edge.
 */
export interface Block {
  readonly path: string;
  readonly width: number;
  readonly height: number;
  /** Where incoming arrows enter on the left. */
  readonly entryY: number;
  /** Where the line from a start dot enters on the left. */
  readonly startY: number;
  /** Where outgoing arrows leave on the right, by arrow id. */
  readonly exits: ReadonlyMap<string, number>;
  /** Where arrows from states in the same column enter on the right. */
  readonly backY: number;
  /**
   * By target: where arrows to inner states cross the left side (`ins`), and where arrows to outer states cross the
   * right side (`outs`).
   */
  readonly ins: ReadonlyMap<string, number>;
  readonly outs: ReadonlyMap<string, number>;
  /** The width of the widest label on the block's right side. */
  readonly labelWidth: number;
}

/** Gives each outgoing arrow its own row, tall enough for its label. */
export function exitRows(
  edges: readonly DrawingEdge[],
  top: number,
): { readonly exits: ReadonlyMap<string, number>; readonly end: number; readonly width: number } {
  let y = top;
  const exits = new Map<string, number>();
  for (const edge of edges) {
    y = snap(y + (edge.lines.length > 0 ? edge.labelHeight + 2 * LABEL_GAP : BARE_ROW));
    exits.set(edge.id, y);
  }
  return { exits, end: y, width: Math.max(0, ...edges.map(({ labelWidth }) => labelWidth)) };
}

/** The height of a track with a label above its line. */
export function labelRow(edge: DrawingEdge): number {
  return snap(edge.labelHeight + 2 * LABEL_GAP);
}

/** The top of the label above the exit at `y`. */
export function labelTop(edge: DrawingEdge, y: number): number {
  return y - LABEL_GAP - edge.labelHeight;
}

/** A block for a leaf state, tall enough for all of its outgoing arrows. */
export function leafBlock(node: DrawingNode, edges: readonly DrawingEdge[]): Block {
  const { exits, end, width } = exitRows(edges, 0);
  const height = snap(Math.max(node.height, end + BARE_ROW + GRID));
  return {
    path: node.path,
    width: node.width,
    height,
    entryY: snap(height / 2) + BETWEEN,
    startY: snap(height / 2) + BETWEEN - 2 * GRID,
    exits,
    backY: snap(end + GRID) + BETWEEN,
    ins: new Map(),
    outs: new Map(),
    labelWidth: width,
  };
}

/** Rounds up to a multiple of `GRID`. */
export function snap(value: number): number {
  return Math.ceil(value / GRID) * GRID;
}

/** Rounds up to a multiple of `GRID`, plus half a grid step. */
export function between(value: number): number {
  return snap(value) + BETWEEN;
}
