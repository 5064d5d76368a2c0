import { cx } from "../lib/cx.ts";
import { knownRuns, runPath, type TrendValue } from "./trend-runs.ts";

const WIDTH = 150;
const PAD = 2.5;

/**
 * A decorative area chart beside a number, in the current colour and at full width. Missing samples leave gaps in the
 * line.
 */
export function Sparkline(props: {
  readonly values: readonly TrendValue[];
  readonly height?: number;
  /** The bottom of the scale. Defaults to the minimum value, so that a flat line stays at the bottom. */
  readonly from?: number;
  readonly className?: string;
}) {
  const { values, height = 26, from } = props;
  if (values.length < 2) return <div style={{ height }} className={props.className} />;
  const { line, area } = sparkPaths(values, height, from);
  return (
    <svg
      viewBox={`0 0 ${WIDTH} ${height}`}
      height={height}
      preserveAspectRatio="none"
      aria-hidden="true"
      className={cx("block w-full", props.className)}
    >
      <path d={area} fill="currentColor" opacity=".12" />
      <path
        d={line}
        fill="none"
        stroke="currentColor"
        strokeWidth="1.25"
        vectorEffect="non-scaling-stroke"
      />
    </svg>
  );
}

/** The line and area paths in a box of 150 × `height`, with one subpath per run of known values. */
function sparkPaths(values: readonly TrendValue[], height: number, from?: number) {
  const known = values.filter((value) => value !== null);
  const low = from ?? Math.min(...known);
  const span = Math.max(...known) - low;
  const yOf = (value: number) =>
    height - PAD - (span === 0 ? 0 : (value - low) / span) * (height - 2 * PAD);
  const pieces = knownRuns(values).map((run) =>
    runPath(run, WIDTH / (values.length - 1), yOf, WIDTH),
  );
  return {
    line: pieces.map(({ line }) => line).join(""),
    area: pieces
      .map(({ line, fromX, toX }) => `${line}L${toX} ${height}L${fromX} ${height}Z`)
      .join(""),
  };
}
