import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { type ChartRequest, requestsOf } from "../../sagas/chart-requests.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import type { SagaFailure } from "../../sagas/saga-types.ts";
import type { LetterPosition } from "../instance-letter.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";

type Position = Pick<LetterPosition, "states" | "snapshot">;

/** The compensating request whose failure or timeout ended a saga in `compensationFailed`. */
export function failedCompensationOf(
  { compiled }: MachineRuntime,
  position: Position,
): ChartRequest | undefined {
  if (!hasFailedToCompensate(position)) return undefined;
  return requestsOf(compiled.chart).find(
    ({ step, isCompensation }) => isCompensation && step === sagaFailureOf(position)?.step,
  );
}

/**
 * The step whose compensation has just failed only because that of its child saga has. The child's dead letter then
 * stands for both.
 *
 * @param errors - of the call that caused the saga's transition
 */
export function stepFailedByChild(
  { saga }: MachineRuntime,
  position: Position,
  errors: readonly ErrorRecord[] | undefined,
): string | undefined {
  const isOfChild = saga && errors?.at(-1)?.child?.isReported && hasFailedToCompensate(position);
  return isOfChild ? sagaFailureOf(position)?.step : undefined;
}

/** The masked error record for the request whose failure the saga's context holds. */
export function failureRecordOf(
  { capture, clock }: PlanEnvironment,
  { machineId }: MachineRuntime,
  position: Position,
  { command }: ChartRequest,
): ErrorRecord {
  const { type = "Error", message = "", code } = sagaFailureOf(position) ?? {};
  const scrub = (text: string) => capture.scrub(text, machineId, position.snapshot);
  return {
    name: type,
    message: scrub(message),
    ...(code === undefined ? {} : { code: scrub(code) }),
    ...(type === "TimeoutError" ? { outcomeUnknown: true } : {}),
    at: clock.now().toISOString(),
    attempt: 1,
    source: command,
  };
}

function sagaFailureOf({ snapshot }: Position): SagaFailure | undefined {
  const { context } = snapshot as unknown as { context: { error: SagaFailure | null } };
  return context.error ?? undefined;
}
