import { SagascopeError } from "../../../kernel/errors.ts";

/** Redis is unreachable or temporarily cannot accept writes. Never counted against an event. */
export class RedisUnavailableError extends SagascopeError {
  readonly code = "REDIS_UNAVAILABLE";
  readonly fault = "infrastructure";

  constructor(problem: string, options?: ErrorOptions) {
    super(`redis: ${problem}`, options);
  }
}

/** The stream holds positions from another source. Continuing would silently drop events. */
export class ForeignStreamError extends SagascopeError {
  readonly code = "FOREIGN_STREAM";
  readonly fault = "caller";

  constructor(key: string, problem: string) {
    super(`redis: stream '${key}' ${problem}; give each feed a stream of its own`);
  }
}
