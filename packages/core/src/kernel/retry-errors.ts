import { chainOf, type Failure } from "./outcomes/failure.ts";
import { httpStatusIn, retryAfterHeaderIn } from "./outcomes/reply-status.ts";
import { isDate } from "./realm.ts";

/**
 * Throw this from a service when retrying cannot help, such as for a declined card. The remaining attempts are skipped: the error
 * goes to the chart or the saga's compensation at once, or becomes a dead letter. Any error with `nonRetryable: true` works as well.
 */
export class NonRetryableError extends Error {
  override readonly name: string = "NonRetryableError";
  readonly nonRetryable = true;
}

/** Whether a thrown value has `nonRetryable: true`. */
export function isNonRetryable(error: unknown): boolean {
  return (error as { readonly nonRetryable?: unknown } | null | undefined)?.nonRetryable === true;
}

/** The longest retry delay that is honoured. A longer one more likely indicates a wrong unit or clock. */
const RETRY_AFTER_MAX_MS = 7 * 86_400_000;
const SECONDS = /^\d+(\.\d+)?$/;
/**
 * Matches the start of an HTTP date (a weekday) or an ISO 8601 date. `Date.parse` alone would accept almost any text
 * with a number.
 */
const DATE = /^((Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]*,? |\d{4}-\d\d-\d\dT)/;
/** Matches the obsolete asctime date format, which has no time zone and means GMT. */
const ASCTIME = /^\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}$/;

/** Marks a `RetryAfterError` whose delay came from a header. It is a registered symbol, so that every copy of the library reads it. */
const FROM_HEADER = Symbol.for("sagascope.retryAfterHeader");

interface RetryAfterOptions extends ErrorOptions {
  /** A `Retry-After` header: seconds or an HTTP date. If it is missing or malformed, the retry policy decides. */
  readonly retryAfter?: string | number | Date | null | undefined;
  /** The delay in milliseconds; takes precedence over `retryAfter`. */
  readonly retryAfterMs?: number | undefined;
}

/**
 * Throw this from a service to choose the delay before its next attempt, up to 7 days.
 * Any error with a numeric `retryAfterMs` works as well. A `Retry-After` header, passed as `retryAfter`, reports an outage, and can only lengthen the backoff.
 */
export class RetryAfterError extends Error {
  override readonly name: string = "RetryAfterError";
  readonly retryAfterMs: number | undefined;
  /**
   * The time of the next attempt, set instead of `retryAfterMs` when a date was given. The engine compares it with its
   * own clock.
   */
  readonly retryAt: Date | undefined;

  constructor(message: string, { retryAfter, retryAfterMs, ...options }: RetryAfterOptions) {
    super(message, options);
    const text = String(retryAfter).trim();
    this.retryAfterMs = retryAfterMs ?? (SECONDS.test(text) ? Number(text) * 1_000 : undefined);
    this.retryAt = isDate(retryAfter) ? retryAfter : parseDate(text);
    Object.defineProperty(this, FROM_HEADER, { value: typeof retryAfterMs !== "number" });
  }
}

/** The delay that a thrown value requests before the next attempt. */
interface RequestedDelay {
  readonly ms: number;
  /** Whether a `Retry-After` header gave the delay, rather than the code that threw. */
  readonly isHeader: boolean;
}

/** The delay that an error or the outermost of its causes requests: its `retryAfterMs`, or a failed response's `Retry-After`. */
export function requestedDelayOf(error: unknown, now: Date): RequestedDelay | undefined {
  try {
    return chainOf(error)
      .map((failure) => ownDelayOf(failure, now) ?? headerDelayOf(failure, now))
      .find((delay) => delay !== undefined);
  } catch {
    return undefined; // a getter threw
  }
}

function ownDelayOf(failure: object, now: Date): RequestedDelay | undefined {
  const { retryAfterMs, retryAt } = failure as Partial<RetryAfterError>;
  const isDated = typeof retryAt?.getTime === "function" && "retryAfterMs" in failure;
  const ms = retryAfterMs ?? (isDated ? retryAt.getTime() - now.getTime() : undefined);
  if (typeof ms !== "number" || Number.isNaN(ms)) return undefined;
  return {
    ms: Math.min(RETRY_AFTER_MAX_MS, Math.max(0, Math.ceil(ms))),
    isHeader: Reflect.get(failure, FROM_HEADER) === true,
  };
}

function headerDelayOf(failure: Failure, now: Date): RequestedDelay | undefined {
  // With a 202 or a redirect, the header says when to fetch the result.
  if ((httpStatusIn(failure) ?? 400) < 400) return undefined;
  const header = retryAfterHeaderIn(failure);
  if (header === undefined) return undefined;
  return ownDelayOf(new RetryAfterError("", { retryAfter: String(header) }), now);
}

function parseDate(text: string): Date | undefined {
  if (!DATE.test(text)) return undefined;
  return new Date(ASCTIME.test(text) ? `${text} GMT` : text);
}
