import { buildLetter, wireOf } from "../../dead-letters/build-letter.ts";
import { toErrorRecord } from "../../dead-letters/capture.ts";
import { envelopeWorkKey } from "../../dead-letters/envelope-work-key.ts";
import type { DeadLetterReason, ErrorRecord } from "../../dead-letters/letter.ts";
import type { Envelope } from "../../envelope/envelope.ts";
import { defaultEventName } from "../../envelope/event-names.ts";
import { maskKeptErrors } from "../../instances/actors/error-masks.ts";
import { settleOnly } from "../../ports/step-commit.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { Plan } from "../plan.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import { answeredTimeoutsOf } from "../saga/answered-timeouts.ts";
import { markPayment } from "../saga/mark-payment.ts";
import {
  type DeliverySettlements,
  type DeliveryWork,
  laneOfDelivery,
} from "../work/delivery-work.ts";
import { DEFAULT_ATTEMPTS_MAX, settleFailure } from "./settle-failure.ts";

/** The context of handling an envelope. Optional fields are filled in as planning proceeds. */
export interface Handling {
  readonly env: PlanEnvironment;
  readonly work: DeliveryWork;
  readonly settlements: DeliverySettlements;
  /** Undefined until the chart version is resolved. */
  readonly runtime?: MachineRuntime | undefined;
  /** Undefined if the text cannot be decoded. */
  readonly envelope?: Envelope | undefined;
}

/** Why an envelope is rejected. */
export interface Refusal {
  readonly reason: DeadLetterReason;
  readonly error: unknown;
  /** Facts to store with the error. */
  readonly facts?: Pick<ErrorRecord, "differingFields">;
}

/** Dead-letter an envelope immediately, because a retry would not change the outcome. */
export function refusedPlan(handling: Handling, { reason, error, facts }: Refusal): Plan {
  const { delivery } = handling.work;
  const attempts = delivery.attempts + 1;
  const errors = [...delivery.errors, { ...errorRecord(handling, error, attempts), ...facts }];
  return deadLetterPlan(handling, reason, errors, attempts);
}

/** Dead-letter an envelope whose attempts were used up by worker crashes, with the errors recorded so far. */
export function attemptsExhaustedPlan(handling: Handling): Plan {
  const { errors, attempts } = handling.work.delivery;
  return deadLetterPlan(handling, "max_attempts", errors, attempts);
}

/** Hold, retry or dead-letter an envelope whose step or commit threw. */
export function failedPlan(handling: Handling, error: unknown): Plan {
  const { env, work, settlements, runtime } = handling;
  const { delivery, instance } = work;
  const settled = settleFailure(error, delivery.attempts, attemptsMaxOf(handling));
  if (settled.action === "hold") return { outcome: "held", why: "the store is unavailable" };
  const record = errorRecord(handling, error, settled.attempts);
  const errors = [...delivery.errors, record];
  if (settled.action !== "retry") {
    const timeouts = runtime && instance && answeredTimeoutsOf(runtime, instance, error);
    return deadLetterPlan(handling, settled.reason, errors, settled.attempts, timeouts);
  }
  const delayMs = env.retryDelayMs(settled.attempts);
  const again = settlements.retry(settled.attempts, delayMs, errors);
  return { outcome: "retry", error: record, commit: settleOnly(laneOfDelivery(work), again) };
}

/** Attempts before an envelope is dead-lettered. */
export function attemptsMaxOf({ work, runtime }: Handling): number {
  return work.attemptsMax ?? runtime?.definition.attemptsMax ?? DEFAULT_ATTEMPTS_MAX;
}

function deadLetterPlan(
  { env, work, settlements, runtime, envelope }: Handling,
  reason: DeadLetterReason,
  errors: readonly ErrorRecord[],
  attempts: number,
  cancelledTimers: readonly string[] = [],
): Plan {
  const { delivery, instance } = work;
  const id = env.newId();
  const event = delivery.event ?? defaultEventName(envelope?.type ?? "");
  const letter = buildLetter(
    {
      project: env.project,
      consumer: delivery.sink,
      workKey: envelope === undefined ? `envelope:${id}` : envelopeWorkKey(envelope),
      source: "envelope",
      reason,
      ...(runtime ? { machine: machineOf(runtime) } : {}),
      subject: delivery.subject,
      ...(instance
        ? { revision: instance.revision, states: instance.states, snapshot: instance.snapshot }
        : {}),
      topic: delivery.topic,
      eventType: envelope?.type ?? "",
      envelope: { decoded: envelope, wire: wireOf(delivery.envelope), text: delivery.envelope },
      attempts,
      errors: markPayment(errors, runtime?.saga, event),
    },
    id,
    env.capture,
  );
  return {
    outcome: "dead_lettered",
    reason,
    error: errors.at(-1),
    commit: settleOnly(laneOfDelivery(work), settlements.done, {
      deadLetters: [letter],
      cancelledTimers,
    }),
  };
}

function machineOf({ machineId, chartId, version, compiled }: MachineRuntime) {
  return { machineId, chartId, version, structureHash: compiled.structureHash };
}

function errorRecord({ env, work }: Handling, error: unknown, attempt: number): ErrorRecord {
  const { delivery, instance } = work;
  const known = [wireOf(delivery.envelope), instance?.snapshot];
  return toErrorRecord(error, {
    attempt,
    at: env.clock.now(),
    scrub: (text) =>
      env.capture.scrub(maskKeptErrors(text, instance?.snapshot ?? null), delivery.sink, known),
  });
}
