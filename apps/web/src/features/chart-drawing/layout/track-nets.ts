import { groupBy } from "@sagascope/core/internal/group-by";
import type { DrawingEdge } from "../build/drawing.ts";

/** The start of an arrow within one container. */
export interface NetSource {
  readonly edge: DrawingEdge;
  /** The child that is or contains the arrow's source. */
  readonly child: string;
  readonly column: number;
}

/**
 * All arrows in one container that have the same target. They share tracks and merge into one line before the
 * arrowhead.
 */
export interface Net {
  readonly target: string;
  readonly sources: readonly NetSource[];
  /** Whether any of the arrows enters from outside, through the container's left side. */
  readonly isIn: boolean;
  /** The net's labelled arrow from the container itself, if any. Its label is placed at the container's left side. */
  readonly own: DrawingEdge | undefined;
  /** The child that is or contains the target. Undefined if the arrows leave through the container's right side. */
  readonly sink: { readonly child: string; readonly column: number } | undefined;
  /** Whether all sources are in the target's column, in which case the net enters the target from the right. */
  readonly isBack: boolean;
  /** The gutters in which the net runs vertically. Gutter `n` is left of column `n`. */
  readonly gutters: readonly number[];
  /** Where the net runs horizontally, if it must connect two gutters or reach a side of the container. */
  readonly highway: "top" | "bottom" | undefined;
}

/** A container's arrows, and the lookups needed to group them into nets. */
export interface NetSpace {
  readonly path: string | undefined;
  readonly edges: readonly DrawingEdge[];
  readonly childOf: (path: string) => string | undefined;
  readonly columnOf: (child: string) => number;
  /** A child's relative position in its column, from 0 (top) to 1. */
  readonly heightOf: (child: string) => number;
  readonly isLeaf: (child: string) => boolean;
}

/** Groups the arrows that pass through a container by target. */
export function netsOf(space: NetSpace): readonly Net[] {
  const byTarget = groupBy(
    space.edges.filter((edge) => isRoutedHere(space, edge)),
    ({ to }) => to,
  );
  return [...byTarget].map(([target, edges]) => netOf(space, target, edges));
}

/**
 * Whether this container routes part of the arrow. An arrow between two states inside the same child is routed by that
 * child instead.
 */
function isRoutedHere({ childOf, isLeaf }: NetSpace, { from, to }: DrawingEdge): boolean {
  const [source, sink] = [childOf(from), childOf(to)];
  if (source === undefined && sink === undefined) return false;
  return (
    source !== sink ||
    (source !== undefined && (isLeaf(source) || (source === from && source === to)))
  );
}

function netOf(space: NetSpace, target: string, edges: readonly DrawingEdge[]): Net {
  const { childOf, columnOf } = space;
  const sources = edges.flatMap((edge) => {
    const child = childOf(edge.from);
    return child === undefined ? [] : [{ edge, child, column: columnOf(child) }];
  });
  const isIn = sources.length < edges.length;
  const child = childOf(target);
  const sink = child === undefined ? undefined : { child, column: columnOf(child) };
  const isDirect = sink !== undefined && (space.isLeaf(sink.child) || sink.child === target);
  const isBack = isDirect && !isIn && sources.every(({ column }) => column === sink.column);
  const ends = sink === undefined ? [] : [isBack ? sink.column + 1 : sink.column];
  const gutters = [...new Set([...sources.map(({ column }) => column + 1), ...ends])];
  const runs = gutters.length > 1 || isIn || sink === undefined;
  const heights = sink ? [sink.child] : sources.map((source) => source.child);
  const height =
    heights.reduce((sum, one) => sum + space.heightOf(one), 0) / Math.max(1, heights.length);
  const highway = runs ? (height < 0.5 ? "top" : "bottom") : undefined;
  const own = edges.find(({ from, lines }) => from === space.path && lines.length > 0);
  return { target, sources, isIn, own, sink, isBack, gutters, highway };
}

/**
 * Assigns intervals to the fewest possible tracks, such that no two intervals on a track touch (greedy interval
 * colouring).
 */
export function tracksFor(
  intervals: readonly { readonly low: number; readonly high: number }[],
): readonly number[] {
  const order = intervals.map((_one, at) => at);
  order.sort((a, b) => (intervals[a]?.low ?? 0) - (intervals[b]?.low ?? 0));
  const ends: number[] = [];
  const tracks: number[] = [];
  for (const at of order) {
    const { low, high } = intervals[at] ?? { low: 0, high: 0 };
    const free = ends.findIndex((end) => end < low);
    const track = free < 0 ? ends.length : free;
    ends[track] = high;
    tracks[at] = track;
  }
  return tracks;
}
