import type { JsonObject } from "../kernel/json.ts";
import type { Conditions } from "./conditions.ts";
import { stepEventType } from "./saga-names.ts";
import type { SagaStage } from "./saga-stage.ts";

/** A saga's complete definition. */
export interface SagaDeclaration {
  readonly name: string;
  readonly version: string | undefined;
  readonly startEvent: string | undefined;
  readonly stages: readonly SagaStage[];
  readonly conditions: Conditions;
  readonly onFailure: readonly string[];
}

/** The `meta` of a transition that publishes `<saga>.<step>.<what>`. */
export function announce(
  { name }: SagaDeclaration,
  step: { readonly name: string },
  what: string,
): JsonObject {
  return { publish: { type: stepEventType(name, step.name, what) } };
}
