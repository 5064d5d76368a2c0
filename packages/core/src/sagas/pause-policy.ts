import type { MachineLogic } from "../charts/logic.ts";
import { isProgrammingError } from "../kernel/unknown-outcome.ts";
import { InvalidSagaError } from "./errors.ts";

/**
 * Convert a saga's `pauseOn` option to logic. It is not part of the chart, so it also applies to instances that are
 * already running.
 */
export function pauseLogic(
  pauseOn: "programming-error" | MachineLogic["pauseOn"],
): Pick<MachineLogic, "pauseOn"> {
  if (pauseOn === undefined) return {};
  if (pauseOn === "programming-error") return { pauseOn: isProgrammingError };
  if (typeof pauseOn === "function") return { pauseOn };
  throw new InvalidSagaError(
    `pauseOn must be 'programming-error' or a function, got ${JSON.stringify(pauseOn)}`,
  );
}
