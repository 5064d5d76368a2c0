import { isCancelling } from "../../instances/cancel-saga.ts";
import type { StepResult } from "../../instances/step-result.ts";
import type { EffectRecord, InstanceRecord } from "../../ports/records.ts";
import { ItemsFailedError } from "../errors.ts";
import type { MachineRuntime } from "../machine-runtime.ts";
import { willRetry } from "./saga-events.ts";

/**
 * Whether the saga's `pauseOn` pauses the saga at a failed step. The step's remaining attempts are used first, because
 * an apparent bug may be transient: a gateway's error page also causes a `SyntaxError`. A cancelled saga never pauses;
 * it compensates.
 *
 * @param step - the step that the failure would cause
 */
export function pausesSaga(
  runtime: MachineRuntime,
  { ref }: EffectRecord,
  instance: InstanceRecord,
  step: StepResult,
  error: unknown,
): boolean {
  const { compiled, saga } = runtime;
  const { pauseOn } = compiled.logic;
  // The items of a `forEach` pause individually.
  if (pauseOn === undefined || error instanceof ItemsFailedError) return false;
  const declared = saga?.calls.get(ref);
  if (declared === undefined || isCancelling(compiled, instance.snapshot)) return false;
  return !willRetry(runtime, declared, step) && matchesPausePolicy(runtime, error);
}

/** Whether the saga's `pauseOn` selects this error. */
export function matchesPausePolicy({ compiled }: MachineRuntime, error: unknown): boolean {
  try {
    return Boolean(compiled.logic.pauseOn?.(error));
  } catch {
    return true; // Pause: a `pauseOn` that throws is itself a programming error.
  }
}

/** Whether this call is an operator's replay of a saga step that had paused. */
export function wasPaused({ saga }: MachineRuntime, effect: EffectRecord): boolean {
  return (
    effect.commandId !== undefined &&
    effect.errors.at(-1)?.code !== "UNSTORABLE_RESULT" &&
    saga?.calls.has(effect.ref) === true
  );
}
