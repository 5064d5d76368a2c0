import { SagascopeError } from "@sagascope/core/errors";

/** The embedded Postgres cannot be started, or its response shows that its data is unusable. */
export class EmbeddedPostgresError extends SagascopeError {
  readonly code = "EMBEDDED_POSTGRES_FAILED";
  readonly fault = "infrastructure";

  constructor(problem: string, options?: ErrorOptions) {
    super(`embedded Postgres: ${problem}`, options);
  }
}
