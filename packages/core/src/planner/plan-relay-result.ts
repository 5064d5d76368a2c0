import { buildLetter, wireOf } from "../dead-letters/build-letter.ts";
import { toErrorRecord } from "../dead-letters/capture.ts";
import { envelopeWorkKey } from "../dead-letters/envelope-work-key.ts";
import { exponentialDelayMs } from "../kernel/exponential-delay.ts";
import { classifySendFailure } from "../kernel/send-failure.ts";
import { requestedWaitMs } from "../kernel/send-gate.ts";
import type { DeliveryRecord } from "../ports/records.ts";
import { settleOnly } from "../ports/step-commit.ts";
import type { RelayDefinition } from "../projects/project.ts";
import { UnknownRelayError } from "./errors.ts";
import { DEFAULT_ATTEMPTS_MAX, settleFailure } from "./failures/settle-failure.ts";
import type { Plan } from "./plan.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { decodeForPlan } from "./work/delivery-work.ts";
import type { EffectOutcome } from "./work/work.ts";

/** The backoff after HTTP 500. The default attempts then last 40 seconds, so a brief fault does not reorder a subject. */
const SERVER_ERROR_BACKOFF = { baseMs: 1_000, factor: 3, maxMs: 30_000 };

/** Plan the outcome of sending an envelope to a relay's destination. */
export function planRelayResult(
  env: PlanEnvironment,
  delivery: DeliveryRecord,
  outcome: EffectOutcome,
): Plan {
  const lane = { machineId: delivery.sink, subject: delivery.subject };
  const done = { kind: "delivery-done" as const, deliveryId: delivery.id, fence: delivery.fence };
  if (outcome.kind === "answered")
    return { outcome: "processed", commit: settleOnly(lane, [done]) };
  const { error } = outcome;
  if (error instanceof UnknownRelayError) {
    return { outcome: "held", why: error.message, isElsewhere: true };
  }
  const settled = settleFailure(error, delivery.attempts, env.relayAttemptsMax(delivery.sink));
  const failure = classifySendFailure(error, env.clock.now());
  if (settled.action === "hold" && requestedWaitMs(failure) === 0)
    return { outcome: "held", why: `the destination of relay '${delivery.sink}' is unavailable` };
  const record = toErrorRecord(error, {
    attempt: delivery.attempts + 1,
    at: env.clock.now(),
    source: delivery.sink,
    scrub: (text) => env.capture.scrub(text, delivery.sink, wireOf(delivery.envelope)),
  });
  if (settled.action === "hold") {
    // A delay that the destination has requested is stored, so that the next worker obeys it too.
    const { attempts, errors } = delivery;
    const delayMs = requestedWaitMs(failure);
    const retry = { ...done, kind: "delivery-retry" as const, attempts, delayMs, errors };
    return { outcome: "retry", error: record, commit: settleOnly(lane, [retry]) };
  }
  const errors = [...delivery.errors, record];
  if (settled.action === "retry" && failure.kind !== "rejected") {
    const delayMs = Math.max(
      env.retryDelayMs(settled.attempts),
      failure.isServerError ? exponentialDelayMs(SERVER_ERROR_BACKOFF, settled.attempts) : 0,
      requestedWaitMs(failure),
    );
    const retry = {
      ...done,
      kind: "delivery-retry" as const,
      attempts: settled.attempts,
      delayMs,
      errors,
    };
    return { outcome: "retry", error: record, commit: settleOnly(lane, [retry]) };
  }
  const decoded = decodeForPlan(delivery.envelope);
  const envelope = decoded.kind === "decoded" ? decoded.envelope : undefined;
  const letter = buildLetter(
    {
      project: env.project,
      consumer: delivery.sink,
      workKey: envelope === undefined ? `envelope:${delivery.id}` : envelopeWorkKey(envelope),
      source: "relay",
      reason: "max_attempts",
      subject: delivery.subject,
      topic: delivery.topic,
      eventType: envelope?.type ?? "",
      envelope: { decoded: envelope, wire: wireOf(delivery.envelope), text: delivery.envelope },
      attempts: settled.attempts,
      errors,
    },
    env.newId(),
    env.capture,
  );
  return {
    outcome: "dead_lettered",
    reason: "max_attempts",
    error: record,
    commit: settleOnly(lane, [done], { deadLetters: [letter] }),
  };
}

/** Attempts per envelope before it is dead-lettered. */
export function relayAttemptsMax(relay: RelayDefinition | undefined): number {
  return relay?.attemptsMax ?? DEFAULT_ATTEMPTS_MAX;
}
