import { SagascopeError } from "../kernel/errors.ts";
import { callLabel } from "../sagas/call-labels.ts";

/** A project's definition is invalid. `field` is the path of the invalid setting. */
export class InvalidProjectError extends SagascopeError {
  readonly code = "INVALID_PROJECT";
  readonly fault = "caller";
  readonly field: string;

  constructor(field: string, problem: string) {
    super(`project: ${field} ${problem}`);
    this.field = field;
  }
}

/** A service's `perKey.key` function returned no key, so the call was not made. */
export class LimitKeyError extends SagascopeError {
  readonly code = "LIMIT_KEY";
  readonly fault = "message";
  readonly nonRetryable = true;
  readonly outcomeUnknown = false;

  constructor(service: string, problem: string, options?: ErrorOptions) {
    super(
      `service '${callLabel(service)}' was not called, because its perKey.key function ${problem}`,
      options,
    );
  }
}
