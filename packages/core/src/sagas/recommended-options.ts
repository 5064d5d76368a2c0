import type { SagaOptions } from "./builder-types.ts";
import { RetryPolicy } from "./retry-policy.ts";

/**
 * The options that make a saga safe for payments. Pass them to `sagaBuilder`, or spread them before your own.
 *
 * An unfamiliar error counts as an unknown outcome, and a bug pauses the saga. A call gets 5 attempts within about 8
 * seconds, and a compensation 10 within about 3 minutes. Your own `defaults` replace these retries, unless you spread
 * `recommendedOptions.defaults` into them.
 */
export const recommendedOptions: {
  readonly unrecognizedErrors: "unknown";
  readonly pauseOn: "programming-error";
  readonly defaults: { readonly retry: RetryPolicy; readonly compensateRetry: RetryPolicy };
} = Object.freeze({
  unrecognizedErrors: "unknown",
  pauseOn: "programming-error",
  defaults: Object.freeze({
    retry: new RetryPolicy({ maxAttempts: 5, baseMs: 500 }),
    compensateRetry: new RetryPolicy({ maxAttempts: 10, baseMs: 1_000 }),
  }),
} satisfies SagaOptions);
