import { SagascopeError } from "../errors.ts";
import type { JsonObject } from "../json.ts";
import { isError } from "../realm.ts";

/** A value could not be traversed completely, so it may still contain secrets. */
export class UnredactableError extends SagascopeError {
  readonly code = "UNREDACTABLE";
  readonly fault = "message";

  constructor(problem: string, options?: ErrorOptions) {
    super(`value cannot be redacted: ${problem}`, options);
  }
}

/**
 * The placeholder to record for a value that caused an {@link UnredactableError}. It contains only the error's type.
 */
export function unrecordedMarker(error: unknown): JsonObject {
  return { _unrecorded: isError(error) ? error.name : typeof error };
}
