import { type Edge, EdgeLabelRenderer, type EdgeProps } from "@xyflow/react";
import { cx } from "@/lib/cx.ts";
import { type Point, towards } from "@/lib/geometry.ts";
import { ARROW_GAP, arrowHead, arrowLine } from "@/ui/arrow-line.tsx";
import { LINE_HEIGHT, TEXT_PX } from "../layout/layout-map.ts";
import type { LineRoute } from "../layout/map-layout.ts";
import { NUMBER_RADIUS } from "../layout/place-numbers.ts";
import type { PathMarks } from "../path/path-marks.ts";
import { arrowStyle, type MapArrow, type MapLine } from "../scene/map-lines.ts";
import { StepNumber } from "./step-number.tsx";

/** The React Flow edge for all event types between two nodes. */
export type LineEdge = Edge<
  {
    readonly line: MapLine;
    readonly route: LineRoute;
    readonly marks: PathMarks | undefined;
    readonly step:
      | { readonly number: number; readonly at: Point; readonly hasFailed: boolean }
      | undefined;
    readonly isFaint: boolean;
  },
  "line"
>;

/** A line with two arrows has the first of their styles in this list. Each head keeps its own. */
const PRECEDENCE = ["failed", "warning", "taken", "expected", "rest", "untaken"] as const;

/** A line along ELK's route, with a head for each direction in which events flow. */
export function MapEdge({ data }: EdgeProps<LineEdge>) {
  if (data === undefined) return null;
  const { line, route, marks, step, isFaint } = data;
  const { label } = route;
  const styleOf = (arrow: MapArrow) =>
    marks ? (marks.arrows.get(arrow.id)?.style ?? "untaken") : arrowStyle(arrow);
  const style = PRECEDENCE.find((one) => line.arrows.map(styleOf).includes(one));
  const pointsFrom = (id: string) =>
    id === route.start ? route.points : route.points.toReversed();
  const points = pointsFrom(line.from);
  return (
    <g className={cx(isFaint && "opacity-25")}>
      <g className={`arrow a-${style}`}>
        <path
          className="line"
          d={arrowLine(line.arrows.length > 1 ? withStartGap(points) : points)}
        />
      </g>
      {line.arrows.map((arrow) => (
        <g key={arrow.id} data-arrow={arrow.id} className={`arrow a-${styleOf(arrow)}`}>
          <path className="head" d={arrowHead(pointsFrom(arrow.from))} />
        </g>
      ))}
      {label &&
        line.label.map((text, at) => (
          <text
            // biome-ignore lint/suspicious/noArrayIndexKey: two shortened types can be equal
            key={at}
            x={label.x + 4}
            y={label.y + 11 + at * LINE_HEIGHT}
            style={{ fontSize: TEXT_PX }}
            className="drawing-label"
          >
            {text}
          </text>
        ))}
      {step && !isFaint && (
        <EdgeLabelRenderer>
          <span
            aria-hidden="true"
            className="absolute z-3 flex"
            style={{ left: step.at.x - NUMBER_RADIUS, top: step.at.y - NUMBER_RADIUS }}
          >
            <StepNumber number={step.number} hasFailed={step.hasFailed} />
          </span>
        </EdgeLabelRenderer>
      )}
    </g>
  );
}

function withStartGap(points: readonly Point[]): readonly Point[] {
  const [first, second] = points;
  return first && second ? [towards(first, second, ARROW_GAP), ...points.slice(1)] : points;
}
