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

/** Convert a saga's `unrecognizedErrors` option to logic. Like `pauseOn`, it also applies to running instances. */
export function unrecognizedErrorLogic(option: unknown): Pick<MachineLogic, "unrecognizedErrors"> {
  if (option === undefined || option === "assume-no-effect") return {};
  if (option === "unknown") return { unrecognizedErrors: option };
  throw new InvalidSagaError(
    `unrecognizedErrors must be 'unknown' or 'assume-no-effect', got ${JSON.stringify(option)}`,
  );
}
