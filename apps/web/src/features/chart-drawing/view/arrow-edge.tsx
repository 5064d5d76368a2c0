"use client";

import type { EdgeProps } from "@xyflow/react";
import { cx } from "../../../lib/cx.ts";
import { type Point, pointAlong } from "../../../lib/geometry.ts";
import { ArrowLine, arrowHead, arrowLine } from "../../../ui/arrow-line.tsx";
import { LABEL_LINE } from "../build/node-size.ts";
import type { ArrowFlowEdge } from "./flow-elements.ts";

/** The offset from a label's top left corner to the baseline of its first character. */
const FIRST_LETTER = { x: 1, y: 11 } as const;

export function ArrowEdge({ data }: EdgeProps<ArrowFlowEdge>) {
  if (!data) return null;
  const { points, dots, origin, label, whole, mark, difference } = data;
  return (
    <>
      <g className={cx("arrow", `a-${mark}`, difference && `ad-${difference}`)}>
        {mark === "broken" ? <BrokenLine points={points} /> : <ArrowLine points={points} />}
        {origin && <circle className="head" cx={origin.x} cy={origin.y} r={4.5} />}
        {dots.map(({ x, y }) => (
          <circle key={`${x} ${y}`} className="head" cx={x} cy={y} r={3} />
        ))}
      </g>
      {label && (
        <text
          className={cx(
            "arrow-label",
            `l-${mark}`,
            difference && `ld-${difference}`,
            whole && "l-cut",
          )}
        >
          {whole !== undefined && <title>{whole}</title>}
          {label.lines.map((line, at) => {
            const y = label.box.y + FIRST_LETTER.y + at * LABEL_LINE;
            return (
              <tspan key={y} x={label.box.x + FIRST_LETTER.x} y={y}>
                {line}
              </tspan>
            );
          })}
        </text>
      )}
    </>
  );
}

/** How far along its route a broken arrow (one whose step threw) is cut, as a fraction. */
const BREAK_AT = 0.55;

/** Draws a transition whose step threw: a red line up to a cross, then a dotted line. */
function BrokenLine({ points }: { readonly points: readonly Point[] }) {
  const cut = pointAlong(points, BREAK_AT);
  const line = arrowLine(points);
  return (
    <>
      <path className="rest" d={line} />
      <path className="rest-head" d={arrowHead(points)} />
      <path className="line" d={line} pathLength={1} style={{ strokeDasharray: `${BREAK_AT} 1` }} />
      <path
        d={`M${cut.x - 3.5} ${cut.y - 3.5}l7 7m0-7-7 7`}
        className="stroke-red"
        strokeWidth={1.3}
        strokeLinecap="round"
      />
    </>
  );
}
