import { toErrorRecord } from "../dead-letters/capture.ts";
import type { ErrorRecord } from "../dead-letters/letter.ts";
import { maskKeptErrors } from "../instances/actors/error-masks.ts";
import { timerFired } from "../instances/machine-events.ts";
import { stepInstance } from "../instances/step.ts";
import { isCancelAfterTimer } from "../ports/cancel-after.ts";
import { WORKER_DIED } from "../ports/errors.ts";
import { KEPT_TIMER_EVENT, type PreStartEvent } from "../ports/kept-events.ts";
import type { InstanceRecord, TimerRecord } from "../ports/records.ts";
import { settleOnly } from "../ports/step-commit.ts";
import { buildStepCommit } from "./build-step-commit.ts";
import { expiryReceiptOf, expiryStep, planPreStartExpiry } from "./events/plan-expiry.ts";
import { DEFAULT_ATTEMPTS_MAX } from "./failures/settle-failure.ts";
import { instanceLetter, positionOf } from "./instance-letter.ts";
import type { MachineRuntime } from "./machines/machine-runtime.ts";
import type { Plan } from "./plan.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { findDueCancellation } from "./saga/cancel-after.ts";
import { correlationIdOf } from "./work-correlation.ts";

/**
 * Fire a due timer. A timer whose instance is finished or deleted is dropped. Steps are pure, so one that throws would
 * throw again: the timer is dead-lettered immediately and the instance is unchanged. The same applies if every attempt
 * crashed its worker.
 */
export function planTimer(
  env: PlanEnvironment,
  timer: TimerRecord,
  instance: InstanceRecord | undefined,
  preStartEvents: readonly PreStartEvent[] = [],
): Plan {
  const settlements = [{ kind: "timer-fired" as const, ref: timer.ref, revision: timer.revision }];
  if (instance === undefined) return planPreStartExpiry(env, timer, preStartEvents, settlements);
  if (instance.status !== "active")
    return { outcome: "ignored", commit: settleOnly(timer, settlements) };
  const lookup = env.machines.version(timer.machineId, instance.chartId);
  if (lookup.kind === "missing") return { outcome: "held", why: lookup.why };
  const { runtime } = lookup;
  const isCancellation = isCancelAfterTimer(timer);
  const event = isCancellation ? findDueCancellation(runtime, instance) : timerFired(timer);
  if (event === undefined) return { outcome: "ignored", commit: settleOnly(timer, settlements) };
  if (timer.attempts >= (runtime.definition.attemptsMax ?? DEFAULT_ATTEMPTS_MAX)) {
    return deadLetterTimer(env, timer, instance, runtime, workersDied(env, timer));
  }
  try {
    const step =
      timer.event === KEPT_TIMER_EVENT
        ? expiryStep(runtime, instance, timer.ref)
        : stepInstance(runtime.compiled, instance.snapshot, event);
    const cause = {
      kind: "timer" as const,
      id: timer.ref,
      event: isCancellation ? event.type : timer.label,
      causeEventId: timer.causeEventId,
      causeDepth: timer.causeDepth,
      correlationId: correlationIdOf(timer, instance),
      ...(timer.traceparent === undefined ? {} : { traceparent: timer.traceparent }),
    };
    const commit = buildStepCommit(
      env,
      runtime,
      timer.subject,
      instance,
      step,
      cause,
      settlements,
      { receipt: expiryReceiptOf(instance, step) },
    );
    return { outcome: "processed", step, commit };
  } catch (error) {
    return planTimerFailure(env, timer, instance, error);
  }
}

/** Dead-letter a timer whose step throws or cannot be written. If it stayed due, the instance's later events would wait forever. */
export function planTimerFailure(
  env: PlanEnvironment,
  timer: TimerRecord,
  instance: InstanceRecord | undefined,
  error: unknown,
): Plan {
  if (instance === undefined || instance.status !== "active")
    return planTimer(env, timer, instance);
  const lookup = env.machines.version(timer.machineId, instance.chartId);
  if (lookup.kind === "missing") return { outcome: "held", why: lookup.why };
  const record = toErrorRecord(error, {
    attempt: 1,
    at: env.clock.now(),
    source: timer.label,
    scrub: (text) =>
      env.capture.scrub(
        maskKeptErrors(text, instance.snapshot),
        timer.machineId,
        instance.snapshot,
      ),
  });
  return deadLetterTimer(env, timer, instance, lookup.runtime, record);
}

function workersDied({ clock }: PlanEnvironment, { attempts, label }: TimerRecord): ErrorRecord {
  return {
    name: WORKER_DIED,
    message: `${attempts} workers crashed or blocked their event loop past the lease while firing this timer in isolation`,
    at: clock.now().toISOString(),
    attempt: attempts,
    source: label,
  };
}

function deadLetterTimer(
  env: PlanEnvironment,
  timer: TimerRecord,
  instance: InstanceRecord,
  runtime: MachineRuntime,
  record: ErrorRecord,
): Plan {
  const letter = instanceLetter(env, runtime, {
    ...positionOf(instance),
    correlationId: correlationIdOf(timer, instance),
    workKey: `timer:${timer.machineId}/${timer.subject}/${timer.ref}/${timer.revision}`,
    source: "state",
    reason: "max_attempts",
    eventType: timer.label,
    envelopeId: timer.causeEventId,
    attempts: record.attempt,
    errors: [record],
  });
  return {
    outcome: "dead_lettered",
    reason: "max_attempts",
    error: record,
    commit: settleOnly(timer, [{ kind: "timer-fired", ref: timer.ref, revision: timer.revision }], {
      deadLetters: [letter],
    }),
  };
}
