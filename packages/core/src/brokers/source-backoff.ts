import type { ExponentialDelay } from "../kernel/exponential-delay.ts";

/** Backoff after consecutive failures to read from a broker: a quick first retry, without flooding the broker during an outage. */
export const SOURCE_BACKOFF: ExponentialDelay = { baseMs: 50, factor: 2, maxMs: 2_000 };
