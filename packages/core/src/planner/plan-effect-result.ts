import type { ErrorRecord } from "../dead-letters/letter.ts";
import { withErrorMasks } from "../instances/actors/error-masks.ts";
import { isCancelling } from "../instances/cancel-saga.ts";
import { serviceDone, serviceFailed } from "../instances/machine-events.ts";
import { stepInstance } from "../instances/step.ts";
import type { JsonValue } from "../kernel/json.ts";
import { priorityOfSnapshot } from "../kernel/priority.ts";
import { isKeyRefused } from "../ledger/entries/call-attempts.ts";
import type { EndedGroup } from "../ledger/kept-keys.ts";
import { leavesEffects } from "../ports/child-calls.ts";
import { isEnding } from "../ports/ending-calls.ts";
import type { EffectRecord, InstanceRecord } from "../ports/records.ts";
import { type EventWrite, type Settlement, settleOnly } from "../ports/step-commit.ts";
import type { CallStep } from "../sagas/saga-model.ts";
import { maySurviveFailure } from "../sagas/step-facts.ts";
import { buildStepCommit, eventsOf } from "./build-step-commit.ts";
import { concluded, concludedAudit, doneSettlements, resolved } from "./conclude-call.ts";
import { deadLetterCallPlan } from "./dead-letter-call.ts";
import { effectError, isUnstorable } from "./effect-error.ts";
import { endsAttempts, KeyExpiredError, LookupRefusedError } from "./errors.ts";
import { abandonIfInDoubt } from "./machine-calls.ts";
import { handlesError, type MachineRuntime, versionOf } from "./machines/machine-runtime.ts";
import type { Plan } from "./plan.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { pausesSaga, wasPaused } from "./saga/pause-saga.ts";
import { compensatedByReplay, withoutCompensated } from "./saga/saga-events.ts";
import { isSecondFailure } from "./saga/stop-steps.ts";
import { survivesFailure } from "./saga/survive-failure.ts";
import {
  isRefusedWithoutLookup,
  leavesNoDoubt,
  unconfirmedOf,
} from "./saga/unknown-outcome-letter.ts";
import { type EffectResultWork, quotableDataOf } from "./work/effect-result-work.ts";
import { correlationIdOf } from "./work-correlation.ts";

/**
 * Apply a service's result or error to its instance. An error that the chart does not handle leaves the instance
 * unchanged and becomes a dead letter, from which the call can be retried.
 */
export function planEffectResult(env: PlanEnvironment, work: EffectResultWork): Plan {
  const { effect, outcome, instance } = work;
  if (effect.kind === "action") return actionPlan(env, work);
  if (instance === undefined) return { outcome: "held", why: "the instance no longer exists" };
  const lookup = env.machines.version(effect.machineId, instance.chartId);
  if (lookup.kind === "missing") return { outcome: "held", why: lookup.why };
  return outcome.kind === "answered"
    ? answeredPlan(env, work, lookup.runtime, instance, outcome.output)
    : failedPlan(env, work, lookup.runtime, instance, outcome.error);
}

function answeredPlan(
  env: PlanEnvironment,
  work: EffectResultWork,
  runtime: MachineRuntime,
  instance: InstanceRecord,
  output: JsonValue,
): Plan {
  const { effect } = work;
  try {
    const event = { ...serviceDone(effect.ref, output), ...sentOf(work) };
    const stepped = stepInstance(runtime.compiled, instance.snapshot, event);
    const step = leavesEffects(effect, output)
      ? withoutCompensated(runtime, stepped, effect.ref)
      : stepped;
    const commit = buildStepCommit(
      env,
      runtime,
      effect.subject,
      instance,
      step,
      causeOf(effect, instance, `done.invoke.${effect.ref}`),
      doneSettlements(effect, output),
      {
        audit: concludedAudit(effect, "processed", true),
        reliesOnOperator:
          work.outcome.reliesOnOperator ??
          (effect.call.child !== undefined && effect.commandId !== undefined),
        wasRetried: effect.errors.length > 0 || effect.call.earlierAttempts !== undefined,
        endedGroup: endedGroupOf(work),
      },
    );
    return { outcome: "processed", step, commit };
  } catch (error) {
    return deadLetterCallPlan(env, work, runtime, instance, error);
  }
}

function failedPlan(
  env: PlanEnvironment,
  work: EffectResultWork,
  runtime: MachineRuntime,
  instance: InstanceRecord,
  error: unknown,
): Plan {
  const { effect } = work;
  const declared = runtime.saga?.calls.get(effect.ref);
  // A result that cannot be stored is not a failure of the call, so the chart must not compensate for it.
  if (work.mustGiveUp || (isUnstorable(error) && declared?.continueOn !== "any-error"))
    return deadLetterCallPlan(env, work, runtime, instance, error);
  // A machine has no ledger, so its `onError` would hide that an earlier attempt may have taken effect.
  if (runtime.saga === undefined && error instanceof KeyExpiredError)
    return deadLetterCallPlan(env, work, runtime, instance, error);
  const { earlier, record } = errorsOf(env, work, declared, error);
  const { name, message, code, retryAfterMs, isOutage, child, isKeyRefused } = record;
  const goesOn = declared && survivesFailure(runtime, declared, instance, { error, isKeyRefused });
  if (!goesOn && (declared?.isAfterPivot || !handlesError(runtime, effect)))
    return deadLetterCallPlan(
      env,
      work,
      runtime,
      instance,
      error,
      declared?.isAfterPivot && "paused",
    );
  const errors = [...earlier, record];
  const failed = serviceFailed(effect.ref, {
    name,
    message,
    code,
    retryAfterMs,
    isOutage,
    child,
    isKeyRefused,
    ...(endsAttempts(error) ? { nonRetryable: true } : {}),
    isStopped: isSecondFailure(runtime, instance, effect.ref),
  });
  try {
    const event =
      effect.call.actor === undefined ? failed : { ...failed, thrown: error, ...sentOf(work) };
    const stepped = stepInstance(runtime.compiled, instance.snapshot, event);
    const scrub = (text: string) =>
      env.capture.scrubSecrets(text, effect.machineId, quotableDataOf(work));
    const step = "thrown" in event ? withErrorMasks(stepped, instance.snapshot, scrub) : stepped;
    if (!goesOn && pausesSaga(runtime, { ...effect, errors }, instance, step, error))
      return deadLetterCallPlan(env, work, runtime, instance, error, "paused");
    const cause = { ...causeOf(effect, instance, `error.platform.${effect.ref}`), errors };
    const unconfirmed = unconfirmedOf(effect, errors);
    const isPaused = wasPaused(runtime, effect);
    // The saga was only waiting for this step to end, so a failure without an effect is what the operator wanted.
    const isWanted =
      isPaused &&
      leavesNoDoubt(declared, unconfirmed) &&
      (goesOn || isEnding(effect) || isCancelling(runtime.compiled, instance.snapshot));
    const settlements: readonly Settlement[] = [
      { kind: "effect-failed", effectId: effect.id, token: effect.token, errors },
      ...abandonIfInDoubt(runtime, effect, errors),
      ...(isPaused ? resolved(effect) : []),
      ...(isWanted ? concluded(effect, "processed") : concluded(effect, "failed", errors.at(-1))),
    ];
    const commit = buildStepCommit(
      env,
      runtime,
      effect.subject,
      instance,
      step,
      cause,
      settlements,
      {
        audit: concludedAudit(effect, isWanted ? "processed" : "failed"),
        unconfirmed,
        endedGroup: endedGroupOf(work),
        refusedRef: error instanceof LookupRefusedError ? effect.ref : undefined,
        declinedRef: isRefusedWithoutLookup(errors, error) ? effect.ref : undefined,
      },
    );
    return { outcome: "processed", step, commit, error: { name, message } };
  } catch (stepError) {
    return deadLetterCallPlan(env, work, runtime, instance, stepError);
  }
}

/** A call that its saga ends has made no further attempt, so it keeps its last error unless there is news about its key. */
function errorsOf(
  env: PlanEnvironment,
  work: EffectResultWork,
  declared: CallStep | undefined,
  error: unknown,
): { readonly earlier: readonly ErrorRecord[]; readonly record: ErrorRecord } {
  const { errors } = work.effect;
  const record = lastErrorOf(env, work, declared, error);
  const last = errors.at(-1);
  const isNews = record.found
    ? last?.found === undefined
    : record.code !== "CALL_NOT_MADE" || record.child !== undefined;
  if (!isEnding(work.effect) || last === undefined || isNews) return { earlier: errors, record };
  const { isKeyRefused } = record;
  return {
    earlier: errors.slice(0, -1),
    record: isKeyRefused === undefined ? last : { ...last, isKeyRefused },
  };
}

/** It records the refusal where the chart depends on it, so that the step can be taken again from the history. */
function lastErrorOf(
  env: PlanEnvironment,
  work: EffectResultWork,
  declared: CallStep | undefined,
  error: unknown,
): ErrorRecord {
  const { effect } = work;
  const record = effectError(env, effect, error, quotableDataOf(work));
  if (declared === undefined || !maySurviveFailure(declared)) return record;
  const errors = [...effect.errors, record];
  return { ...record, isKeyRefused: work.wasKeyRefused ?? isKeyRefused({ ...effect, errors }) };
}

function endedGroupOf({ effect, outcome }: EffectResultWork): EndedGroup | undefined {
  return outcome.repeatedItemKeys && { step: effect.ref, keys: outcome.repeatedItemKeys };
}

function sentOf({ outcome: { sent } }: EffectResultWork) {
  return sent === undefined ? {} : { sent };
}

/** A side-effect action never steps its instance: it either completes or is dead-lettered. */
function actionPlan(env: PlanEnvironment, work: EffectResultWork): Plan {
  const { effect, outcome, instance } = work;
  if (outcome.kind === "answered") {
    return {
      outcome: "processed",
      commit: settleOnly(effect, doneSettlements(effect, outcome.output), {
        events: eventsOfReplay(env, work),
        audit: concludedAudit(effect, "processed", true),
      }),
    };
  }
  const lookup =
    instance === undefined
      ? env.machines.current(effect.machineId)
      : env.machines.version(effect.machineId, instance.chartId);
  if (lookup.kind === "missing") return { outcome: "held", why: lookup.why };
  return deadLetterCallPlan(env, work, lookup.runtime, instance, outcome.error);
}

function eventsOfReplay(
  env: PlanEnvironment,
  { effect, instance, undoneStep }: EffectResultWork,
): readonly EventWrite[] {
  if (instance === undefined || undoneStep === undefined) return [];
  const lookup = versionOf(env.machines, instance);
  if (lookup.kind === "missing") return [];
  const outgoing = compensatedByReplay(lookup.runtime, undoneStep);
  const cause = causeOf(effect, instance, effect.call.event.type);
  return eventsOf(env, lookup.runtime, effect.subject, undefined, outgoing, cause);
}

function causeOf(effect: EffectRecord, instance: InstanceRecord, event: string) {
  return {
    kind: "effect" as const,
    id: effect.id,
    event,
    causeEventId: effect.causeEventId,
    causeDepth: effect.causeDepth,
    correlationId: correlationIdOf(effect.call, instance),
    priority: priorityOfSnapshot(instance.snapshot),
    ...(effect.call.traceparent === undefined ? {} : { traceparent: effect.call.traceparent }),
  };
}
