import { InvalidConfigError } from "../../kernel/errors.ts";
import { isInfrastructureError } from "../../kernel/infrastructure-error.ts";
import { isNonRetryable, requestedDelayOf } from "../../kernel/retry-errors.ts";
import { MessageRejectedError } from "../errors.ts";
import type { ClaimedRow, OutboxLetterReason } from "../outbox-storage.ts";
import type { RetryStrategy } from "../retry/retry-strategy.ts";
import type { Outcome } from "./outcome.ts";

/** How failed messages are handled. */
export interface FailurePolicy {
  readonly retry: RetryStrategy;
  readonly attemptsMax: number;
  readonly deliveriesMax: number;
  readonly onPoison: OutboxPoisonPolicy;
  /**
   * The retry delay when the strategy has stopped retrying but the message is kept: under the `block` policy, or during
   * an outage.
   */
  readonly longestWaitMs: number;
}

/** What happens to a message that is no longer retried. */
export type OutboxPoisonPolicy =
  /** Store an open dead letter for an operator. */
  | "dead_letter"
  /** Store a dead letter that is already resolved. */
  | "skip"
  /** Keep retrying forever; with strict order, its key's later messages wait. */
  | "block"
  /** Discard the message. */
  | "drop";

export interface Failure {
  readonly error: unknown;
  /** Set if a relay's gate attributes the error to the destination. An `infrastructure` fault is always an outage. */
  readonly outage?: { readonly probeInMs: number };
  /** Set if a retry cannot succeed, with the reason. */
  readonly permanentReason?: OutboxLetterReason;
  /** Milliseconds since the message first failed. */
  readonly failingForMs: number;
}

/**
 * Decide a failed message's outcome. An outage is retried and never counted as an attempt. If the retry strategy itself
 * throws, the message is retried. A thrown error may ask for a delay or a dead letter, but it never releases a key that
 * `block` holds, and never makes `drop` delete a message early.
 */
export function decideFailure(row: ClaimedRow, failure: Failure, policy: FailurePolicy): Outcome {
  const { error, permanentReason, failingForMs, outage } = failure;
  if (permanentReason !== undefined) {
    return applyPoisonPolicy(
      row,
      { reason: permanentReason, error, counts: permanentReason === "rejected" },
      policy,
    );
  }
  const { longestWaitMs, onPoison } = policy;
  if (onPoison !== "block" && (error instanceof MessageRejectedError || isNonRetryable(error))) {
    const isResolved = onPoison === "skip";
    return { kind: "dead", row, reason: "rejected", error, counts: true, isResolved };
  }
  const attempts = row.attempts + 1;
  let delayMs: number | undefined;
  try {
    delayMs = checkDelay(policy.retry({ attempts, error, failingForMs }));
  } catch (strategyError) {
    return { kind: "retry", row, delayMs: longestWaitMs, error: strategyError, counts: true };
  }
  const asked = requestedDelayOf(error, new Date());
  // Where no attempt limit ends the retries, an error may only lengthen the delay.
  const atLeast = (ms: number) => Math.max(ms, asked?.ms ?? 0);
  if (outage !== undefined || isInfrastructureError(error)) {
    const waitMs = Math.max(delayMs ?? longestWaitMs, outage?.probeInMs ?? 0);
    return { kind: "retry", row, delayMs: atLeast(waitMs), error, counts: false };
  }
  if (delayMs !== undefined && attempts < policy.attemptsMax) {
    // A header that replaced the backoff would let the destination use up all attempts within seconds.
    const exactMs = asked?.isHeader ? undefined : asked?.ms;
    return { kind: "retry", row, delayMs: exactMs ?? atLeast(delayMs), error, counts: true };
  }
  return applyPoisonPolicy(
    row,
    { reason: "max_attempts", error, counts: true },
    { ...policy, longestWaitMs: atLeast(longestWaitMs) },
  );
}

function checkDelay(delayMs: number | undefined): number | undefined {
  if (delayMs === undefined || (Number.isFinite(delayMs) && delayMs >= 0)) return delayMs;
  throw new InvalidConfigError("retry", `must return at least 0 milliseconds, got ${delayMs}`);
}

function applyPoisonPolicy(
  row: ClaimedRow,
  why: {
    readonly reason: OutboxLetterReason;
    readonly error: unknown;
    readonly counts: boolean;
  },
  { onPoison, longestWaitMs }: FailurePolicy,
): Outcome {
  const isRejected = why.reason === "rejected"; // the handler has settled it, so `block` does not apply
  switch (isRejected && onPoison === "block" ? "dead_letter" : onPoison) {
    case "block":
      return { kind: "retry", row, delayMs: longestWaitMs, error: why.error, counts: why.counts };
    case "drop":
      return { kind: "dropped", row, error: why.error, counts: why.counts };
    default:
      return { kind: "dead", row, ...why, isResolved: onPoison === "skip" };
  }
}
