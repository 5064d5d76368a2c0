import { isCancelling } from "../../instances/cancel-saga.ts";
import type { StepResult } from "../../instances/step-result.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import { hasFailedInGroup } from "../../sagas/saga-state.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import { followsFailedSibling } from "./end-dead-calls.ts";
import { itemGroupOf } from "./item-groups.ts";

type Position = Pick<InstanceRecord, "snapshot" | "states">;

/** The settlements that keep the active steps that {@link mustStop} from starting another attempt or `forEach` item. */
export function stopsOfStep(
  runtime: MachineRuntime,
  subject: string,
  step: StepResult,
): readonly Settlement[] {
  const { compiled, saga, definition, machineId } = runtime;
  if (saga === undefined) return [];
  const { children, keys } = definition.logic;
  if ((children ?? keys) === undefined && !isCancelling(compiled, step.snapshot)) return [];
  return [...saga.calls.values()]
    .filter(({ name, state }) => step.states.includes(state) && mustStop(runtime, step, name))
    .map(({ name: ref, src }) =>
      itemGroupOf(runtime, src) === undefined
        ? { kind: "effect-withdrawn", ref }
        : { kind: "items-stopped", machineId, subject, ref },
    );
}

/** Whether a saga no longer needs the result of this step, because it will compensate. */
export function mustStop(runtime: MachineRuntime, position: Position, step: string): boolean {
  if (runtime.saga?.calls.has(step) !== true) return false;
  return (
    isCancelling(runtime.compiled, position.snapshot) || isStoppedBySibling(runtime, position, step)
  );
}

/** Whether a step's failure is not the cause of its group's, because another step had failed first. */
export function isSecondFailure(
  runtime: Pick<MachineRuntime, "compiled" | "saga">,
  position: Pick<Position, "states">,
  step: string,
): boolean {
  return (
    isStoppedBySibling(runtime, position, step) || followsFailedSibling(runtime, position, step)
  );
}

/**
 * Whether this step runs a child saga, or may be pending, in a `parallel` group in which another step has failed. The group
 * waits for all its steps, and unlike an ordinary call, these may never end by themselves.
 */
function isStoppedBySibling(
  { saga }: Pick<MachineRuntime, "saga">,
  position: Pick<Position, "states">,
  step: string,
): boolean {
  const { child, canPend, group } = saga?.calls.get(step) ?? {};
  return (
    (child ?? canPend) !== undefined && group !== undefined && hasFailedInGroup(position, group)
  );
}
