import type { Chart } from "../charts/chart.ts";
import { transitionEventType } from "../charts/graph.ts";
import { UNDONE_ENDING } from "../charts/publish-declaration.ts";
import { START_EVENT } from "../envelope/event-names.ts";
import type { JsonObject } from "../kernel/json.ts";
import { namedStepsOf, type SagaModel, sagaModelOf } from "../sagas/saga-model.ts";
import { SAGA_STATES, stepEventType } from "../sagas/saga-names.ts";
import { partOf } from "../schemas/resolve-schema.ts";
import { declaredSchemas, schemaFor } from "./declared-schemas.ts";
import { SAGA_EVENT_OF } from "./extensions.ts";
import { titleOf } from "./schema-titles.ts";

const TEXT = { type: "string" };
const NO_DATA = { type: "object", description: "The event has no data.", maxProperties: 0 };

const FAILURE = {
  title: "SagaFailure",
  description: "Why the saga failed; null if it did not.",
  type: ["object", "null"],
  required: ["step", "reason", "type", "message"],
  properties: {
    step: TEXT,
    reason: {
      title: "SagaFailureReason",
      description: "The kind of failure",
      type: "string",
      enum: ["error", "timeout", "rejected", "compensation", "cancelled"],
    },
    type: { ...TEXT, description: "The error's name." },
    message: TEXT,
    code: TEXT,
    data: { description: "The data of the failure reply or the rejecting event." },
    child: { description: "The deepest failure, if the step ran a child saga." },
  },
};

const CANCELLATION = {
  title: "SagaCancellation",
  description: "Present if the saga accepted a cancellation.",
  type: "object",
  required: ["step"],
  properties: { step: TEXT, reason: TEXT },
};

/** The data schemas of a saga's step and end events, by type. Empty for any other chart. */
export function sagaEventData(chart: Chart): ReadonlyMap<string, JsonObject> {
  const model = sagaModelOf(chart);
  if (model === undefined) return new Map();
  const mark = { [SAGA_EVENT_OF]: chart.id };
  const { completed, failed, compensationFailed } = SAGA_STATES;
  const context = { ...contextSchema(chart, model), ...mark };
  return new Map<string, JsonObject>([
    ...model.steps.flatMap(({ name }) =>
      ["completed", "skipped", "compensated"].map(
        (what) => [stepEventType(chart.id, name, what), { ...NO_DATA, ...mark }] as const,
      ),
    ),
    ...[completed, failed, compensationFailed, UNDONE_ENDING].map(
      (state) => [transitionEventType(chart.id, state), context] as const,
    ),
  ]);
}

/**
 * The input's fields and the results have no types and are optional, because masking can leave out any part of them. Steps are
 * not enumerated, because adding one would then be a breaking change.
 */
function contextSchema(chart: Chart, model: SagaModel): JsonObject {
  const { startEvent = START_EVENT, publishResults } = model;
  const { declared } = schemaFor(declaredSchemas(chart), startEvent);
  const named = (names: readonly string[]) => ({
    properties: Object.fromEntries(names.map((name) => [name, {}])),
  });
  const inputs = Object.keys(partOf(declared?.properties));
  const stepNames = (description: string) => ({ type: "array", description, items: TEXT });
  return {
    type: "object",
    // Users' baselines contain this text, so rewording it would be reported as a change.
    description: `${publishResults ? "How the saga ended, with secrets masked." : "The saga's context, with secrets masked. Fields that are not listed here are internal."} If it is too large, the attribute 'omitted' names the fields that were left out.`,
    required: ["results", "compensated"],
    properties: {
      input: {
        title: titleOf(`${chart.id} input`),
        description: "The input that the saga started with.",
        ...(inputs.length > 0 && named(inputs)),
      },
      results: {
        title: titleOf(`${chart.id} results`),
        description: publishResults
          ? "The results that the saga names in 'publishResults', if their steps completed."
          : "The result of each completed step.",
        type: "object",
        ...named(publishResults ?? namedStepsOf(model).map(({ name }) => name)),
      },
      compensated: stepNames("The steps that were compensated."),
      skipped: stepNames("The steps whose condition was false."),
      error: FAILURE,
      cancellation: CANCELLATION,
    },
  };
}
