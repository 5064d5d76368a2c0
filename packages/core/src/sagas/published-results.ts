import { assign } from "xstate";
import type { MachineLogic } from "../charts/logic.ts";
import { markPureLogic } from "../charts/pure-logic.ts";
import type { JsonObject } from "../kernel/json.ts";
import { InvalidSagaError } from "./errors.ts";
import { NAMES_RESULTS_MARK } from "./saga-names.ts";
import { isBetweenRounds, type SagaStage } from "./saga-stage.ts";

/** The logic of a saga with `publishResults`. */
export const PUBLISHED_RESULTS_LOGIC: MachineLogic = {
  actions: { [NAMES_RESULTS_MARK]: assign(markPureLogic(() => ({}))) },
};

/** @throws {InvalidSagaError} unless the option is absent, or lists steps that have a result */
export function checkPublishedResults(names: unknown, stages: readonly SagaStage[]): void {
  if (names === undefined) return;
  if (!Array.isArray(names))
    throw new InvalidSagaError(
      `publishResults must be a list of step names, got ${JSON.stringify(names)}`,
    );
  const known = stages
    .filter((stage) => stage.kind !== "sleep" && !isBetweenRounds(stage))
    .flatMap(({ kind, name, steps }) =>
      kind === "parallel" ? steps.map((one) => one.name) : name,
    );
  const at = names.findIndex((name) => !known.includes(name));
  if (at < 0) return;
  throw new InvalidSagaError(
    `publishResults names '${String(names[at])}', which is not a step with a result (${known.join(", ")})`,
  );
}

/** What the option adds to each final state. */
export function endStateOf(names: readonly string[] | undefined, isCompleted = false): JsonObject {
  if (names === undefined) return {};
  return {
    meta: { publishResults: [...new Set(names)] },
    ...(isCompleted && { entry: [NAMES_RESULTS_MARK] }),
  };
}
