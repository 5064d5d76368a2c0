import { toErrorRecord } from "../dead-letters/capture.ts";
import { errorFieldsOf } from "../dead-letters/error-fields.ts";
import type { ErrorRecord } from "../dead-letters/letter.ts";
import { classifySendFailure } from "../kernel/send-failure.ts";
import { NotDurableError } from "../kernel/stored-value.ts";
import { isUnmarkedRefusal, outcomeOfError } from "../kernel/unknown-outcome.ts";
import type { EffectRecord } from "../ports/records.ts";
import { childReportOf, LookupRefusedError, UnstorableResultError } from "./errors.ts";
import { versionOf } from "./machines/machine-runtime.ts";
import type { PlanEnvironment } from "./plan-environment.ts";

import { keyPolicyOfCall } from "./saga/key-policy.ts";

/** A call's error as it is stored in the effect row, the timeline and dead letters. */
export function effectError(
  env: PlanEnvironment,
  effect: EffectRecord,
  error: unknown,
  known: unknown = effect.call,
): ErrorRecord {
  const scrub = (text: string): string => env.capture.scrub(text, effect.machineId, known);
  const fields = errorFieldsOf(
    error,
    (own) => env.capture.redact(own, effect.machineId).value,
    scrub,
  );
  const record = toErrorRecord(error, {
    attempt: effect.attempts,
    at: env.clock.now(),
    source: effect.src,
    scrub,
  });
  const outcome = outcomeOfCall(env, effect, error);
  const { kind, retryAfterMs, isServerError, isUnsent } = classifySendFailure(
    error,
    env.clock.now(),
    {
      isServiceCall: true,
    },
  );
  const child = childReportOf(error);
  return {
    ...record,
    ...(child === undefined ? {} : { child }),
    ...(fields === undefined ? {} : { fields }),
    ...(outcome === "unknown" ? { outcomeUnknown: true } : {}),
    ...(outcome === "refused" ? { refused: true, refusal: "definite" } : {}),
    // Without `refused`, a restart by a 0.4 worker keeps the key too.
    ...(outcome === "inconclusive" ? { refusal: "inconclusive" } : {}),
    ...(kind === "outage" && { isOutage: true }),
    ...(isServerError && { isServerError }),
    ...(isUnsent && { isUnsent }),
    ...(retryAfterMs === undefined ? {} : { retryAfterMs }),
    ...(retryAfterMs === undefined && isUnmarkedRefusal(error) && { isUnmarkedRefusal: true }),
    ...(error instanceof LookupRefusedError && { found: "refused" }),
    ...(keyPolicyOfCall(env.machines, effect)?.lookup && { hasLookup: true }),
  };
}

function outcomeOfCall(
  { machines }: PlanEnvironment,
  effect: EffectRecord,
  error: unknown,
): ReturnType<typeof outcomeOfError> {
  const outcome = error instanceof UnstorableResultError ? "unknown" : outcomeOfError(error);
  const lookup = versionOf(machines, effect);
  if (outcome !== "assumed" || lookup.kind === "missing") return outcome;
  const { saga, compiled } = lookup.runtime;
  // Compensating after a pivot that took effect would refund what was delivered, so nothing is assumed about it.
  if (saga?.pivot?.name === effect.ref || effect.call.distrustsErrors) return "unknown";
  const declared = compiled.logic.unrecognizedErrors;
  if (declared !== undefined) return declared === "unknown" ? declared : outcome;
  // The default does not overrule what a child saga has assumed by its own option.
  return saga === undefined || childReportOf(error)?.isAssumed ? outcome : "unknown";
}

export function isUnstorable(error: unknown): boolean {
  return error instanceof NotDurableError || error instanceof UnstorableResultError;
}
