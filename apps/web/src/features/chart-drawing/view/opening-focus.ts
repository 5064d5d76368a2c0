import type { Box } from "@/lib/geometry.ts";
import type { ChartLayout } from "../layout/chart-layout.ts";
import type { ChartMarks } from "../marks/chart-marks.ts";

/** What a chart that does not fit opens on: the selected state, the active one, the fullest of a heat map, the last one visited, the first difference, or its start. */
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
