import { SagascopeError } from "../kernel/errors.ts";
import { describeThrown } from "../kernel/thrown.ts";
import { callLabel } from "../sagas/call-labels.ts";

/** A service call timed out, so its outcome is unknown. */
export class CallTimeoutError extends SagascopeError {
  readonly code = "CALL_TIMEOUT";
  readonly fault = "message";

  constructor(service: string, timeoutMs: number) {
    super(`service '${callLabel(service)}' did not answer within ${timeoutMs} ms`);
  }
}

/** The state that invoked the call was exited while the call ran. */
export class StateLeftError extends SagascopeError {
  readonly code = "STATE_LEFT";
  readonly fault = "message";

  constructor() {
    super("the state that asked for this call was left");
  }
}

/** The call has no attempts left, and the last one crashed or blocked its worker in isolation, so it is not made again. */
export class CallKillsWorkerError extends SagascopeError {
  readonly code = "CALL_KILLS_WORKER";
  readonly fault = "message";

  constructor(service: string, deaths: number) {
    super(
      `service '${callLabel(service)}' crashed its worker or blocked its event loop past the lease: ${deaths} workers died or stalled while calling it, the last ones in isolation`,
    );
  }
}

/** The worker is stopping. The call is released for another worker to retry. */
export class WorkerStoppingError extends SagascopeError {
  readonly code = "WORKER_STOPPING";
  readonly fault = "infrastructure";

  constructor() {
    super("the worker is stopping");
  }
}

/** A chart names a service or action that this worker's code does not have. */
export class UnknownServiceError extends SagascopeError {
  readonly code = "UNKNOWN_SERVICE";
  readonly fault = "message";
  readonly outcomeUnknown = false;

  constructor(machineId: string, name: string) {
    super(`machine '${machineId}' has no service or action '${name}' in this worker`);
  }
}

/** `saveProgress` stored nothing. A call that fails with this error has begun its work, so its outcome is unknown. */
export class ProgressNotSavedError extends SagascopeError {
  readonly code = "PROGRESS_NOT_SAVED";
  readonly fault = "message";
  readonly outcomeUnknown = true;

  constructor(service: string, reason: string) {
    super(`the progress of service '${callLabel(service)}' was not saved: ${reason}`);
  }
}

/** A saga was cancelled while the call of its step waited for a worker, a limit, a retry or its service. */
export class CallNotMadeError extends SagascopeError {
  readonly code = "CALL_NOT_MADE";
  readonly fault = "message";
  readonly nonRetryable = true;
  readonly outcomeUnknown = false;

  /** @param status - of the service, if that held the call back */
  constructor(service: string, status?: "paused" | "unavailable") {
    const wait = status ? `was ${status}` : "waited for a worker, a limit or its next attempt";
    super(`the saga was cancelled while service '${callLabel(service)}' ${wait}`);
  }
}

/** A saga's results have reached their limit, so its next step was not called. */
export class SagaTooLargeError extends SagascopeError {
  readonly code = "SAGA_TOO_LARGE";
  readonly fault = "message";
  readonly nonRetryable = true;
  readonly outcomeUnknown = false;

  constructor(step: string, lengthMax: number) {
    super(
      `step '${step}' was not called, because the saga's results exceed ${lengthMax / 2 ** 20} MiB; store large data elsewhere, and return its id`,
    );
  }
}

/** A child saga did not complete, or could not be undone. */
export class ChildSagaError extends SagascopeError {
  readonly code = "CHILD_SAGA_FAILED";
  readonly fault = "message";
  readonly nonRetryable = true;
  /** True if an effect of the child may remain, and undefined if the child only assumes that none does. */
  readonly outcomeUnknown: boolean | undefined;

  constructor(machineId: string, problem: string, outcomeUnknown: boolean | undefined) {
    super(`child saga '${machineId}' ${problem}`);
    this.outcomeUnknown = outcomeUnknown;
  }
}

/** A lookup found the call pending. Nothing was sent, and an earlier attempt may still take effect. */
export class LookupPendingError extends SagascopeError {
  readonly code = "LOOKUP_PENDING";
  readonly fault = "message";
  readonly outcomeUnknown = true;

  readonly #data: unknown;

  constructor(service: string, data?: unknown) {
    super(
      `the lookup of '${callLabel(service)}' found that its provider is still working on the call`,
    );
    this.#data = data;
  }

  /** See `PendingError`. */
  get data(): unknown {
    return this.#data;
  }
}

/** A lookup failed. Nothing was sent, and an earlier attempt may have taken effect. */
export class LookupFailedError extends SagascopeError {
  readonly code = "LOOKUP_FAILED";
  readonly fault = "message";
  readonly outcomeUnknown = true;
  readonly retryAfterMs: number | undefined;
  readonly #lookupError: unknown;

  constructor(service: string, error: unknown, retryAfterMs: number | undefined) {
    super(`the lookup of '${callLabel(service)}' failed: ${describeThrown(error).message}`);
    this.retryAfterMs = retryAfterMs;
    this.#lookupError = error;
  }

  /** What the lookup threw. It is not the `cause`, because it says nothing about the outcome of the call. */
  get lookupError(): unknown {
    return this.#lookupError;
  }
}
