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
 * Throw this from a service to choose the delay before its next attempt, up to 7 days. The failure uses an attempt like any other.
 * Any error with a numeric `retryAfterMs` works as well. In an outbox, `retryAfter` can only lengthen the backoff.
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

/** Whether the delay that a thrown value requests is that of a `Retry-After` header, rather than one that the code chose. */
export function isRetryAfterHeader(error: unknown): boolean {
  return (error as { readonly [FROM_HEADER]?: unknown } | null | undefined)?.[FROM_HEADER] === true;
}

/** The retry delay in milliseconds that a thrown value requests, if any. */
export function retryAfterMsOf(error: unknown, now: Date): number | undefined {
  try {
    const { retryAfterMs, retryAt } = error as Partial<RetryAfterError>;
    const isDated = typeof retryAt?.getTime === "function" && "retryAfterMs" in (error as object);
    const ms = retryAfterMs ?? (isDated ? retryAt.getTime() - now.getTime() : undefined);
    if (typeof ms !== "number" || Number.isNaN(ms)) return undefined;
    return Math.min(RETRY_AFTER_MAX_MS, Math.max(0, Math.ceil(ms)));
  } catch {
    return undefined; // not an object, or a getter threw
  }
}

function parseDate(text: string): Date | undefined {
  if (!DATE.test(text)) return undefined;
  return new Date(ASCTIME.test(text) ? `${text} GMT` : text);
}
