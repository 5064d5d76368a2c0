import { InvalidConfigError, MissingExtraError, SagascopeError } from "./errors.ts";
import { chainOf, type Failure, fieldAt } from "./outcomes/failure.ts";
import { isThrottled } from "./outcomes/provider-code.ts";
import { httpStatusIn, isUnavailableReply, isUnsentGrpcCall } from "./outcomes/reply-status.ts";
import { isConnectionFailure, wasNotSent } from "./outcomes/transport.ts";
import { isNonRetryable, requestedDelayOf } from "./retry-errors.ts";
import { outcomeOfError } from "./unknown-outcome.ts";

/** What the error of a service call, a relay, a feed or an outbox relay says about its destination. */
export interface SendFailure {
  /**
   * - `outage`: the destination is unreachable, too slow or overloaded.
   * - `failed`: the message may be the cause.
   * - `rejected`: the code that threw says that a retry cannot help.
   */
  readonly kind: "outage" | "failed" | "rejected";
  /** The delay that the error or one of its causes requests. */
  readonly retryAfterMs?: number;
  /** Set for HTTP 500, which points to an outage only if several subjects get it. */
  readonly isServerError?: true;
  /** Set if the client failed to connect, so that nothing was sent. */
  readonly isUnsent?: true;
  /** Set for an outage that the destination has reported itself, as with a 503. */
  readonly isReply?: true;
}

interface SendOptions {
  /** The destination depends on the message, so only Sagascope's own errors are outages. */
  readonly countsNetworkErrors?: boolean | undefined;
  /** The error is that of a step or service, in which an invalid setting is a bug rather than an unusable destination. */
  readonly isServiceCall?: boolean;
}

/** Classify a failed send by its error and that error's causes. */
export function classifySendFailure(
  error: unknown,
  now: Date,
  options: SendOptions = {},
): SendFailure {
  const delay = requestedDelayOf(error, now);
  const requested = delay && { retryAfterMs: delay.ms };
  try {
    if (isNonRetryable(error)) return { kind: "rejected", ...requested };
    const lookupError = error instanceof SagascopeError ? fieldAt(error, "lookupError") : undefined;
    const chain = chainOf(lookupError ?? error, isAlreadyClassified);
    if (chain.some((one) => one instanceof SagascopeError && isOwnOutage(one, options)))
      return { kind: "outage", ...requested };
    if (options.countsNetworkErrors) return { kind: "failed", ...requested };
    const foreign = chain.filter((one) => !isAlreadyClassified(one));
    const isReply =
      foreign.some((one) => isUnavailableReply(one) || isThrottled(one)) ||
      (foreign.length === chain.length && requestedDelayOf(chain[0], now)?.isHeader === true);
    if (!isReply && !foreign.some(showsConnectionFailure)) {
      const isServerError = chain.some((one) => httpStatusIn(one) === 500);
      return { kind: "failed", ...requested, ...(isServerError && { isServerError }) };
    }
    // The outcome check excludes errors that may follow a sent request, such as a failure to connect after a redirect, or to a database.
    const isUnsent =
      chain.some((one) => wasNotSent(one) || isUnsentGrpcCall(one)) &&
      chain.every((one) => httpStatusIn(one) === undefined) &&
      outcomeOfError(error) === "inconclusive";
    return { kind: "outage", ...requested, ...(isUnsent ? { isUnsent } : isReply && { isReply }) };
  } catch {
    return { kind: "failed", ...requested }; // a getter threw
  }
}

/** Whether the code that threw has already classified the failure. */
function isAlreadyClassified(failure: Failure): boolean {
  return failure instanceof SagascopeError || isNonRetryable(failure);
}

function isOwnOutage(error: SagascopeError, { isServiceCall }: SendOptions): boolean {
  if (error.code === "CALL_TIMEOUT") return true;
  if (error.code === "WORKER_STOPPING") return false;
  // A misconfigured destination fails every message.
  if (error instanceof InvalidConfigError || error instanceof MissingExtraError)
    return !isServiceCall;
  return error.fault === "infrastructure";
}

function showsConnectionFailure(failure: Failure): boolean {
  // An HTTP error response proves that the connection worked, whatever the client calls its error.
  return (httpStatusIn(failure) ?? 0) < 300 && isConnectionFailure(failure);
}
