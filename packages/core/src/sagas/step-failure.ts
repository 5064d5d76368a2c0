import type { ChildFailure, SagaFailure } from "./saga-types.ts";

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
