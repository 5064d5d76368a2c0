import type { Chart, ChartState } from "../charts/chart.ts";
import type { JsonObject } from "../kernel/json.ts";

/** A step whose code may read a result that instances of an earlier chart do not have. */
export interface MissingResult {
  readonly step: string;
  readonly result: string;
}

/**
 * Find the first step that could read a result that instances of the earlier charts lack when they reach it, because
 * another step was added or moved before it. Undefined if there is none, or if the chart is not a saga.
 */
export function findMissingResult(
  earlier: readonly Chart[],
  chart: Chart,
): MissingResult | undefined {
  const known = earlier.map(resultsBeforeSteps);
  for (const [step, results] of resultsBeforeSteps(chart)) {
    if (!known.every((one) => one.has(step))) continue;
    const result = results.find((name) => !known.some((one) => one.get(step)?.includes(name)));
    if (result !== undefined) return { step, result };
  }
  return undefined;
}

/**
 * For each step that runs user code, the results available to it. Relies on the builder writing its stages in order.
 */
function resultsBeforeSteps({ states, context }: Chart): ReadonlyMap<string, readonly string[]> {
  const before = new Map<string, readonly string[]>();
  if (!("results" in context && "compensated" in context)) return before;
  const results: string[] = [];
  for (const [name, stage] of Object.entries(states?.steps?.states ?? {})) {
    const inner = statesIn(stage);
    const calls = inner.flatMap(({ invoke = [] }) => invoke.map(({ id }) => id));
    const waits = inner
      .flatMap(({ on = {} }) => Object.values(on).flat())
      .flatMap(({ actions = [] }) => actions.filter(({ type }) => type === "sagaReceive"))
      .map(({ params }) => String((params as JsonObject | undefined)?.step));
    const compensated = waits.filter((step) => states?.compensating?.states?.[step] !== undefined);
    const computedSleep = stage.entry === undefined ? [] : [name];
    for (const step of [...calls, ...compensated, ...computedSleep]) before.set(step, [...results]);
    results.push(...calls, ...waits);
  }
  return before;
}

function statesIn(state: ChartState): readonly ChartState[] {
  return [state, ...Object.values(state.states ?? {}).flatMap(statesIn)];
}
