import { indexStates } from "../../charts/state-index.ts";
import { transitionGroupsOf } from "../../charts/state-transitions.ts";
import { StepFailedError } from "../../instances/errors.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { parentOf } from "../../ports/child-calls.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { pausesOnBugs } from "../../sagas/error-policies.ts";
import { activeStageOf } from "../../sagas/saga-state.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";

/**
 * The timers to cancel when a bug dead-letters the event or reply that a step waits for. It arrived in time, so a saga
 * that pauses on bugs waits for its replay, instead of timing out and compensating.
 */
export function answeredTimeoutsOf(
  runtime: MachineRuntime,
  instance: InstanceRecord,
  error: unknown,
): readonly string[] {
  if (!(error instanceof StepFailedError) || !waitsForFix(runtime, instance)) return [];
  const { states } = instance;
  return indexStates(runtime.compiled.chart)
    .all.filter(
      ({ path, state }) => states.includes(path) && Object.hasOwn(state.on ?? {}, error.event),
    )
    .flatMap((waiting) => transitionGroupsOf(waiting))
    .filter(({ kind }) => kind === "after")
    .map(({ xstateType }) => xstateType);
}

/** Whether an instance is a saga whose current step pauses on bugs. */
export function waitsForFix(
  { saga, compiled }: MachineRuntime,
  { snapshot }: InstanceRecord,
): boolean {
  const step = saga && activeStageOf((snapshot as JsonObject).value);
  if (step === undefined) return false;
  return parentOf(snapshot)?.pausesOnBugs === true || pausesOnBugs(compiled.logic, step);
}
