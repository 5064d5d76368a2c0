import { SagascopeError } from "../kernel/errors.ts";
import { describeThrown } from "../kernel/thrown.ts";

/**
 * Why a step failed.
 *
 * - `threw`: a guard, assigner or delay threw, or returned a value that cannot be stored as JSON.
 * - `unhandled_service_error`: a service failed, and no active `onError` handles it.
 * - `endless_loop`: `always` transitions or raised events never reached a stable configuration.
 */
export type StepFailure = "threw" | "unhandled_service_error" | "endless_loop";

/** A step failed. It has no effect, and the instance is unchanged. */
export class StepFailedError extends SagascopeError {
  readonly code = "STEP_FAILED";
  readonly fault = "message";
  readonly machineId: string;
  /** The event's name in the chart. */
  readonly event: string;
  readonly reason: StepFailure;

  constructor(machineId: string, event: string, reason: StepFailure, cause: unknown) {
    super(`step '${event}' of machine '${machineId}' failed: ${describeThrown(cause).message}`, {
      cause,
    });
    this.machineId = machineId;
    this.event = event;
    this.reason = reason;
  }
}
