import { EnvelopeCorruptError } from "../envelope/errors.ts";
import { SagascopeError } from "../kernel/errors.ts";
import { classifySendFailure, type SendFailure } from "../kernel/send-failure.ts";
import type { FeedPoisonPolicy, FeedRecord } from "../projects/feed.ts";
import { BatchRefusedError } from "./errors.ts";

/** The outcome of a batch that the sink did not fully accept. */
export interface Refusal {
  /** Number of leading events that were accepted. */
  readonly accepted: number;
  /** Why the remaining events were rejected. */
  readonly error: unknown;
  readonly failure: SendFailure;
  /** Whether the first unaccepted event is known to be the cause. */
  readonly identifiesEvent: boolean;
  /** Whether the events may have caused the failure. False for an outage or a misconfigured sink. */
  readonly counts: boolean;
}

/** Classify a sink's error. */
export function refusalOf(thrown: unknown, now: Date): Refusal {
  const partial = thrown instanceof BatchRefusedError;
  const error = partial ? thrown.cause : thrown;
  const failure = classifySendFailure(error, now);
  return {
    accepted: partial ? thrown.accepted : 0,
    error,
    failure,
    identifiesEvent: partial,
    counts: error instanceof SagascopeError ? error.fault === "message" : failure.kind !== "outage",
  };
}

/** How to handle a batch after consecutive failures. */
export type PoisonDecision =
  | { readonly action: "wait" }
  | { readonly action: "leave_out_first" }
  /** Halve the batch until the bad events are isolated. */
  | { readonly action: "bisect" };

/**
 * Decide how to handle a rejected batch. A failure that is not the events' fault, such as an outage, is always retried,
 * regardless of the policy.
 */
export function decidePoison(
  policy: FeedPoisonPolicy,
  refusal: Refusal,
  failures: number,
): PoisonDecision {
  if (policy === "block" || !refusal.counts) return { action: "wait" };
  const hopeless =
    refusal.failure.kind === "rejected" || refusal.error instanceof EnvelopeCorruptError;
  if (!hopeless && failures < policy.afterFailures) return { action: "wait" };
  return { action: refusal.identifiesEvent ? "leave_out_first" : "bisect" };
}

/** Two halves, the first no smaller than the second. */
export function halvesOf(
  batch: readonly FeedRecord[],
): readonly [readonly FeedRecord[], readonly FeedRecord[]] {
  const middle = Math.ceil(batch.length / 2);
  return [batch.slice(0, middle), batch.slice(middle)];
}
