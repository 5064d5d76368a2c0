/**
 * Throw this from a step or compensation that its provider has accepted but not finished, such as a payment that waits for
 * 3-D Secure. The engine then asks the lookup until it decides instead of sending the call again. The step must declare `pendingMs`,
 * or `compensatePendingMs` for its compensation; otherwise this is an ordinary error with an unknown outcome.
 */
export class PendingError extends Error {
  override readonly name: string = "PendingError";
  readonly code = "CALL_PENDING";
  readonly outcomeUnknown = true;
  readonly #data: unknown;

  /** @param data - JSON of up to 64 KiB, such as a redirect URL. `client.step` returns it, and lookups receive it as `progress`. */
  constructor(data?: unknown) {
    super(
      "the provider has not finished the call; to wait for it, a step declares pendingMs or compensatePendingMs, and its lookup returns { found: 'pending' }",
    );
    this.#data = data;
  }

  /** Not an own field, so that it is not stored with the error. */
  get data(): unknown {
    return this.#data;
  }
}

/** Not `instanceof`, because a project may load its own copy of the package. */
export function isPendingError(error: unknown): error is PendingError {
  return Object(error).code === "CALL_PENDING" && Object(error).name === "PendingError";
}
