import { SagascopeError } from "../kernel/errors.ts";

/** A saga's definition is invalid. */
export class InvalidSagaError extends SagascopeError {
  readonly code = "INVALID_SAGA";
  readonly fault = "caller";
}

/** A retry policy has invalid settings, or its random number generator returned an invalid value. */
export class InvalidRetryPolicyError extends SagascopeError {
  readonly code = "INVALID_RETRY_POLICY";
  readonly fault = "caller";
}
