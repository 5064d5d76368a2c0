/** `null` means that no sample was recorded. */
export type TrendValue = number | null;

/** Consecutive values that are either all known or all missing. */
interface TrendRun {
  /** The index of the first value. */
  readonly from: number;
  /** The known values; empty for a gap. */
  readonly values: readonly number[];
  readonly length: number;
}

/** Split a trend into alternating runs of known values and gaps. */
function trendRuns(values: readonly TrendValue[]): readonly TrendRun[] {
  const runs: { from: number; values: number[]; length: number }[] = [];
  values.forEach((value, at) => {
    const last = runs.at(-1);
    const isSame = last !== undefined && (value === null) === (last.values.length === 0);
    const run = isSame ? last : { from: at, values: [], length: 0 };
    if (!isSame) runs.push(run);
    run.length += 1;
    if (value !== null) run.values.push(value);
  });
  return runs;
}

export function knownRuns(values: readonly TrendValue[]): readonly TrendRun[] {
  return trendRuns(values).filter((run) => run.values.length > 0);
}

export function gapsOf(values: readonly TrendValue[]): readonly TrendRun[] {
  return trendRuns(values).filter((run) => run.values.length === 0);
}

/**
 * The SVG path of a run of consecutive known values. A lone value becomes a short dash, because a single point would be
 * invisible.
 *
 * @param step - the horizontal distance between two values
 * @param width - the chart's width, to which the path is clamped
 */
export function runPath(
  { from, values }: TrendRun,
  step: number,
  yOf: (value: number) => number,
  width: number,
): { readonly line: string; readonly fromX: number; readonly toX: number } {
  const xOf = (at: number) => Math.min(width, Math.max(0, at * step));
  const [alone] = values;
  if (values.length === 1 && alone !== undefined) {
    const [fromX, toX] = [xOf(from - DASH_SHARE / 2), xOf(from + DASH_SHARE / 2)];
    return { line: `M${round(fromX)} ${round(yOf(alone))}H${round(toX)}`, fromX, toX };
  }
  const points = values.map((value, at) => `${round(xOf(from + at))} ${round(yOf(value))}`);
  return {
    line: `M${points.join("L")}`,
    fromX: xOf(from),
    toX: xOf(from + values.length - 1),
  };
}

/** A dash's width as a fraction of `step`, so that it does not touch its neighbours. */
const DASH_SHARE = 0.8;

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
