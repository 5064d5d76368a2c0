import { chartGraph } from "../charts/graph.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { BUDGET_MAX_MS, timeBudgetMs } from "../charts/time-budget.ts";
import { hasLimits } from "../projects/machine-versions.ts";
import type { MachineDefinition } from "../projects/project.ts";
import { sagaModelOf } from "../sagas/saga-model.ts";
import { nextRoundState } from "../sagas/saga-names.ts";
import { hasOneCall } from "../sagas/step-facts.ts";
import { effectPolicyOf, longestCallMs, REQUESTS_WITH_LOOKUP } from "./effect-policy.ts";

/**
 * The longest that an instance can take, given its chart's timers, its logic's retries and its project's service
 * policies. Undefined if there is no such bound.
 *
 * @throws {InvalidChartError} if the chart is malformed
 */
export function timeBudgetOf(machine: MachineDefinition): number | undefined {
  if (Object.values(machine.services ?? {}).some(hasLimits)) return undefined; // a limited call may be queued indefinitely
  const { chart, logic, services } = machine;
  if (logic.itemGroups !== undefined) return undefined; // a list may have any length
  if (logic.children !== undefined) return undefined; // a child has its own budget
  const graph = chartGraph(parseChart(chart));
  const answered = new Set(
    graph.transitions.filter(({ kind }) => kind === "error").map(({ event }) => event),
  );
  const saga = sagaModelOf(parseChart(chart));
  const budgetMs = timeBudgetMs(graph, {
    waits: logic.waits ?? {},
    loops: new Map(
      saga?.steps.flatMap(({ state, rounds }) =>
        rounds ? [[nextRoundState(state), { timesMax: rounds }]] : [],
      ),
    ),
    callMs: ({ id, src }) =>
      (logic.keys?.[id]?.lookup ? REQUESTS_WITH_LOOKUP : 1) *
      longestCallMs(
        effectPolicyOf(
          {
            declared: services?.[src],
            retry: logic.retries?.[src],
            timeoutMs: logic.timeouts?.[src],
            ...(hasOneCall(saga?.calls.get(id) ?? {}) && logic.steps?.[id]),
          },
          answered.has(`error.platform.${id}`),
        ),
      ),
  });
  const pendingMs = [...(saga?.calls.values() ?? [])].map(
    ({ name, rounds = 1 }) => rounds * (logic.keys?.[name]?.pending?.limitMs ?? 0),
  );
  const totalMs = pendingMs.reduce((sum, ms) => sum + ms, budgetMs ?? Infinity);
  return totalMs <= BUDGET_MAX_MS ? totalMs : undefined;
}
