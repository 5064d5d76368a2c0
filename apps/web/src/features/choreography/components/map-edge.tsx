import type { Edge, EdgeProps } from "@xyflow/react";
import { cx } from "@/lib/cx.ts";
import { ArrowLine } from "@/ui/arrow-line.tsx";
import { LINE_HEIGHT } from "../layout/layout-map.ts";
import type { PlacedBundle } from "../layout/map-layout.ts";

/** The React Flow edge for all event types from one node to another. */
export type BundleEdge = Edge<
  { readonly placed: PlacedBundle; readonly isTouched: boolean; readonly isFaint: boolean },
  "bundle"
>;

/** An edge along ELK's route, which avoids nodes and labels. Its label lists the most frequent event types. */
export function MapEdge({ data }: EdgeProps<BundleEdge>) {
  if (data === undefined) return null;
  const { placed, isTouched, isFaint } = data;
  const { bundle, label, lines, points } = placed;
  const appearance = isTouched && bundle.look === "rest" ? "visited" : bundle.look;
  return (
    <>
      <g data-arrow={bundle.id} className={cx("arrow", `a-${appearance}`, isFaint && "opacity-35")}>
        <ArrowLine points={points} />
      </g>
      {label &&
        lines.map(({ text, count }, at) => (
          <text
            // biome-ignore lint/suspicious/noArrayIndexKey: the type cannot be the key, because one type can occur on two topics
            key={at}
            x={label.x + 4}
            y={label.y + 11 + at * LINE_HEIGHT}
            className={cx("drawing-label", isFaint ? "fill-ink-3!" : LABEL_FILLS[bundle.look])}
          >
            {text}
            <tspan dx={6} className="fill-ink-3">
              {count}
            </tspan>
          </text>
        ))}
    </>
  );
}

const LABEL_FILLS = {
  failed: "fill-red!",
  warning: "fill-amber!",
  rest: undefined,
  untaken: undefined,
} as const;
