import type { ErrorRecord, NewDeadLetter } from "../../dead-letters/letter.ts";
import { unknownOutcomeWorkKey } from "../../dead-letters/unknown-outcome-work-key.ts";
import type { EffectRecord, LetterRecord } from "../../ports/records.ts";
import type { CallStep } from "../../sagas/saga-model.ts";
import type { MachineRuntime } from "../machine-runtime.ts";
import { instanceLetter, type LetterPosition } from "./instance-letter.ts";
import type { PlanEnvironment } from "./plan-environment.ts";

/** A saga step's call that may have taken effect, although the saga has no result for it. */
export interface AbandonedCall {
  readonly step: Pick<CallStep, "name" | "src">;
  /**
   * The instance revision at which the first attempt with the call's idempotency key was made, or a later revision
   * while that attempt was running.
   */
  readonly revision: number;
  /** The number of attempts that were made with the call's idempotency key. */
  readonly attempts: number;
  readonly error: Pick<ErrorRecord, "name" | "message" | "causes">;
}

/** Why one of a failed call's attempts may have taken effect, or undefined if every attempt definitely failed. */
export function unconfirmedBecause({
  errors,
  deaths,
}: Pick<EffectRecord, "errors" | "deaths">): string | undefined {
  const lost = errors.findLast(({ outcomeUnknown }) => outcomeUnknown);
  return lost?.message ?? (deaths === 0 ? undefined : "a worker crashed during the call");
}

/**
 * The dead letter for an {@link AbandonedCall}. Replaying it runs the step's compensation. Reporting the same call
 * again reopens the dead letter.
 */
export function unknownOutcomeLetter(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  position: LetterPosition | Pick<LetterPosition, "subject" | "revision">,
  { step, revision, attempts, error }: AbandonedCall,
  causeEventId: string,
): NewDeadLetter {
  const at = env.clock.now().toISOString();
  return instanceLetter(env, runtime, {
    ...position,
    workKey: unknownOutcomeWorkKey(runtime.machineId, position.subject, step.name, revision),
    source: "effect",
    reason: "unknown_outcome",
    eventType: `invoke.${step.src}`,
    envelopeId: causeEventId,
    attempts,
    errors: [{ ...error, at, attempt: attempts, source: step.src }],
  });
}

/** The step and revision of an {@link unknownOutcomeLetter}; undefined for any other dead letter. */
export function abandonedCallOf({
  workKey,
}: Pick<LetterRecord, "workKey">):
  | { readonly step: string; readonly revision: number }
  | undefined {
  const [, step, revision] = /^call:.*\/([^/]+)\/(\d+)$/s.exec(workKey) ?? [];
  return step === undefined ? undefined : { step, revision: Number(revision) };
}
