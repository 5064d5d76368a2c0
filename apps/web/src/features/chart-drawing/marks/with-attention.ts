import type { ChartGraph } from "@sagascope/core/internal/charts";
import { indexChart } from "./chart-index.ts";
import type { ChartMarks } from "./chart-marks.ts";

/**
 * Show on the tokens what the server says of the whole instance: it knows calls that gave up and what is late, which the chart
 * alone does not tell. Of parallel regions only those are marked that can be the reason.
 */
export function withAttention(
  graph: ChartGraph,
  marks: ChartMarks,
  attention: "stuck" | "overdue" | undefined,
): ChartMarks {
  if (attention === undefined) return marks;
  const hasLateTimer = marks.tokens.some((path) => marks.states[path]?.mark === "overdue");
  if (attention === "overdue" && hasLateTimer) return marks;
  const held = heldTokens(graph, marks, attention).flatMap((path) => {
    const mark = marks.states[path];
    return mark ? [[path, { ...mark, mark: attention }] as const] : [];
  });
  return { ...marks, states: { ...marks.states, ...Object.fromEntries(held) } };
}

/** Those that wait for a call or, to be overdue, a timer; if none does, all that have not ended. */
function heldTokens(
  graph: ChartGraph,
  marks: ChartMarks,
  attention: "stuck" | "overdue",
): readonly string[] {
  const index = indexChart(graph);
  const waits = (path: string) =>
    (index.state(path)?.invokes.length ?? 0) > 0 ||
    (attention === "overdue" && marks.states[path]?.timer?.running === true);
  const open = marks.tokens.filter((path) => index.state(path)?.kind !== "final");
  const waiting = open.filter((path) => index.withAncestors(path).some(waits));
  if (waiting.length > 0) return waiting;
  // The end of a container that nothing leads out of is where an instance is stuck.
  return open.length > 0 ? open : marks.tokens;
}
