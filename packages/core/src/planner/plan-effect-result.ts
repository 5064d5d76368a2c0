import { toErrorRecord } from "../dead-letters/capture.ts";
import { errorFieldsOf } from "../dead-letters/error-fields.ts";
import type { DeadLetterReason, ErrorRecord } from "../dead-letters/letter.ts";
import { LOOKED_UP } from "../dead-letters/lookups.ts";
import { withErrorMasks } from "../instances/actors/error-masks.ts";
import { isCancelling } from "../instances/cancel-saga.ts";
import { serviceDone, serviceFailed } from "../instances/machine-events.ts";
import { stepInstance } from "../instances/step.ts";
import type { JsonValue } from "../kernel/json.ts";
import { parseTagged } from "../kernel/json-text.ts";
import { retryAfterMsOf } from "../kernel/retry-errors.ts";
import { NotDurableError } from "../kernel/stored-value.ts";
import { outcomeOfError } from "../kernel/unknown-outcome.ts";
import { leavesEffects } from "../ports/child-calls.ts";
import type { EffectRecord, InstanceRecord } from "../ports/records.ts";
import {
  type AuditEntry,
  type EventWrite,
  type Settlement,
  settleOnly,
} from "../ports/step-commit.ts";
import type { CallStep } from "../sagas/saga-model.ts";
import { buildStepCommit, eventsOf } from "./build-step-commit.ts";
import {
  childReportOf,
  endsAttempts,
  LookupRefusedError,
  UnstorableResultError,
} from "./errors.ts";
import { instanceLetter, positionOf } from "./instance-letter.ts";
import { handlesError, type MachineRuntime, versionOf } from "./machines/machine-runtime.ts";
import type { Plan } from "./plan.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { pausesSaga, wasPaused } from "./saga/pause-saga.ts";
import type { CallFacts } from "./saga/saga-calls.ts";
import { compensatedByReplay, withoutCompensated } from "./saga/saga-events.ts";
import { isStoppedBySibling } from "./saga/stop-steps.ts";
import { unconfirmedBecause } from "./saga/unknown-outcome-letter.ts";
import type { EffectOutcome } from "./work/work.ts";

export interface EffectResultWork {
  readonly effect: EffectRecord;
  readonly outcome: EffectOutcome;
  readonly instance: InstanceRecord | undefined;
  /** The envelope that caused the call, for the dead letter if one is written. */
  readonly causeEnvelope?: string;
  /** See `PreparedWork.undoneStep`. */
  readonly undoneStep?: string;
  /**
   * Set if the step was planned but could not be written. Replanning would fail the same way, so the call is
   * dead-lettered.
   */
  readonly mustGiveUp?: boolean;
}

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
      { audit: concludedAudit(effect, "processed", true) },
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
  // A result that cannot be stored is not a failure of the call, so the chart must not compensate for it.
  if (work.mustGiveUp || isUnstorable(error))
    return deadLetterCallPlan(env, work, runtime, instance, error);
  if (!handlesError(runtime, effect)) {
    const reason = runtime.saga?.calls.get(effect.ref)?.isAfterPivot && "paused";
    return deadLetterCallPlan(env, work, runtime, instance, error, reason);
  }
  const errors = [...effect.errors, effectError(env, effect, error, quotableDataOf(work))];
  const { name, message, code, retryAfterMs, child } = errors[errors.length - 1] as ErrorRecord;
  const failed = serviceFailed(effect.ref, {
    name,
    message,
    code,
    retryAfterMs,
    child,
    ...(endsAttempts(error) ? { nonRetryable: true } : {}),
    isStopped: isStoppedBySibling(runtime, instance, effect.ref),
  });
  try {
    const event =
      effect.call.actor === undefined ? failed : { ...failed, thrown: error, ...sentOf(work) };
    const stepped = stepInstance(runtime.compiled, instance.snapshot, event);
    const scrub = (text: string) => env.capture.scrub(text, effect.machineId, quotableDataOf(work));
    const step = "thrown" in event ? withErrorMasks(stepped, instance.snapshot, scrub) : stepped;
    if (pausesSaga(runtime, { ...effect, errors }, instance, step, error))
      return deadLetterCallPlan(env, work, runtime, instance, error, "paused");
    const cause = { ...causeOf(effect, instance, `error.platform.${effect.ref}`), errors };
    const unconfirmed = unconfirmedOf(effect, errors);
    const isPaused = wasPaused(runtime, effect);
    // The cancellation was waiting for this step to end, so a failure without an effect is what the operator wanted.
    const isWanted =
      isPaused &&
      leavesNoDoubt(runtime.saga?.calls.get(effect.ref), unconfirmed) &&
      isCancelling(runtime.compiled, instance.snapshot);
    const settlements: readonly Settlement[] = [
      { kind: "effect-failed", effectId: effect.id, token: effect.token, errors },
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
        refusedRef: error instanceof LookupRefusedError ? effect.ref : undefined,
      },
    );
    return { outcome: "processed", step, commit, error: { name, message } };
  } catch (stepError) {
    return deadLetterCallPlan(env, work, runtime, instance, stepError);
  }
}

/**
 * The data that may be quoted in the error of a call, or of the step that follows it. Its secrets are masked in the
 * error text.
 */
function quotableDataOf({ effect, outcome, instance }: EffectResultWork): unknown {
  return [effect.call, outcome.kind === "answered" ? outcome.output : null, instance?.snapshot];
}

export function isUnstorable(error: unknown): boolean {
  return error instanceof NotDurableError || error instanceof UnstorableResultError;
}

/**
 * Describes a failed call that may have taken effect. Undefined if every attempt definitely failed, or if the call's
 * child saga has reported what remains.
 */
export function unconfirmedOf(
  { ref, attempts, deaths }: EffectRecord,
  errors: readonly ErrorRecord[],
): CallFacts["unconfirmed"] {
  if (errors.at(-1)?.child?.isReported) return undefined;
  const message = unconfirmedBecause({ errors, deaths });
  return message === undefined ? undefined : { ref, attempts, message };
}

/** Whether a failed call needs no operator: it had no effect, can have none, or is compensated anyway. */
export function leavesNoDoubt(
  step: CallStep | undefined,
  unconfirmed: CallFacts["unconfirmed"],
): boolean {
  return (
    unconfirmed === undefined ||
    step?.isReadOnly === true ||
    step?.compensation?.isOnFailure === true
  );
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

export function deadLetterCallPlan(
  env: PlanEnvironment,
  work: EffectResultWork,
  runtime: MachineRuntime,
  instance: InstanceRecord | undefined,
  error: unknown,
  reason: DeadLetterReason = deadLetterReasonOf(work.effect, error),
): Plan {
  const { effect } = work;
  const errors = [...effect.errors, effectError(env, effect, error, quotableDataOf(work))];
  const { replays } = effect.call;
  const letter = instanceLetter(env, runtime, {
    subject: effect.subject,
    correlationId: effect.causeEventId,
    ...(instance && positionOf(instance)),
    // If a replayed compensation fails, add an occurrence to the dead letter that was replayed instead of creating a
    // new one.
    workKey: replays?.workKey ?? `effect:${effect.id}`,
    source: "effect",
    reason,
    eventType: `${effect.kind}.${effect.src}`,
    ...(work.causeEnvelope === undefined
      ? {}
      : { envelope: { text: work.causeEnvelope, wire: parseTagged(work.causeEnvelope) } }),
    envelopeId: effect.causeEventId,
    effectId: effect.id,
    attempts: effect.attempts,
    errors,
  });
  const kind = replays === undefined ? "effect-dead" : "effect-failed";
  return {
    outcome: "dead_lettered",
    reason,
    error: errors.at(-1),
    commit: settleOnly(
      effect,
      [
        { kind, effectId: effect.id, token: effect.token, errors },
        ...concluded(effect, "dead_lettered", errors.at(-1)),
      ],
      {
        deadLetters: [letter],
        audit: concludedAudit(effect, "dead_lettered"),
        cancelledTimers: stepTimeoutsOf(runtime, effect),
      },
    ),
  };
}

function deadLetterReasonOf({ call }: EffectRecord, error: unknown): DeadLetterReason {
  if (call.replays !== undefined) return "unknown_outcome";
  return error instanceof UnstorableResultError ? "unstorable_result" : "max_attempts";
}

/**
 * The timeout timers of a saga step, to cancel when its call is dead-lettered. The step then waits for an operator; its
 * timeout would otherwise retry or abandon a call that has already returned.
 */
function stepTimeoutsOf({ saga }: MachineRuntime, { ref }: EffectRecord): readonly string[] {
  const timer = saga?.calls.get(ref)?.timer;
  return timer === undefined ? [] : [timer.ref];
}

export function doneSettlements(effect: EffectRecord, output: JsonValue): readonly Settlement[] {
  return [
    { kind: "effect-done", effectId: effect.id, token: effect.token, output },
    ...resolved(effect),
    ...concluded(effect, "processed"),
  ];
}

/** The settlements that resolve a dead letter when the call that an operator requested for it succeeds. */
export function resolved(effect: EffectRecord): readonly Settlement[] {
  if (effect.commandId === undefined) return [];
  const { id: effectId, call, replay } = effect;
  if (call.replays === undefined || replay?.letterId === undefined) {
    return [{ kind: "letters-of-effect-resolved", effectId, resolution: resolutionOf(effect) }];
  }
  // Resolve the dead letter only if it has no new occurrences: if the step succeeded late in the meantime, it must stay
  // open.
  const { occurrences } = call.replays;
  return [
    { kind: "letter-resolved", letterId: replay.letterId, resolution: "compensated", occurrences },
  ];
}

/** The settlement that concludes the operator command that retried this call, if any. */
export function concluded(
  effect: EffectRecord,
  outcome: string,
  failure?: ErrorRecord,
): readonly Settlement[] {
  const { commandId } = effect;
  const error = failure && { error: { name: failure.name, message: failure.message } };
  return commandId === undefined || isEndedByLookup(effect)
    ? []
    : [{ kind: "command-concluded", commandId, outcome, ...error }];
}

/** Whether an operator's lookup has given this call its outcome. The lookup's own call then concludes the command. */
function isEndedByLookup({ replay, call }: EffectRecord): boolean {
  return replay?.action === "lookup" && call.asks === undefined;
}

function resolutionOf({ replay }: EffectRecord): string {
  if (replay?.action === "lookup") return LOOKED_UP;
  return replay?.action === "resume" ? "resumed" : "replayed";
}

/** The audit entries for a replay's outcome, attributed to the actor who requested it. */
export function concludedAudit(
  effect: EffectRecord,
  outcome: string,
  answered = false,
): readonly AuditEntry[] {
  const { commandId, replay } = effect;
  if (commandId === undefined || replay === undefined || isEndedByLookup(effect)) return [];
  const letter = `dead letter ${replay.letterId}`;
  const ended = {
    actor: replay.actor,
    action: replay.action ?? "replay",
    target: replay.target ?? letter,
    ...(replay.reason === undefined ? {} : { reason: replay.reason }),
    outcome,
    detail: { commandId, subject: effect.subject, idempotencyKey: effect.idempotencyKey },
  };
  const { target, letterId } = replay;
  const closesLetter = answered && target !== undefined && letterId !== undefined;
  return closesLetter ? [ended, { ...ended, target: letter, outcome: "resolved" }] : [ended];
}

function causeOf(effect: EffectRecord, instance: InstanceRecord, event: string) {
  return {
    kind: "effect" as const,
    id: effect.id,
    event,
    causeEventId: effect.causeEventId,
    causeDepth: effect.causeDepth,
    correlationId: instance.correlationId,
    ...(effect.call.traceparent === undefined ? {} : { traceparent: effect.call.traceparent }),
  };
}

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
  const retryAfterMs = retryAfterMsOf(error, env.clock.now());
  const child = childReportOf(error);
  return {
    ...record,
    ...(child === undefined ? {} : { child }),
    ...(fields === undefined ? {} : { fields }),
    ...(outcome === "unknown" ? { outcomeUnknown: true } : {}),
    ...(outcome === "refused" ? { refused: true, refusal: "definite" } : {}),
    // Without `refused`, a restart by a 0.4 worker keeps the key too.
    ...(outcome === "inconclusive" ? { refusal: "inconclusive" } : {}),
    ...(retryAfterMs === undefined ? {} : { retryAfterMs }),
    ...(error instanceof LookupRefusedError && { found: "refused" }),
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
  // Compensating after a pivot that took effect would refund what was delivered, so nothing is assumed about it.
  if (lookup.runtime.saga?.pivot?.name === effect.ref) return "unknown";
  return effect.call.distrustsErrors
    ? "unknown"
    : (lookup.runtime.compiled.logic.unrecognizedErrors ?? outcome);
}
