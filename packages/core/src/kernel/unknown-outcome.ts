/** The request may have been sent. A refused connection or a failed DNS lookup means that it was not. */
const LOST_ANSWER_CODE =
  /^(ECONN(RESET|ABORTED)|E(SOCKET)?TIMEDOUT|EPIPE|ERR_CANCELED|UND_ERR_(SOCKET|HEADERS_TIMEOUT|BODY_TIMEOUT)|CALL_TIMEOUT|CALL_KILLS_WORKER|WORKER_STOPPING)$/;
const LOST_ANSWER_NAME = /(Timeout|Abort|Connection)Error$/;
/** A gateway reports that it got no usable answer. */
const GATEWAY_STATUSES: readonly unknown[] = [502, 504];
/** Bounds the walk through `cause`, which may be cyclic. */
const CAUSES_MAX = 5;

interface Failure {
  readonly outcomeUnknown?: unknown;
  readonly name?: unknown;
  readonly code?: unknown;
  readonly status?: unknown;
  readonly statusCode?: unknown;
  readonly response?: { readonly status?: unknown } | null;
  readonly cause?: unknown;
}

/** Whether a call that failed with this error may have taken effect. An error can decide that with a boolean `outcomeUnknown`. */
export function isOutcomeUnknown(error: unknown): boolean {
  let current = error as Failure | null | undefined;
  try {
    for (let depth = 0; depth < CAUSES_MAX && current; depth += 1) {
      if (typeof current.outcomeUnknown === "boolean") return current.outcomeUnknown;
      if (isLostAnswer(current)) return true;
      current = current.cause as Failure | undefined;
    }
    return false;
  } catch {
    return true; // a getter threw
  }
}

function isLostAnswer(failure: Failure): boolean {
  const { name, code, status, statusCode, response } = failure;
  if (code === "UND_ERR_CONNECT_TIMEOUT") return false;
  return (
    LOST_ANSWER_CODE.test(String(code)) ||
    // Many SDKs leave `name` at "Error" in their error classes.
    [name, failure.constructor?.name].some((text) => LOST_ANSWER_NAME.test(String(text))) ||
    GATEWAY_STATUSES.includes(status ?? statusCode ?? response?.status)
  );
}
