import { SagascopeError } from "@sagascope/core/errors";

/** The arguments or environment are invalid, or the request was refused. Exit code 2. */
export class UsageError extends SagascopeError {
  readonly code = "USAGE";
  readonly fault = "caller";
}

/** The named item does not exist. Exit code 1. */
export class NotFoundError extends SagascopeError {
  readonly code = "NOT_FOUND";
  readonly fault = "caller";
}

/** The operation was attempted and failed. Exit code 1. */
export class CommandFailedError extends SagascopeError {
  readonly code = "COMMAND_FAILED";
  readonly fault = "message";
}

/** `project check --history` found recorded steps whose result would differ with the new code. Exit code 3. */
export class HistoryDiffersError extends SagascopeError {
  readonly code = "HISTORY_DIFFERS";
  readonly fault = "caller";
}
