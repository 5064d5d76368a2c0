import type { Chart } from "../charts/chart.ts";
import { changeOfResult } from "./changed-steps.ts";
import { type ModelStep, namedStepsOf, sagaModelOf } from "./saga-model.ts";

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

/** The first result of a saga that instances of its stored chart lack, or have in another shape. A parent may read any. */
export function findChangedResult(stored: Chart, chart: Chart): string | undefined {
  const { steps = [] } = sagaModelOf(stored) ?? {};
  return namedStepsOf(sagaModelOf(chart) ?? { steps: [] }).find((step) => {
    const before = steps.find(({ name }) => name === step.name);
    return step.kind !== "sleep" && (before === undefined || changeOfResult(before, step));
  })?.name;
}

/** For each step that runs user code, the results available to it. */
function resultsBeforeSteps(chart: Chart): ReadonlyMap<string, readonly string[]> {
  const { steps = [] } = sagaModelOf(chart) ?? {};
  const resultsBefore = (step: ModelStep): readonly string[] =>
    namedStepsOf({ steps: steps.slice(0, steps.indexOf(step)) })
      .filter(
        ({ kind, group }) => kind !== "sleep" && (group === undefined || group !== step.group),
      )
      .map(({ name }) => name);
  return new Map(steps.filter(runsUserCode).map((step) => [step.name, resultsBefore(step)]));
}

function runsUserCode(step: ModelStep): boolean {
  if (step.kind === "request" || step.choiceState !== undefined) return true;
  if (step.timer !== undefined && step.timer.delayMs === undefined) return true;
  return "src" in step || step.compensation !== undefined;
}
