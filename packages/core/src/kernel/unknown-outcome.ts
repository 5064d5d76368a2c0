import { SagascopeError } from "./errors.ts";
import { isNonRetryable } from "./non-retryable.ts";

/**
 * Error codes after which the request may have been sent. A refused connection or a failed DNS lookup means that it was
 * not.
 */
const LOST_RESPONSE_CODE =
  /^(ECONN(RESET|ABORTED)|E(SOCKET)?TIMEDOUT|EPIPE|ERR_(CANCELED|BAD_RESPONSE)|UND_ERR_(SOCKET|HEADERS_TIMEOUT|BODY_TIMEOUT)|CALL_TIMEOUT|CALL_KILLS_WORKER|WORKER_STOPPING)$/;
/**
 * Error names that indicate a lost response. An `APIError` without an HTTP status means that its SDK could not read the
 * response.
 */
const LOST_RESPONSE_NAME = /(Timeout|Abort|Connection|API)Error$/;
/**
 * Names of programming errors. Their outcome is unknown, because a bug in the step or a failure to parse the response
 * may occur after the request was sent.
 */
const PROGRAMMING_ERROR_NAME = /^(Type|Reference|Syntax|Range)Error$/;
/** 5xx statuses that mean the request was not processed; 52x come from a proxy that could not reach the origin. */
const UNPROCESSED_STATUSES: readonly number[] = [501, 503, 505, 511, 521, 522, 523, 525, 526];
/** How many levels of an error's `cause` chain are examined. Limited because the chain may be cyclic. */
const CAUSES_MAX = 5;

interface HasStatus {
  readonly status?: unknown;
  readonly statusCode?: unknown;
}

interface Failure extends HasStatus {
  readonly outcomeUnknown?: unknown;
  readonly name?: unknown;
  readonly code?: unknown;
  readonly response?: HasStatus | null;
  readonly $metadata?: { readonly httpStatusCode?: unknown } | null;
  readonly cause?: unknown;
}

/** Whether a failed call may have taken effect, had none on evidence, or is only assumed to have had none. */
export function outcomeOfError(error: unknown): "unknown" | "refused" | "assumed" {
  let current = error as Failure | null | undefined;
  try {
    let isRefused = isNonRetryable(error) && !(error instanceof SagascopeError);
    for (let depth = 0; depth < CAUSES_MAX && current; depth += 1) {
      if (typeof current.outcomeUnknown === "boolean")
        return current.outcomeUnknown ? "unknown" : "refused";
      const status = httpStatusOf(current);
      if (status !== undefined) {
        if (isUndecided(status)) return "unknown";
        isRefused ||= status >= 400 && ![408, 409, 499, 503].includes(status);
        break;
      }
      if (isLostAnswer(current)) return "unknown";
      isRefused ||= current.code === "ECONNREFUSED";
      current = current.cause as Failure | undefined;
    }
    return isRefused ? "refused" : "assumed";
  } catch {
    return "unknown"; // a getter threw
  }
}

export function isOutcomeUnknown(error: unknown): boolean {
  return outcomeOfError(error) === "unknown";
}

/** Whether an error points to a bug in the code that threw it, rather than to a network failure. */
export function isProgrammingError(error: unknown): boolean {
  if (typeof error !== "object" || error === null) return false;
  const failure: Failure = error;
  if (!PROGRAMMING_ERROR_NAME.test(String(failure.name))) return false;
  // fetch reports every network error as a TypeError, with the underlying error as its `cause`.
  return failure.cause === undefined || isInvalidUrl(failure.cause);
}

function isInvalidUrl(error: unknown): boolean {
  return (error as Failure | null)?.code === "ERR_INVALID_URL";
}

function httpStatusOf({ status, statusCode, response, $metadata }: Failure): number | undefined {
  return [
    status,
    statusCode,
    response?.status,
    response?.statusCode,
    $metadata?.httpStatusCode,
  ].find((value): value is number => typeof value === "number" && value >= 200 && value < 600);
}

/**
 * Whether an HTTP status on an error leaves the outcome unknown. An error with a success status means that the response
 * body was lost.
 */
function isUndecided(status: number): boolean {
  return status < 300 || (status >= 500 && !UNPROCESSED_STATUSES.includes(status));
}

function isLostAnswer(failure: Failure): boolean {
  const { name, code, cause } = failure;
  if (code === "UND_ERR_CONNECT_TIMEOUT") return false;
  return (
    LOST_RESPONSE_CODE.test(String(code)) ||
    // Check the class name too, because many SDKs leave `name` as "Error" in their error classes.
    [name, failure.constructor?.name].some((text) => LOST_RESPONSE_NAME.test(String(text))) ||
    // fetch reports every network error as a TypeError with a `cause`; a bug has no `cause`.
    (cause === undefined && PROGRAMMING_ERROR_NAME.test(String(name)))
  );
}
