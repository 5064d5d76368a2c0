import type { MachineLogic } from "../charts/logic.ts";
import { DAY_MS } from "../kernel/time-units.ts";
import { InvalidSagaError } from "./errors.ts";
import { checkTimeout } from "./saga-step.ts";

const CANCEL_AFTER_DAYS_MAX = 3_650;

/**
 * Convert a saga's `cancelAfterMs` option to logic. It is not part of the chart, so changing it needs no new version.
 *
 * @throws {InvalidSagaError} if it is no positive integer, or so large that it is probably a date
 */
export function cancelAfterLogic(
  cancelAfterMs: number | undefined,
): Pick<MachineLogic, "cancelAfterMs"> {
  if (cancelAfterMs === undefined) return {};
  checkTimeout(cancelAfterMs, "cancelAfterMs");
  if (cancelAfterMs <= CANCEL_AFTER_DAYS_MAX * DAY_MS) return { cancelAfterMs };
  throw new InvalidSagaError(
    `cancelAfterMs must be a duration of at most ${CANCEL_AFTER_DAYS_MAX} days, got ${cancelAfterMs}`,
  );
}
