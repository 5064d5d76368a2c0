import type { SignalSource } from "../kernel/with-signal.ts";

/**
 * Aborts one call, like an `AbortController`. Creating the signal is the most expensive part of a call, so it is
 * created only if the service reads it. This is a class so that all calls share its getters.
 */
export class CallControl implements SignalSource {
  onAbort: ((reason: Error) => void) | undefined;
  #controller: AbortController | undefined;
  #reason: Error | undefined;

  /** The abort reason; undefined until the call is aborted. */
  get reason(): Error | undefined {
    return this.#reason;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#reason !== undefined) this.#controller.abort(this.#reason);
    return this.#controller.signal;
  }

  /** A control for one request of the call. Aborting the call aborts it too, but its timeout leaves the call running. */
  forRequest(): CallControl {
    const request = new CallControl();
    if (this.#reason !== undefined) request.abort(this.#reason);
    this.onAbort = (reason) => request.abort(reason);
    return request;
  }

  /** Abort the call. Only the first `abort` has any effect. */
  abort(reason: Error): void {
    if (this.#reason !== undefined) return;
    this.#reason = reason;
    this.onAbort?.(reason);
    this.#controller?.abort(reason);
  }
}
