import type { Chart } from "../charts/chart.ts";
import { parseChart } from "../charts/parse-chart.ts";
import { indexStates } from "../charts/state-index.ts";
import { SagascopeError } from "../kernel/errors.ts";
import type { DeclaredNames } from "../kernel/redaction/declared-names.ts";
import { commandField } from "./chart-requests.ts";
import { counterFieldsOf } from "./saga-labels.ts";
import { sagaModelOf } from "./saga-model.ts";
import { COMPENSATION_PREFIX, SAGA_STATES } from "./saga-names.ts";

/** The names in a chart that masking must not take for names of secrets. An invalid chart has none. */
export function declaredNamesOf(definition: unknown): DeclaredNames {
  try {
    return namesIn(parseChart(definition));
  } catch (error) {
    if (error instanceof SagascopeError) return { steps: [], stages: [], fields: [], others: [] };
    throw error;
  }
}

function namesIn(chart: Chart): DeclaredNames {
  const { steps = [] } = sagaModelOf(chart) ?? {};
  const services = indexStates(chart).all.flatMap(({ state }) => state.invoke ?? []);
  return {
    steps: steps.flatMap(({ name }) => [name, `${COMPENSATION_PREFIX}${name}`]),
    stages: [
      SAGA_STATES.steps,
      SAGA_STATES.compensating,
      ...steps.flatMap(({ group }) => group ?? []),
    ],
    fields: steps.flatMap(({ name, kind }) => [
      ...counterFieldsOf(name),
      ...(kind === "request" ? [commandField(name, false), commandField(name, true)] : []),
    ]),
    others: [chart.id, ...services.map(({ src }) => src)],
  };
}
