import { stepInstance } from "../../instances/step.ts";
import type { StepResult } from "../../instances/step-result.ts";
import type { JsonObject } from "../../kernel/json.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { findStepCall } from "../../ports/saga-snapshot.ts";
import { PAUSED_SUFFIX } from "../../ports/saga-work-keys.ts";
import type { Settlement, StepCommit } from "../../ports/step-commit.ts";
import { type ChartRequest, requestsOf } from "../../sagas/chart-requests.ts";
import { resendField, SAGA_STATES } from "../../sagas/saga-names.ts";
import { instanceLetter, type LetterPosition } from "../instance-letter.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import { failureRecordOf } from "./failed-compensation.ts";

/** A request step that waits for a late reply or an operator. */
interface PausedRequest {
  readonly request: ChartRequest;
  readonly requestId: string;
}

/** The cause of a {@link resendStep} in the history. */
export const RESEND_EVENT = "operator.replay";

/** The request at which a saga is paused, if any. */
export function findPausedRequest(
  { compiled }: MachineRuntime,
  { states, snapshot }: Pick<LetterPosition, "states" | "snapshot">,
): PausedRequest | undefined {
  const request = requestsOf(compiled.chart).find(
    ({ paused }) => paused && states.includes(paused),
  );
  const requestId = request && findStepCall(snapshot, request.step)?.requestId;
  return request && requestId ? { request, requestId } : undefined;
}

/** Open the dead letter of a request that a step pauses, or resolve that of a pause that it ends. */
export function requestPauseOf(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  instance: InstanceRecord | undefined,
  position: LetterPosition,
  { context, entered }: StepResult,
  envelopeId: string,
): Pick<StepCommit, "settlements" | "deadLetters"> {
  const paused = findPausedRequest(runtime, position);
  if (paused === undefined)
    return { settlements: endRequestPause(runtime, instance, "superseded"), deadLetters: [] };
  const { request, requestId } = paused;
  const wasPaused = instance && findPausedRequest(runtime, instance)?.requestId === requestId;
  if (wasPaused && !entered.some((state) => state === request.paused))
    return { settlements: [], deadLetters: [] };
  const attempts = Number(context[resendField(request)] ?? 0) + 1;
  const errors = [{ ...failureRecordOf(env, runtime, position, request), attempt: attempts }];
  const workKey = `effect:${requestId}${PAUSED_SUFFIX}`;
  const facts = { workKey, eventType: request.command, envelopeId, attempts, errors };
  const letter = instanceLetter(env, runtime, {
    ...position,
    ...facts,
    source: "effect",
    reason: "paused",
  });
  return { settlements: [], deadLetters: [letter] };
}

/** Resolve the dead letter of the request at which an instance is paused, if any. */
export function endRequestPause(
  runtime: MachineRuntime,
  instance: InstanceRecord | undefined,
  resolution: string,
): readonly Settlement[] {
  const paused = instance && findPausedRequest(runtime, instance);
  return paused
    ? [
        {
          kind: "letters-of-effect-resolved",
          effectId: paused.requestId + PAUSED_SUFFIX,
          resolution,
        },
      ]
    : [];
}

/** The step that sends a paused request's command again, with all its attempts. */
export function resendStep(
  { compiled }: Pick<MachineRuntime, "compiled">,
  { snapshot }: Pick<InstanceRecord, "snapshot">,
  request: ChartRequest,
): StepResult {
  const counter = resendField(request);
  const { context, ...stored } = snapshot as JsonObject;
  const { [counter]: _count, [`${counter}_since`]: _since, ...kept } = context as JsonObject;
  // The state `sending` is transient, so any event leaves it.
  const value = { [SAGA_STATES.steps]: { [request.step]: "sending" } };
  return stepInstance(
    compiled,
    { ...stored, value, context: { ...kept, error: null } },
    { type: RESEND_EVENT },
  );
}
