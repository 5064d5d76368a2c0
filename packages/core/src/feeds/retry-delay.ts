import { exponentialDelayMs } from "../kernel/exponential-delay.ts";

/**
 * The maximum number of times that the backoff doubles. Beyond this, the delay would far exceed any sensible maximum.
 */
const DOUBLINGS_MAX = 16;

/** The exponential backoff after consecutive failed cycles, in milliseconds, capped at `maxMs`. */
export function feedRetryDelayMs(failures: number, minMs: number, maxMs: number): number {
  const doubling = { baseMs: minMs, factor: 2, maxMs };
  return exponentialDelayMs(doubling, Math.min(failures, DOUBLINGS_MAX + 1));
}
