import type { Edge, EdgeProps } from "@xyflow/react";
import { cx } from "@/lib/cx.ts";
import { type Point, towards } from "@/lib/geometry.ts";
import { ARROW_GAP, arrowHead, arrowLine } from "@/ui/arrow-line.tsx";
import { LINE_HEIGHT, TEXT_PX } from "../layout/layout-map.ts";
import type { LineRoute } from "../layout/map-layout.ts";
import type { PathMarks, Pointed } from "../path/path-marks.ts";
import { arrowStyle, type MapArrow, type MapLine } from "../scene/map-lines.ts";

/** The React Flow edge for all event types between two nodes. */
export type LineEdge = Edge<
  {
    readonly line: MapLine;
    readonly route: LineRoute;
    readonly marks: PathMarks | undefined;
    readonly pointed: Pointed | undefined;
    /** Set for a line on the path. */
    readonly onPoint: ((pointed: Pointed | undefined) => void) | undefined;
  },
  "line"
>;

/** A line with two arrows has the first of their styles in this list. Each head keeps its own. */
const PRECEDENCE = ["failed", "warning", "taken", "expected", "rest", "untaken"] as const;

/** A line along ELK's route, with a head for each direction in which events flow. */
export function MapEdge({ data }: EdgeProps<LineEdge>) {
  if (data === undefined) return null;
  const { line, route, marks, pointed, onPoint } = data;
  const { label } = route;
  const { process } = line;
  const processStyle = process && (process.isStalled ? "warning" : "rest");
  const styleOf = (arrow: MapArrow) =>
    marks ? (marks.arrows.get(arrow.id) ?? "untaken") : (processStyle ?? arrowStyle(arrow));
  const lit = line.arrows.filter(({ id }) => pointed?.arrowIds.includes(id));
  const styles = (lit.length > 0 ? lit : line.arrows).map(styleOf);
  const style = PRECEDENCE.find((one) => styles.includes(one));
  const pointsFrom = (id: string) =>
    id === route.start ? route.points : route.points.toReversed();
  const points = pointsFrom(line.from);
  const d = arrowLine(line.arrows.length > 1 ? withStartGap(points) : points);
  const weighted =
    process && !marks ? (process.isStalled ? 2 : 1) + 1.5 * process.weight : undefined;
  return (
    <g>
      <g className={cx(`arrow a-${style}`, pointed && lit.length === 0 && "opacity-25")}>
        <path className="line" d={d} style={{ strokeWidth: lit.length > 0 ? 3 : weighted }} />
      </g>
      {line.arrows.map((arrow) => (
        <g
          key={arrow.id}
          data-arrow={arrow.id}
          data-pointed={lit.includes(arrow)}
          className={cx(
            `arrow a-${styleOf(arrow)}`,
            pointed && !lit.includes(arrow) && "opacity-25",
          )}
        >
          <path className="head" d={arrowHead(pointsFrom(arrow.from))} />
        </g>
      ))}
      {onPoint && (
        <path
          d={d}
          fill="none"
          strokeWidth={10}
          pointerEvents="stroke"
          onPointerEnter={() => onPoint({ arrowIds: line.arrows.map(({ id }) => id), from: "map" })}
          onPointerLeave={() => onPoint(undefined)}
        />
      )}
      {label && process && line.label.some(Boolean) && <rect {...label} className="fill-surface" />}
      {label &&
        line.label.map((text, at) => (
          <text
            // biome-ignore lint/suspicious/noArrayIndexKey: two shortened types can be equal
            key={at}
            x={process ? label.x + label.width / 2 : label.x + 4}
            textAnchor={process && "middle"}
            y={label.y + 11 + at * LINE_HEIGHT}
            style={{ fontSize: TEXT_PX, fill: process && fillOf(at, process.warningRow) }}
            className="drawing-label"
          >
            {text}
          </text>
        ))}
    </g>
  );
}

/** A process line's numbers come first, and then its receivers. */
function fillOf(row: number, warningRow: number): string {
  if (row >= warningRow) return "var(--amber)";
  return row === 0 ? "var(--ink)" : "var(--ink-3)";
}

function withStartGap(points: readonly Point[]): readonly Point[] {
  const [first, second] = points;
  return first && second ? [towards(first, second, ARROW_GAP), ...points.slice(1)] : points;
}
