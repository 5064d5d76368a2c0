import type { ChildReport } from "../dead-letters/letter.ts";
import { SagascopeError } from "../kernel/errors.ts";
import { isNonRetryable } from "../kernel/retry-errors.ts";
import { describeThrown } from "../kernel/thrown.ts";
import { isProgrammingError } from "../kernel/unknown-outcome.ts";
import { callLabel } from "../sagas/call-labels.ts";
import type { EffectOutcome } from "./work/work.ts";

/**
 * A delivery is addressed to a relay that this worker's project does not define, for example during a rolling deploy.
 */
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

/**
 * A service returned a value that is not JSON. The call took effect, so it must be neither retried nor treated as
 * failed.
 */
export class UnstorableResultError extends SagascopeError {
  readonly code = "UNSTORABLE_RESULT";
  readonly fault = "message";
  readonly nonRetryable = true;

  /** @param problem - the path of the part that cannot be stored, and why */
  constructor(service: string, problem: string) {
    super(
      `service '${callLabel(service)}' succeeded, but its result cannot be stored (${problem}); supply the result by skipping the call, and make the service return plain data`,
    );
  }
}

const bugs = new WeakMap<object, unknown>();

/**
 * Record that one of the engine's errors stands for `cause`, if that is a programming error, so that `pauseOn` sees it.
 * It is not the error's `cause` field, which would change the call's outcome in sagas that do not pause.
 */
export function withBug<Failure extends Error>(error: Failure, cause: unknown): Failure {
  if (isProgrammingError(cause)) bugs.set(error, cause);
  return error;
}

/** See {@link withBug}. */
export function bugOf(error: unknown): unknown {
  return bugs.get(error as object);
}

const childReports = new WeakMap<object, ChildReport>();

/** Attach a report to the error of a call that read its child. It is no field, so that no service's error can have one. */
export function withChildReport<Failure extends Error>(
  error: Failure,
  report: ChildReport | undefined,
): Failure {
  if (report !== undefined) childReports.set(error, report);
  return error;
}

/** See {@link withChildReport}. */
export function childReportOf(error: unknown): ChildReport | undefined {
  return childReports.get(Object(error));
}

/** Whether a service returned, even if its result cannot be stored. */
export function hasReturned(outcome: EffectOutcome): boolean {
  return outcome.kind === "answered" || outcome.error instanceof UnstorableResultError;
}

/**
 * Not all items of a `forEach` succeeded. It carries the name and code of the first item error, which a saga's logic
 * may test.
 */
export class ItemsFailedError extends Error {
  readonly code: string | undefined;
  /** Always false, because each item reports its own unknown outcome. */
  readonly outcomeUnknown = false;

  constructor(
    message: string,
    first?: { readonly name: string; readonly code?: string },
    child?: ChildReport,
  ) {
    super(message);
    withChildReport(this, child);
    this.name = first?.name ?? "ItemsFailedError";
    this.code = first?.code;
  }
}

/** The input of a child saga could not be computed, or the child would reject it. */
export class ChildStartError extends SagascopeError {
  readonly code = "CHILD_SAGA_FAILED";
  readonly fault = "message";
  readonly nonRetryable = true;
  /** True if an earlier attempt has started the child. */
  readonly outcomeUnknown: boolean;

  constructor(machineId: string, thrown: unknown, outcomeUnknown: boolean) {
    const { name, message } = describeThrown(thrown);
    super(`child saga '${machineId}' could not start: ${message}`);
    this.name = name;
    this.outcomeUnknown = outcomeUnknown;
  }
}

/** A key that may have taken effect is older than its provider keeps keys, so it was not sent again. This ends the attempts. */
export class KeyExpiredError extends SagascopeError {
  readonly code = "KEY_EXPIRED";
  readonly fault = "message";
  readonly outcomeUnknown = true;
  /** Whether an operator has just asked for the call. The saga then pauses, so that the operator can answer. */
  readonly isOfRepair: boolean;

  constructor(service: string, isOfRepair: boolean) {
    super(
      `service '${callLabel(service)}' was not called again: an earlier attempt may have taken effect, and its idempotency key has expired`,
    );
    this.isOfRepair = isOfRepair;
  }
}

/** A call was still pending at its deadline, so its outcome is unknown. This ends the attempts. */
export class PendingExpiredError extends SagascopeError {
  readonly code = "PENDING_EXPIRED";
  readonly fault = "message";
  readonly outcomeUnknown = true;

  /** @param lookup - what the last lookup reported, as a clause */
  constructor(service: string, lookup: string) {
    super(
      `the provider accepted '${callLabel(service)}', but had not finished it by its deadline: ${lookup}`,
    );
  }
}

/** A lookup has found that the provider refused a call's key, for good. */
export class LookupRefusedError extends SagascopeError {
  readonly code = "LOOKUP_REFUSED";
  readonly fault = "message";
  readonly nonRetryable = true;
  readonly outcomeUnknown = false;

  /** @param reason - the message of the refusal that the lookup has confirmed, if one arrived */
  constructor(service: string, reason?: string) {
    super(
      reason || `the lookup of '${callLabel(service)}' found that its provider refused the call`,
    );
  }
}

/** A step was not started, because a provider or an operator has contradicted an earlier one. This pauses the saga. */
export class StepContradictedError extends SagascopeError {
  readonly code = "STEP_CONTRADICTED";
  readonly fault = "message";
  readonly nonRetryable = true;
  readonly outcomeUnknown = false;

  /**
   * @param step - the contradicted one
   * @param isRecorded - whether an operator has recorded it as undone by hand
   */
  constructor(step: string, isRecorded = false) {
    const cause = isRecorded
      ? "an operator has recorded as undone by hand: cancel the saga, or terminate it if it has passed its pivot"
      : "its provider has since refused or compensated: cancel the saga, or repeat that step by hand and answer 'kept' on its dead letter";
    super(`the saga starts no further step, because it relies on step '${step}', which ${cause}`);
  }
}

/** Whether no further attempt follows this error, whatever the retry policy allows. */
export function endsAttempts(error: unknown): boolean {
  return (
    isNonRetryable(error) ||
    error instanceof KeyExpiredError ||
    error instanceof PendingExpiredError
  );
}
