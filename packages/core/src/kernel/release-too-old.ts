import { StoreClosedError } from "./store-closed.ts";

/**
 * The database requires a newer release than this process runs. The engine treats it as an outage that never ends, so
 * it uses no attempts and acknowledges nothing.
 */
export class ReleaseTooOldError extends StoreClosedError {
  // The cast keeps the released type of `StoreUnavailableError.code`.
  override readonly code = "RELEASE_TOO_OLD" as never;

  /** @param message - the server's, which is the same for every operation */
  constructor(message: string, options: ErrorOptions & { readonly sqlState: string }) {
    super("", options);
    this.message = message;
  }
}
