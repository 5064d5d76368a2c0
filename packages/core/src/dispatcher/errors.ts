import { SagascopeError } from "../kernel/errors.ts";

/** A delivery is for a relay that this worker's project does not have, as while a new version is rolled out. */
export class UnknownRelayError extends SagascopeError {
  readonly code = "UNKNOWN_RELAY";
  readonly fault = "infrastructure";

  constructor(relay: string) {
    super(`relay '${relay}' is not in this worker: start a worker of the project that defines it`);
  }
}

/** A relay's destination is down, slow or misconfigured. Never counted against an envelope. */
export class RelayUnavailableError extends SagascopeError {
  readonly code = "RELAY_UNAVAILABLE";
  readonly fault = "infrastructure";

  constructor(relay: string, cause: unknown) {
    super(`relay '${relay}': ${cause instanceof Error ? cause.message : String(cause)}`, { cause });
  }
}
