import { SagascopeError } from "../../../kernel/errors.ts";

/** The receiver rejected the message. Counted as an attempt, since the events may be the cause. */
export class WebhookRefusedError extends SagascopeError {
  readonly code = "WEBHOOK_REFUSED";
  readonly fault = "message";
  readonly status: number;

  constructor(status: number) {
    super(`webhook: answered ${status}`);
    this.status = status;
  }
}

/** The receiver is unreachable or temporarily unavailable. Never counted against an event. */
export class WebhookUnavailableError extends SagascopeError {
  readonly code = "WEBHOOK_UNAVAILABLE";
  readonly fault = "infrastructure";
  /** The wait that the receiver asked for in `Retry-After`. */
  readonly retryAfterMs: number | undefined;

  constructor(problem: string, options?: ErrorOptions & { readonly retryAfterMs?: number }) {
    super(`webhook: ${problem}`, options);
    this.retryAfterMs = options?.retryAfterMs;
  }
}
