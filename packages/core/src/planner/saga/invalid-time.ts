import { StepFailedError } from "../../instances/errors.ts";
import type { StepResult } from "../../instances/step-result.ts";
import { isJsonObject } from "../../kernel/json.ts";
import type { ParentLink } from "../../ports/child-calls.ts";
import { SAGA_STATES } from "../../sagas/saga-names.ts";
import { INVALID_TIME } from "../../sagas/wake-time.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import { matchesDeclaredPause } from "./pause-saga.ts";

/**
 * In a saga that pauses on bugs, treat an invalid time of a sleep or wait as if its function had thrown. The chart
 * cannot decide this, because `pauseOn` is not part of it, and a child inherits the option from its parent.
 *
 * @param event - the name of the step's event
 * @throws {StepFailedError} if the step would fail such a saga
 */
export function refuseInvalidTime(
  runtime: MachineRuntime,
  { context, entered }: StepResult,
  event: string,
  parent: ParentLink | undefined,
): void {
  const error = runtime.saga && context.error;
  if (!isJsonObject(error) || error.type !== INVALID_TIME) return;
  const name = String(error.step);
  // A service's error may have the same name, and the error stays in the context while the saga compensates.
  if (runtime.saga?.calls.has(name) || !entered.includes(`${SAGA_STATES.steps}.${name}`)) return;
  const bug = new RangeError(String(error.message));
  if (parent?.pausesOnBugs || matchesDeclaredPause(runtime, name, bug))
    throw new StepFailedError(runtime.machineId, event, "threw", bug);
}
