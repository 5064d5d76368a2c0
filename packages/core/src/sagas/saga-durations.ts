import type { MachineLogic } from "../charts/logic.ts";
import { DAY_MS } from "../kernel/time-units.ts";
import { InvalidSagaError } from "./errors.ts";
import { checkTimeout } from "./saga-step.ts";

const DAYS_MAX = 3_650;

/** @throws {InvalidSagaError} if the option is set and is no positive integer, or so large that it is probably a date */
export function checkSagaDuration(option: string, ms: number | undefined): void {
  if (ms === undefined) return;
  checkTimeout(ms, option);
  if (ms > DAYS_MAX * DAY_MS)
    throw new InvalidSagaError(
      `${option} must be a duration of at most ${DAYS_MAX} days, got ${ms}`,
    );
}

/**
 * Convert a saga's `cancelAfterMs` option to logic. It is not part of the chart, so changing it needs no new version.
 *
 * @throws {InvalidSagaError} as {@link checkSagaDuration} does
 */
export function cancelAfterLogic(
  cancelAfterMs: number | undefined,
): Pick<MachineLogic, "cancelAfterMs"> {
  checkSagaDuration("cancelAfterMs", cancelAfterMs);
  return cancelAfterMs === undefined ? {} : { cancelAfterMs };
}
