import { SagascopeError } from "@sagascope/core/errors";

/**
 * A role that is limited to some machines requested data that cannot be filtered by machine. All of such a role's SQL
 * passes through `narrowSql`, so an unanticipated read fails with this error instead of returning other machines' rows.
 */
export class NotByMachineError extends SagascopeError {
  readonly code = "NOT_BY_MACHINE";
  readonly fault = "caller";

  constructor(what: string) {
    super(`your role is limited to some machines, and this cannot be filtered by machine: ${what}`);
  }
}

/** The console requires a second factor that the user has not set up. */
export class SecondFactorRequiredError extends SagascopeError {
  readonly code = "SECOND_FACTOR_REQUIRED";
  readonly fault = "caller";

  constructor() {
    super("set up a second factor first: Settings, Account");
  }
}

export class TooManyRequestsError extends SagascopeError {
  readonly code = "TOO_MANY_REQUESTS";
  readonly fault = "caller";
  readonly retryAfterSeconds: number;

  constructor(retryAfterMs: number) {
    const seconds = Math.max(1, Math.ceil(retryAfterMs / 1_000));
    super(`too many attempts: wait ${seconds} s`);
    this.retryAfterSeconds = seconds;
  }
}

/** The user, role, session or token does not exist. */
export class AccessNotFoundError extends SagascopeError {
  readonly code = "ACCESS_NOT_FOUND";
  readonly fault = "caller";

  constructor(what: string) {
    super(`no ${what}`);
  }
}

/** A change to users, roles or tokens that is not allowed in the current state. */
export class AccessRefusedError extends SagascopeError {
  readonly code = "ACCESS_REFUSED";
  readonly fault = "caller";
}
