import type { JsonObject } from "../kernel/json.ts";

/** Why a step failed. */
export interface SagaFailure {
  readonly step: string;
  readonly reason: "error" | "timeout" | "rejected" | "compensation" | "cancelled";
  /** The error's name. */
  readonly type: string;
  readonly message: string;
  /** The error's `code`, if it has one. */
  readonly code?: string;
  /** For a rejection: the data of the `rejectEvent` or the failure reply, if it has any. */
  readonly data?: JsonObject;
  /** If the step ran a child saga that failed: the failure at the root of that, however deep. */
  readonly child?: ChildFailure;
}

/** The failure of a child saga, or of a descendant of it. */
export interface ChildFailure extends Omit<SagaFailure, "child"> {
  /** The saga in which `step` failed. */
  readonly machineId: string;
  readonly subject: string;
  /** The steps that lead from the child down to `step`, which is the last. */
  readonly path: readonly string[];
}

interface CallError {
  readonly name: string;
  readonly message: string;
  readonly code?: string;
  readonly child?: ChildFailure;
}

/** An error as a saga's context records it. */
export function failureOfCall(
  step: string,
  { name, message, code, child }: CallError,
  reason: SagaFailure["reason"] = "error",
): SagaFailure {
  const details = { ...(code === undefined ? {} : { code }), ...(child && { child }) };
  return { step, reason, type: name, message, ...details };
}
