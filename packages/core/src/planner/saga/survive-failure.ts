import { contextOf } from "../../ledger/entries/saga-progress.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { hasRoundLeft } from "../../sagas/rounds.ts";
import type { CallStep } from "../../sagas/saga-model.ts";
import { StepContradictedError } from "../errors.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import { mustStop } from "./stop-steps.ts";

/** Whether a saga goes on after a step's last attempt: to its next round, or by its `continueOn`. That precedes any `pauseOn`. */
export function survivesFailure(
  runtime: MachineRuntime,
  { name: step, continueOn, rounds = 1 }: CallStep,
  instance: InstanceRecord,
  { error, isKeyRefused }: { readonly error: unknown; readonly isKeyRefused: boolean | undefined },
): boolean {
  // This error stops the whole saga, and says nothing about the step.
  if (error instanceof StepContradictedError || mustStop(runtime, instance, step)) return false;
  if (continueOn === "any-error") return true;
  const context = contextOf(instance.snapshot);
  const hasSequel = continueOn === "refusal" || hasRoundLeft({ context }, { step, rounds });
  return isKeyRefused === true && hasSequel;
}
