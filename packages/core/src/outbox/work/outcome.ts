import type { Message } from "../../envelope/messages/message.ts";
import type { LogFields } from "../../kernel/logger.ts";
import { messageIdOf } from "../message-id.ts";
import type { ClaimedRow, OutboxLetterReason } from "../outbox-storage.ts";
import { errorText } from "./error-text.ts";

/** The outcome of one claimed message. */
export type Outcome =
  | { readonly kind: "delivered"; readonly row: ClaimedRow; readonly message: Message }
  | Retried
  /** Not attempted because an earlier message of its key awaits a retry; it is released with the same delay. */
  | {
      readonly kind: "blocked";
      readonly row: ClaimedRow;
      readonly head: ClaimedRow;
      readonly delayMs: number;
    }
  | DeadLetteredOutcome
  /** Discarded without a dead letter. */
  | {
      readonly kind: "dropped";
      readonly row: ClaimedRow;
      readonly error: unknown;
      readonly counts: boolean;
    }
  /** Not attempted, or abandoned with an unknown result. It is released, by default with no delay. */
  | { readonly kind: "untried"; readonly row: ClaimedRow; readonly delayMs?: number }
  /** The lease may be lost, so the message is not settled. */
  | { readonly kind: "lost"; readonly row: ClaimedRow };

/** The outcome of a message that failed and will be retried. */
export interface Retried {
  readonly kind: "retry";
  readonly row: ClaimedRow;
  readonly delayMs: number;
  readonly error: unknown;
  /** Whether the failure counts as an attempt. */
  readonly counts: boolean;
}

/** The outcome of a message that is dead-lettered. */
export interface DeadLetteredOutcome {
  readonly kind: "dead";
  readonly row: ClaimedRow;
  readonly reason: OutboxLetterReason;
  readonly error: unknown;
  readonly counts: boolean;
  readonly isResolved: boolean;
}

/**
 * The log fields of a failed message. `id` is its row's, and `messageId` is the one that its consumer received. The
 * error is repeated as text, because a logger that serializes with `JSON.stringify` drops an error's message.
 */
export function failureFields(
  outcome: Extract<Outcome, { kind: "retry" | "dead" | "dropped" }>,
): LogFields {
  const { row, error, counts } = outcome;
  return {
    id: row.id,
    messageId: messageIdOf(row),
    topic: row.topic,
    attempts: row.attempts + (counts ? 1 : 0),
    ...(outcome.kind === "dead" && { reason: outcome.reason }),
    ...(row.defect !== undefined && { defect: row.defect }),
    error,
    errorText: errorText(error),
  };
}
