import { SagascopeError } from "./errors.ts";

/** Whether an error is one of ours that blames a store or broker, and not the message or the caller. */
export function isInfrastructureError(error: unknown): boolean {
  return error instanceof SagascopeError && error.fault === "infrastructure";
}
