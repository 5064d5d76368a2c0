import { refuseMistake } from "../kernel/mistakes.ts";
import { InvalidSagaError } from "./errors.ts";

/**
 * Refuses any use. In a CommonJS project a missing export is `undefined`, and spreading that would silently remove a saga's
 * retries.
 *
 * @internal
 */
export const recommendedOptions = {
  get defaults(): undefined {
    refuseMistake(
      new InvalidSagaError(
        'recommendedOptions has been removed; write { unrecognizedErrors: "unknown", pauseOn: "programming-error", defaults: { retry: new RetryPolicy({ maxAttempts: 5, baseMs: 500 }), compensateRetry: new RetryPolicy({ maxAttempts: 10, baseMs: 1000 }) } }',
      ),
    );
    return undefined;
  },
} as never;
