import type { Box } from "@/lib/geometry.ts";
import type { ChartLayout } from "../layout/chart-layout.ts";
import type { ChartMarks } from "../marks/chart-marks.ts";

const FAILED_ENDS: ReadonlySet<string> = new Set(["failed", "compensated", "dead"]);

/**
 * The initial focus of a chart that does not fit its canvas. In order of preference: the selected state, the failed
 * step, the active state, the busiest state of a heat map, the last visited state, the first difference, the start.
 */
export function openingFocus(
  layout: ChartLayout,
  marks: ChartMarks,
  selected?: string,
): Box | undefined {
  const leaves = layout.nodes.filter(({ isContainer }) => !isContainer);
  const visitedMs = (path: string) => marks.states[path]?.lastAt?.getTime() ?? 0;
  const { states = {}, transitions = {} } = marks.differences ?? {};
  const paths = [
    selected,
    failedStepOf(layout, marks),
    ...marks.tokens,
    leaves.find(({ path }) => marks.states[path]?.heat?.share === 1)?.path,
    leaves
      .map(({ path }) => path)
      .filter((path) => visitedMs(path) > 0)
      .sort((one, other) => visitedMs(one) - visitedMs(other))
      .at(-1),
    leaves.find(({ path }) => states[path])?.path,
    layout.edges.find((edge) => edge.transitions.some((id) => transitions[id]))?.to,
    layout.starts[0]?.to,
  ];
  return paths.flatMap((path) => layout.nodes.find((node) => node.path === path)?.box ?? [])[0];
}

/** The state that failed last, once the instance has ended in failure. */
export function failedStepOf(
  { nodes }: ChartLayout,
  { states, tokens }: ChartMarks,
): string | undefined {
  const hasFailed = nodes.some(
    ({ path, kind }) =>
      kind === "final" && tokens.includes(path) && FAILED_ENDS.has(states[path]?.mark ?? ""),
  );
  if (!hasFailed) return undefined;
  const visitedMs = (path: string) => states[path]?.lastAt?.getTime() ?? 0;
  return nodes
    .filter(({ path, kind }) => kind !== "final" && states[path]?.mark === "failed")
    .map(({ path }) => path)
    .sort((one, other) => visitedMs(one) - visitedMs(other))
    .at(-1);
}
