/**
 * Throw this from a service when retrying cannot help, such as for a declined card. The remaining attempts are skipped: the error
 * goes to the chart or the saga's compensation at once, or becomes a dead letter. Any error with `nonRetryable: true` works as well.
 */
export class NonRetryableError extends Error {
  override readonly name: string = "NonRetryableError";
  readonly nonRetryable = true;
}

/** Whether a thrown value has `nonRetryable: true`. */
export function isNonRetryable(error: unknown): boolean {
  return (error as { readonly nonRetryable?: unknown } | null | undefined)?.nonRetryable === true;
}
