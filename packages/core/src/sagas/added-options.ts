import type { Chart } from "../charts/chart.ts";
import { mapReferences } from "../charts/xstate/map-references.ts";

/**
 * The step options that a saga's current chart has and its stored chart lacks. These options are compiled into the
 * chart, so they do not apply to instances that run on the stored chart.
 */
export function addedOptionsOf(stored: Chart, chart: Chart): readonly string[] {
  if (!("results" in chart.context && "compensated" in chart.context)) return [];
  const before = optionsOf(stored);
  return [...optionsOf(chart)].filter((option) => !before.has(option));
}

function optionsOf(chart: Chart): ReadonlySet<string> {
  const options = new Set<string>();
  for (const [step, { meta }] of Object.entries(chart.states?.compensating?.states ?? {})) {
    options.add(`'compensate' of step '${step}'`);
    if (meta?.compensateOnFailure) options.add(`'compensateOnFailure' of step '${step}'`);
  }
  mapReferences(chart, (reference) => {
    const [, step, kind] = /^(.+)(When|RetryCanRetry)$/.exec(reference.type) ?? [];
    if (step !== undefined)
      options.add(`'${kind === "When" ? "when" : "retry"}' of step '${step}'`);
    return reference;
  });
  return options;
}
