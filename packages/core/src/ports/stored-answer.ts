import { inboxScope } from "../inbox/scope.ts";

/** Set by a client that waits for the answer to its event. The value is unique per request, even if the event is a repeat. */
export const ANSWER_ID_EXTENSION = "xsmanswerid";

/** How long an answer is stored. Its client polls for it several times per second. */
export const ANSWER_TTL_MS = 10 * 60 * 1000;

/** The `resolution` of a dead letter whose sender has received the refusal. */
export const REFUSAL_RESOLUTION = "refused";

/**
 * Why an event or cancellation was refused.
 *
 * - `too_late`: a cancellation arrived after the instance had ended or passed its pivot, or an event arrived too late
 *   for a wait that has a compensation.
 * - `unused_event`: the instance could not use the event in its state, or has ended.
 * - `ignored`: the instance ignored the event, as when a guard is false.
 * - `no_instance`: the subject has no instance.
 * - `unknown_event`: the machine has no transition on the event.
 * - `start_conflict`: the event would start the subject again, with another input.
 * - `idempotency_mismatch`: its id was used before, with other data.
 * - `corrupt`: its data does not fit the schema.
 */
export type RefusalReason =
  | "too_late"
  | "unused_event"
  | "ignored"
  | "no_instance"
  | "unknown_event"
  | "start_conflict"
  | "idempotency_mismatch"
  | "corrupt";

/** A dead letter that needs no operator once its sender has received the refusal. */
export interface RefusalLetter {
  readonly workKey: string;
  readonly eventType: string;
  readonly reason: string;
}

/** What a worker leaves for a waiting client. */
export type StoredAnswer =
  | { readonly status: "taken" | "pending" }
  | {
      readonly status: "refused";
      readonly reason: RefusalReason;
      readonly message: string;
      /** The dead letter that the client resolves before it throws. Absent if there is none, or if it must stay open. */
      readonly letter?: RefusalLetter;
    };

/** The answer that a delivery's commit writes. */
export interface AnswerWrite {
  readonly answerId: string;
  readonly answer: StoredAnswer;
}

/** Answers are stored in the inbox, so they expire and are erased like receipts. This scope keeps the two apart. */
export function answerScope({
  machineId,
  subject,
}: {
  readonly machineId: string;
  readonly subject: string;
}): string {
  return inboxScope("sagascope/answer", machineId, subject);
}
