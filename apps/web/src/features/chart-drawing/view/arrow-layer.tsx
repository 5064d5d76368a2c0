"use client";

import { memo } from "react";
import { cx } from "../../../lib/cx.ts";
import { type Point, pointAlong, roundedPath, segmentsOf } from "../../../lib/geometry.ts";
import { ARROW_GAP, ARROW_RADIUS, arrowHead, arrowLine } from "../../../ui/arrow-line.tsx";
import { GlyphMark } from "../../../ui/glyph.tsx";
import type { ChartLayout, PlacedEdge } from "../layout/chart-layout.ts";
import type { ChartMarks } from "../marks/chart-marks.ts";
import { type ArrowGroup, type ArrowLook, arrowGroups } from "./arrow-groups.ts";
import { ArrowLabels } from "./arrow-labels.tsx";

/**
 * All arrows of a chart in one drawing, taken ones over untaken ones, labels over all. React Flow only pans and zooms it: a chart can
 * have hundreds of nested states, too many for React Flow's nodes and edges. `bench/chart-layout.ts` times a 200-state chart.
 */
export const ArrowLayer = memo(function ArrowLayer(props: {
  readonly layout: ChartLayout;
  readonly marks: ChartMarks;
  /** Whether the chart shows an instance; a chart alone has no untaken arrows. */
  readonly hasInstance: boolean;
}) {
  const { layout, marks, hasInstance } = props;
  return (
    <svg
      className="chart-arrows"
      width={layout.width}
      height={layout.height}
      aria-hidden="true"
      style={{ zIndex: 1 }}
    >
      {layout.separators.map(([from, to]) => (
        <path
          key={`${from.x} ${from.y}`}
          d={`M${from.x} ${from.y}H${to.x}`}
          stroke="var(--line-control)"
          strokeDasharray="5 4"
        />
      ))}
      <StartArrows starts={layout.starts} taken={hasInstance} />
      {arrowGroups(layout, marks).map((group) => (
        <Arrows key={group.key} group={group} />
      ))}
      <ArrowLabels layout={layout} marks={marks} />
    </svg>
  );
});

function Arrows({ group }: { readonly group: ArrowGroup }) {
  const { edges } = group;
  return group.mark === "broken" ? (
    edges.map((edge) => <BrokenArrow key={edge.id} edge={edge} look={group} />)
  ) : (
    <g className={arrowClass(group)}>
      <path className="line" d={edges.map((edge) => drawn(edge).line).join("")} />
      <path className="head" d={edges.map((edge) => drawn(edge).head).join("")} />
    </g>
  );
}

function arrowClass({ mark, difference }: ArrowLook): string {
  return cx("arrow", `a-${mark}`, difference && `ad-${difference}`);
}

interface DrawnArrow {
  readonly line: string;
  readonly head: string;
}

/** Arrows keep their places while what an instance makes of them changes, with each step that is looked at. */
const DRAWN = new WeakMap<PlacedEdge, DrawnArrow>();

function drawn(edge: PlacedEdge): DrawnArrow {
  const known = DRAWN.get(edge);
  if (known) return known;
  const { points, dots } = edge;
  const made = { line: arrowLine(points), head: arrowHead(points) + dots.map(dotPath).join("") };
  DRAWN.set(edge, made);
  return made;
}

const DOT_RADIUS = 3;

function dotPath({ x, y }: Point): string {
  const half = `a${DOT_RADIUS} ${DOT_RADIUS} 0 1 1`; // clockwise as arrowheads are, or an overlap is a hole
  return `M${x - DOT_RADIUS} ${y}${half} ${2 * DOT_RADIUS} 0${half} ${-2 * DOT_RADIUS} 0Z`;
}

/** A transition that never arrived: red up to a cross, and from there what it would have been, dotted. */
function BrokenArrow({ edge, look }: { readonly edge: PlacedEdge; readonly look: ArrowLook }) {
  const { points, dots } = edge;
  const cut = pointAlong(points, 0.55);
  const [first, second] = split(points, cut);
  return (
    <g className={arrowClass(look)}>
      <path className="rest" d={roundedPath(second, ARROW_RADIUS, ARROW_GAP)} />
      <path className="rest-head" d={arrowHead(points)} />
      <path className="line" d={roundedPath(first, ARROW_RADIUS)} />
      <GlyphMark name="x" x={cut.x - 7} y={cut.y - 7} size={14} className="text-red" />
      <path className="head" d={dots.map(dotPath).join("")} />
    </g>
  );
}

function split(
  points: readonly Point[],
  cut: Point,
): readonly [readonly Point[], readonly Point[]] {
  const at = segmentsOf(points).findIndex(
    ([a, b]) =>
      cut.x >= Math.min(a.x, b.x) - 0.01 &&
      cut.x <= Math.max(a.x, b.x) + 0.01 &&
      cut.y >= Math.min(a.y, b.y) - 0.01 &&
      cut.y <= Math.max(a.y, b.y) + 0.01,
  );
  return [
    [...points.slice(0, at + 1), cut],
    [cut, ...points.slice(at + 1)],
  ];
}

const START_RADIUS = 4.5;

/** What is entered by default, at first and in each container: a filled dot with a line from it. */
function StartArrows(props: { readonly starts: ChartLayout["starts"]; readonly taken: boolean }) {
  const { starts, taken } = props;
  return (
    <g className={`arrow a-${taken ? "visited" : "rest"}`}>
      {starts.map(({ to, at }) => (
        <circle key={to} cx={at.x} cy={at.y} r={START_RADIUS} fill="var(--ink-2)" />
      ))}
      <path className="line" d={starts.map(({ points }) => arrowLine(points)).join("")} />
      <path className="head" d={starts.map(({ points }) => arrowHead(points)).join("")} />
      {starts.flatMap(({ to, dots }) =>
        dots.map((dot) => (
          <circle
            key={`${to} ${dot.x} ${dot.y}`}
            cx={dot.x}
            cy={dot.y}
            r={DOT_RADIUS}
            fill="var(--ink-2)"
          />
        )),
      )}
    </g>
  );
}
