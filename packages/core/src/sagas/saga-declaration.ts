import type { MachineLogic } from "../charts/logic.ts";
import type { JsonObject } from "../kernel/json.ts";
import type { Conditions } from "./conditions.ts";
import type { SagaStage } from "./saga-stage.ts";
import type { SagaEvents } from "./step-events.ts";

/** A saga's complete definition. */
export interface SagaDeclaration extends SagaEvents {
  readonly version: string | undefined;
  readonly startEvent: string | undefined;
  /** The JSON Schema of the input, for documents and the console. */
  readonly inputSchema: JsonObject | undefined;
  readonly stages: readonly SagaStage[];
  readonly conditions: Conditions;
  readonly keys: MachineLogic["keys"];
  readonly onFailure: readonly string[];
  readonly publishResults: readonly string[] | undefined;
  readonly undoWithinMs: number | undefined;
}
