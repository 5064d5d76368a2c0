import { InvalidConfigError, SagascopeError } from "../kernel/errors.ts";
import type { InstanceKey } from "../ports/engine-store.ts";
import type { RefusalReason } from "../ports/stored-answer.ts";
import type { SagaFailure } from "../sagas/saga-types.ts";

/** A client named a machine that is not registered. */
export class UnknownMachineError extends SagascopeError {
  readonly code = "UNKNOWN_MACHINE";
  readonly fault = "caller";

  constructor(
    machineId: string,
    problem = "is not registered; check its id, and start a worker of its project once",
  ) {
    super(`machine '${machineId}' ${problem}`);
  }
}

/** A start is identical to one that was erased. It may be a late retry, which must not run the instance again. */
export class ErasedStartError extends SagascopeError {
  readonly code = "START_ERASED";
  readonly fault = "caller";

  constructor(machineId: string) {
    super(
      `machine '${machineId}' was not started: a start with this subject and input was recently erased, and this may be a retry of it; for a new request, use another subject or add a request id to the input`,
    );
  }
}

/** The subject has an instance, or a pending start, with another input. */
export class StartConflictError extends SagascopeError {
  readonly code = "START_CONFLICT";
  readonly fault = "caller";

  constructor(machineId: string) {
    super(
      `machine '${machineId}' was already started for this subject with another input; for a new request, use another subject`,
    );
  }
}

/** An instance refused an event or a cancellation, which has changed nothing. */
export class EventRefusedError extends SagascopeError {
  readonly code = "EVENT_REFUSED";
  readonly fault = "caller";
  readonly reason: RefusalReason;

  constructor(message: string, reason: RefusalReason) {
    super(message);
    this.reason = reason;
  }
}

/**
 * Why an instance has no result.
 *
 * - `failed`: a saga failed, or a chart ended in a state tagged `dead-letter` or `compensated`.
 * - `cancelled`: it was cancelled, or an operator terminated it.
 * - `stuck`: a dead letter blocks it until someone replays it.
 * - `timeout`: it was still running, or had not started, when the wait ended.
 */
export type NoResultReason = "failed" | "cancelled" | "stuck" | "timeout";

/** The details of a {@link NoResultError}. */
export interface NoResult {
  readonly reason: NoResultReason;
  /** The active states; empty if the instance does not exist. */
  readonly states: readonly string[];
  readonly deadLetterId?: string | undefined;
  /** For a saga that failed or was cancelled: its `context.error`, with the step and the error's code. */
  readonly failure?: SagaFailure;
  /** For a saga that has rolled back: its steps, and those of its children, that give it the status Effect remains. */
  readonly remainingSteps?: readonly string[] | undefined;
}

/** `client.result` has no output to return. The message says what the instance waits for, or why it ended. */
export class NoResultError extends SagascopeError implements NoResult {
  readonly code = "NO_RESULT";
  readonly fault = "caller";
  readonly reason: NoResultReason;
  readonly states: readonly string[];
  readonly deadLetterId: string | undefined;
  readonly failure?: SagaFailure;
  readonly remainingSteps?: readonly string[] | undefined;

  constructor(message: string, details: NoResult) {
    super(message);
    const { reason, states, deadLetterId, failure, remainingSteps } = details;
    this.reason = reason;
    this.states = states;
    this.deadLetterId = deadLetterId;
    this.failure = failure;
    this.remainingSteps = remainingSteps;
  }
}

/** The error of a watch whose start became a dead letter. It omits that one's message, which may quote the input. */
export function startFailureOf(
  { machineId }: Pick<InstanceKey, "machineId">,
  deadLetterId: string | undefined,
): NoResultError {
  return new NoResultError(
    `machine '${machineId}' could not start for this subject: dead letter ${deadLetterId} is open`,
    { reason: "stuck", states: [], deadLetterId },
  );
}

/** An instance was erased, or deleted by retention, before its watch had seen its end. */
export class InstanceDeletedError extends SagascopeError {
  readonly code = "INSTANCE_DELETED";
  readonly fault = "caller";

  constructor(machineId: string) {
    super(`the watched instance of machine '${machineId}' has been deleted`);
  }
}

/** The console refused a client's request, or could not be reached. */
export class ClientRequestError extends SagascopeError {
  readonly code = "CLIENT_REQUEST_FAILED";
  readonly fault: "caller" | "infrastructure";
  /** The HTTP status; undefined if there was no response. */
  readonly status: number | undefined;
  /**
   * For an event that is too large or invalid: the error `code` that a client with a `databaseUrl` would have thrown.
   */
  readonly causeCode: string | undefined;

  constructor(
    message: string,
    status: number | undefined,
    options?: ErrorOptions & { readonly causeCode?: string },
  ) {
    super(message, options);
    this.causeCode = options?.causeCode;
    this.status = status;
    this.fault =
      status !== undefined && status < 500 && status !== 429 ? "caller" : "infrastructure";
  }
}

/** A program read a field that the console left out of its answer. */
export class MaskedFieldError extends SagascopeError {
  readonly code = "MASKED_FIELD";
  readonly fault = "caller";

  constructor(pointer: string) {
    super(`${pointer} is masked; to read it, use a token with the scope 'unmasked'`);
  }
}

/**
 * The input of a start, or an event, is not JSON or does not fit the saga's schema. `setting` is the path of the field,
 * such as `input.cents`. Nothing was stored.
 */
export class InvalidInputError extends InvalidConfigError {}
