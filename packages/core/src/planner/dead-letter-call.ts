import type { DeadLetterReason, ErrorRecord } from "../dead-letters/letter.ts";
import { parseTagged } from "../kernel/json-text.ts";
import { wasNotMade } from "../ledger/key-statements.ts";
import type { EffectRecord, InstanceRecord } from "../ports/records.ts";
import { settleOnly } from "../ports/step-commit.ts";
import { concluded, concludedAudit } from "./conclude-call.ts";
import { effectError } from "./effect-error.ts";
import { UnstorableResultError } from "./errors.ts";
import { instanceLetter, positionOf } from "./instance-letter.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";
import type { Plan } from "./plan.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { revivalsOfDeadLetter } from "./saga/end-dead-calls.ts";
import { type EffectResultWork, quotableDataOf } from "./work/effect-result-work.ts";

/** End a call with a dead letter, from which it can be retried. Its instance stays unchanged. */
export function deadLetterCallPlan(
  env: PlanEnvironment,
  work: EffectResultWork,
  runtime: MachineRuntime,
  instance: InstanceRecord | undefined,
  error: unknown,
  reason: DeadLetterReason = deadLetterReasonOf(work.effect, error),
): Plan {
  const { effect } = work;
  const errors = [...effect.errors, recordOf(env, work, error)];
  const { replays } = effect.call;
  const letter = instanceLetter(env, runtime, {
    subject: effect.subject,
    ...(instance && positionOf(instance)),
    correlationId: effect.call.correlationId ?? instance?.correlationId ?? effect.causeEventId,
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
        ...revivalsOfDeadLetter(runtime, { ...effect, errors }, instance),
      ],
      {
        deadLetters: [letter],
        audit: concludedAudit(effect, "dead_lettered"),
        cancelledTimers: stepTimeoutsOf(runtime, effect),
      },
    ),
  };
}

/** An error from handling a call's outcome is no evidence of what the call did, so its record takes that from the outcome. */
function recordOf(env: PlanEnvironment, work: EffectResultWork, error: unknown): ErrorRecord {
  const { effect, outcome } = work;
  const record = effectError(env, effect, error, quotableDataOf(work));
  const own =
    outcome.kind === "failed" && outcome.error !== error
      ? effectError(env, effect, outcome.error)
      : undefined;
  const mayHaveEffect = work.mustGiveUp || outcome.kind === "answered" || own?.outcomeUnknown;
  const { refused: _refused, refusal: _refusal, outcomeUnknown: _unknown, ...rest } = record;
  if (!mayHaveEffect) {
    if (own?.refusal === undefined || own.child !== undefined || wasNotMade(own)) return record;
    const { refusal, refused, found } = own;
    return { ...rest, refusal, ...(refused && { refused }), ...(found && { found }) };
  }
  return {
    ...rest,
    outcomeUnknown: true,
    ...(outcome.kind === "answered" && { isAfterSuccess: true }),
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
