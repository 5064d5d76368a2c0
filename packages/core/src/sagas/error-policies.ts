import type { MachineLogic } from "../charts/logic.ts";
import { isNonRetryable } from "../kernel/retry-errors.ts";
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

/**
 * The errors that pause a saga at a step, instead of failing it, once the step's attempts are exhausted.
 * `retryable-error` is anything but a `NonRetryableError`, and includes timeouts.
 */
export type PauseOn = keyof typeof PAUSE_TESTS | ((error: unknown) => boolean);

const PAUSE_TESTS = {
  "retryable-error": (error: unknown): boolean => !isNonRetryable(error),
  "programming-error": isProgrammingError,
  "any-error": (): boolean => true,
} as const;

/** Whether a `pauseOn` is one of the named policies, as opposed to a user's function. */
export function isNamedPauseTest(test: unknown): boolean {
  return Object.values<unknown>(PAUSE_TESTS).includes(test);
}

export function pausesOnAnyError(pauseOn: MachineLogic["pauseOn"]): boolean {
  return pauseOn === PAUSE_TESTS["any-error"];
}

export function pausesOnOutage(pauseOn: MachineLogic["pauseOn"]): boolean {
  return pauseOn === PAUSE_TESTS["retryable-error"];
}

/** @throws {InvalidSagaError} if the `pauseOn` of a step, or of the defaults, is invalid */
export function pauseTestOf(option: string, pauseOn: PauseOn | undefined): MachineLogic["pauseOn"] {
  if (pauseOn === undefined || typeof pauseOn === "function") return pauseOn;
  if (Object.hasOwn(PAUSE_TESTS, pauseOn)) return PAUSE_TESTS[pauseOn];
  throw new InvalidSagaError(
    `${option} must be '${Object.keys(PAUSE_TESTS).join("', '")}' or a function, got ${JSON.stringify(pauseOn)}`,
  );
}

/** Convert a saga's `unrecognizedErrors` option to logic. Like `pauseOn`, it also applies to running instances. */
export function unrecognizedErrorLogic(option: unknown): Pick<MachineLogic, "unrecognizedErrors"> {
  if (option === undefined) return {};
  if (option === "unknown" || option === "assume-no-effect") return { unrecognizedErrors: option };
  throw new InvalidSagaError(
    `unrecognizedErrors must be 'unknown' or 'assume-no-effect', got ${JSON.stringify(option)}`,
  );
}

/** Whether a step, or its saga, names a policy that pauses on a bug. A function of the error cannot be passed to a child. */
export function pausesOnBugs({ pauseOn, steps }: MachineLogic, step: string): boolean {
  return [pauseOn, steps?.[step]?.pauseOn].some(isNamedPauseTest);
}
