import type { DeadLetterReason } from "../dead-letters/letter.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { isCancelOrUndo } from "../envelope/event-names.ts";
import { hasSenderId } from "../envelope/generated-id.ts";
import {
  ANSWER_ID_EXTENSION,
  type RefusalReason,
  type StoredAnswer,
} from "../ports/stored-answer.ts";
import { hasCompensatedWait } from "../sagas/saga-model.ts";
import { versionOf } from "./machines/machine-runtime.ts";
import type { Plan } from "./plan.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import type { DeliveryWork } from "./work/delivery-work.ts";

/**
 * The valid form of an answer id. It is checked because any producer can set the extension, and the id becomes part of
 * a primary key.
 */
const ANSWER_ID = /^[\w-]{1,64}$/;

/** The dead-letter reasons that count as a refusal. Any other reason is a failure, whose event may still run when it is replayed. */
const REFUSALS: Partial<Record<DeadLetterReason, RefusalReason>> = {
  too_late: "too_late",
  unused_event: "unused_event",
  no_instance: "no_instance",
  unknown_event: "unknown_event",
  start_conflict: "start_conflict",
  idempotency_mismatch: "idempotency_mismatch",
  corrupt: "corrupt",
};

const PENDING: StoredAnswer = { status: "pending" };

/** Make the commit that settles a delivery also write its answer, if a client waits for one. */
export function withStoredAnswer(env: PlanEnvironment, work: DeliveryWork, plan: Plan): Plan {
  if (work.decoded.kind !== "decoded") return plan;
  const { envelope } = work.decoded;
  const answerId = envelope.extensions[ANSWER_ID_EXTENSION];
  if (typeof answerId !== "string" || !ANSWER_ID.test(answerId)) return plan;
  const { commit } = plan;
  // The repeat of an erased event must leave no row that names its subject.
  if (!commit?.settlements.some((one) => one.kind === "delivery-done" && !one.isErased))
    return plan;
  const answer = plan.answer ?? answerOfLetter(env, work, envelope, plan);
  return { ...plan, commit: { ...commit, answer: { answerId, answer } } };
}

function answerOfLetter(
  env: PlanEnvironment,
  work: DeliveryWork,
  envelope: Envelope,
  { outcome, commit }: Plan,
): StoredAnswer {
  const [letter] = outcome === "dead_lettered" ? (commit?.deadLetters ?? []) : [];
  const reason = letter && REFUSALS[letter.reason];
  if (letter === undefined || reason === undefined) return PENDING;
  const message = letter.errors.at(-1)?.message ?? reason;
  const needsOperator =
    !isCancelOrUndo(envelope.type) &&
    (hasSenderId(envelope) || endsCompensatedWait(env, work, envelope.type));
  if (needsOperator) return { status: "refused", reason, message };
  const { workKey, eventType } = letter;
  return {
    status: "refused",
    reason,
    message,
    letter: { workKey, eventType, reason: letter.reason },
  };
}

/** Whether the event reports an effect that a saga declares a compensation for, such as a payment. */
function endsCompensatedWait(
  { machines }: PlanEnvironment,
  { delivery, instance }: DeliveryWork,
  type: string,
): boolean {
  const lookup = versionOf(machines, { machineId: delivery.sink, chartId: instance?.chartId });
  const saga = lookup.kind === "found" ? lookup.runtime.saga : undefined;
  return saga !== undefined && hasCompensatedWait(saga, type);
}
