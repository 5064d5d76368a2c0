import type { ChartGraph } from "@sagascope/core/internal/charts";
import { indexChart } from "./chart-index.ts";
import type { ChartMarks } from "./chart-marks.ts";

/**
 * Applies the server's stuck or overdue status to the active states. The chart alone cannot show that a call stopped
 * retrying or that an instance is late. Among parallel regions, only those that could be the cause are marked.
 */
export function withAttention(
  graph: ChartGraph,
  marks: ChartMarks,
  attention: "stuck" | "overdue" | undefined,
): ChartMarks {
  if (attention === undefined) return marks;
  const hasLateTimer = marks.tokens.some((path) => marks.states[path]?.mark === "overdue");
  if (attention === "overdue" && hasLateTimer) return marks;
  const blocked = blockedStates(graph, marks, attention).flatMap((path) => {
    const mark = marks.states[path];
    return mark ? [[path, { ...mark, mark: attention }] as const] : [];
  });
  return { ...marks, states: { ...marks.states, ...Object.fromEntries(blocked) } };
}

/**
 * The active states that wait for a service call or, for `overdue`, a timer. If there are none, all active states that
 * are not final.
 */
function blockedStates(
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
  // If every active state is final, the instance is stuck in a finished container that has no outgoing transition.
  return open.length > 0 ? open : marks.tokens;
}
