import { exponentialDelayMs } from "../kernel/exponential-delay.ts";
import { isError } from "../kernel/realm.ts";

/**
 * The maximum number of times that the backoff doubles. Beyond this, the delay would far exceed any sensible maximum.
 */
const DOUBLINGS_MAX = 16;

/** The exponential backoff after consecutive failed cycles, in milliseconds, capped at `maxMs`. */
export function feedRetryDelayMs(failures: number, minMs: number, maxMs: number): number {
  const doubling = { baseMs: minMs, factor: 2, maxMs };
  return exponentialDelayMs(doubling, Math.min(failures, DOUBLINGS_MAX + 1));
}

/** The cap on a delay that a sink requests, so that a mistaken `Retry-After` cannot stop a feed for days. */
const REQUESTED_MAX_MS = 3_600_000;

/** The wait that a sink asked for through its error's `retryAfterMs`; 0 if it asked for none. */
export function requestedDelayMs(error: unknown): number {
  const asked = isError(error) && "retryAfterMs" in error ? error.retryAfterMs : 0;
  return typeof asked === "number" && asked > 0 ? Math.min(asked, REQUESTED_MAX_MS) : 0;
}
