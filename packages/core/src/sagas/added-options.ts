import type { Chart } from "../charts/chart.ts";
import { sagaModelOf } from "./saga-model.ts";

/**
 * The step options that a saga's current chart has and its stored chart lacks. These options are compiled into the
 * chart, so they do not apply to instances that run on the stored chart.
 */
export function addedOptionsOf(stored: Chart, chart: Chart): readonly string[] {
  const before = optionsOf(stored);
  return [...optionsOf(chart)].filter((option) => !before.has(option));
}

function optionsOf(chart: Chart): ReadonlySet<string> {
  const { steps = [], compensations = [] } = sagaModelOf(chart) ?? {};
  const options = new Set<string>();
  for (const { step, isOnFailure } of compensations) {
    options.add(`'compensate' of step '${step}'`);
    if (isOnFailure) options.add(`'compensateOnFailure' of step '${step}'`);
  }
  for (const { name, choiceState, retryState, isReadOnly } of steps) {
    if (isReadOnly) options.add(`'readOnly' of step '${name}'`);
    if (choiceState !== undefined) options.add(`'when' of step '${name}'`);
    if (retryState !== undefined) options.add(`'retry' of step '${name}'`);
  }
  return options;
}
