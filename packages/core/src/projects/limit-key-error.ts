import { SagascopeError } from "../kernel/errors.ts";
import { callLabel } from "../sagas/call-labels.ts";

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
