import { refuseMistake } from "../kernel/mistakes.ts";
import type { SagaOptions } from "./builder-types.ts";
import { InvalidSagaError } from "./errors.ts";
import { RetryPolicy } from "./retry-policy.ts";

const REMOVED =
  'recommendedOptions has been removed; write { unrecognizedErrors: "unknown", pauseOn: "programming-error", defaults: { retry: new RetryPolicy({ maxAttempts: 5, baseMs: 500 }), compensateRetry: new RetryPolicy({ maxAttempts: 10, baseMs: 1000 }) } }';

/**
 * Refuses any use. In a CommonJS project a missing export is `undefined`, and spreading that would silently remove a saga's
 * retries. Only `project check` gets its values, so that it judges running instances by the corrected saga.
 *
 * @internal
 */
export const recommendedOptions = {
  unrecognizedErrors: "unknown",
  pauseOn: "programming-error",
  get defaults(): SagaOptions["defaults"] {
    refuseMistake(new InvalidSagaError(REMOVED));
    return {
      retry: new RetryPolicy({ maxAttempts: 5, baseMs: 500 }),
      compensateRetry: new RetryPolicy({ maxAttempts: 10, baseMs: 1_000 }),
    };
  },
} as never;
