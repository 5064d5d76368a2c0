import { CommandFailedError } from "./errors.ts";

/**
 * Call this before submitting a request. The CLI handles Ctrl-C itself, so it would otherwise go on to make the change.
 *
 * @throws {CommandFailedError} if the command has been interrupted
 */
export function throwIfInterrupted(signal: AbortSignal | undefined): void {
  if (signal?.aborted) throw new CommandFailedError("interrupted before the request was submitted");
}
