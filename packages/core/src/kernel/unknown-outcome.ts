import { SagascopeError } from "./errors.ts";
import {
  causesOf,
  type ErrorOutcome,
  type Failure,
  fieldAt,
  matches,
  type Signal,
} from "./outcomes/failure.ts";
import { withProviderCode } from "./outcomes/provider-code.ts";
import { outcomeOfStatus } from "./outcomes/reply-status.ts";
import { isFromRequestClient, outcomeOfTransport } from "./outcomes/transport.ts";
import { isNonRetryable } from "./retry-errors.ts";

/**
 * Names of programming errors. Their outcome is unknown, because a bug in the step or a failure to parse the response
 * may occur after the request was sent.
 */
const PROGRAMMING_ERROR_NAME = /^(Type|Reference|Syntax|Range)Error$/;

/** The signals that leave room for an earlier request. */
const INDEFINITE: readonly (Signal | undefined)[] = ["inconclusive", "doubtful", "key-used"];

/**
 * What an error says about the effect of the call that threw it. A lost response anywhere among its causes outweighs
 * a refusal, unless the error has `outcomeUnknown: false`.
 *
 * A restart repeats a refused step under a new idempotency key, so only a decision of the service is "refused".
 *
 * @param isOfRequest - whether the code that threw made only one request, so that any failure to connect is that request's
 */
export function outcomeOfError(error: unknown, isOfRequest = false): ErrorOutcome {
  try {
    const signal = judge(error, new Set(), isOfRequest);
    if (signal === "key-used") return "unknown";
    return signal === "doubtful" ? "assumed" : signal;
  } catch {
    return "unknown"; // a getter threw
  }
}

/** Whether the error of a single request, such as a send to a broker, is evidence that it had no effect. */
export function isRejection(error: unknown): boolean {
  const outcome = outcomeOfError(error, true);
  return outcome === "refused" || outcome === "inconclusive";
}

/** Whether only an error's status shows a refusal, such as a library's own 402. Retries and pauses do not follow a status. */
export function isUnmarkedRefusal(error: unknown): boolean {
  if (outcomeOfError(error) !== "refused") return false;
  return !isNonRetryable(error) && fieldAt(error, "outcomeUnknown") !== false;
}

export function isOutcomeUnknown(error: unknown): boolean {
  return outcomeOfError(error) === "unknown";
}

/** Whether an error points to a bug in the code that threw it, rather than to a network failure. */
export function isProgrammingError(error: unknown): boolean {
  if (!matches(fieldAt(error, "name"), PROGRAMMING_ERROR_NAME)) return false;
  // fetch reports every network error as a TypeError, with the underlying error as its `cause`.
  const cause = fieldAt(error, "cause");
  return cause === undefined || fieldAt(cause, "code") === "ERR_INVALID_URL";
}

/** @param seen - the errors judged so far, because causes may form a cycle */
function judge(error: unknown, seen: Set<unknown>, isCauseOfRequest: boolean): Signal {
  if (typeof error !== "object" || error === null || seen.has(error)) return "assumed";
  seen.add(error);
  const failure = error as Failure;
  if (failure.outcomeUnknown === true) return "unknown";
  const isOfRequest = isCauseOfRequest || isFromRequestClient(failure);
  const own = ownSignal(failure, isOfRequest);
  const causes = causesOf(failure).map((cause) => judge(cause, seen, isOfRequest));
  const signals = [own, ...causes];
  const isIndefinite = signals.some((signal) => INDEFINITE.includes(signal));
  // The step's code cannot see its client's resends either, so its word does not make a 429 definite.
  const declared = isIndefinite ? "inconclusive" : "refused";
  if (failure.outcomeUnknown === false) return declared;
  if (signals.includes("key-used")) return "key-used";
  if (signals.includes("unknown")) return "unknown";
  // The engine's own non-retryable errors, such as a result that cannot be stored, follow a call that ran.
  if (isNonRetryable(error) && !(error instanceof SagascopeError)) return declared;
  // An AggregateError lists only the requests that failed; others may have succeeded.
  const inherited = failure.name === "AggregateError" ? undefined : causes[0];
  const signal = wasResent(failure) ? "assumed" : (own ?? inherited ?? "assumed");
  if (signal === "assumed" && isIndefinite) return "doubtful";
  return signal === "refused" ? declared : signal;
}

function ownSignal(failure: Failure, isOfRequest: boolean): Signal | undefined {
  const isBug = failure.cause === undefined && isProgrammingError(failure);
  const signal =
    outcomeOfStatus(failure) ??
    outcomeOfTransport(failure, isOfRequest) ??
    (isBug ? "unknown" : undefined);
  return failure instanceof SagascopeError ? signal : withProviderCode(failure, signal);
}

/** Whether the AWS SDK or got retried, or fetch or axios followed a redirect. The error then describes only the last request. */
function wasResent(failure: Failure): boolean {
  const { $metadata, request, response = failure } = failure;
  return (
    fieldAt(response, "redirected") === true ||
    Number(fieldAt($metadata, "attempts")) > 1 ||
    Number(fieldAt(request, "retryCount")) > 0 ||
    Number(fieldAt(fieldAt(request, "_redirectable") ?? request, "_redirectCount")) > 0
  );
}
