import { SagascopeError } from "../kernel/errors.ts";

/**
 * A project's `dedupKey` function returned a key that the inbox cannot store. The envelope fails as if its step had
 * thrown.
 */
export class InvalidDedupKeyError extends SagascopeError {
  readonly code = "INVALID_DEDUP_KEY";
  readonly fault = "message";

  constructor(problem: string) {
    super(`dedup key ${problem}`);
  }
}
