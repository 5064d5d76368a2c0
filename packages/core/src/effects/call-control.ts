import type { SignalSource } from "../kernel/with-signal.ts";

/**
 * Aborts one call, as an `AbortController` does; but the signal, the dearest part of a call, is made only for a service that looks at
 * it. A class, so that all calls share its getters.
 */
export class CallControl implements SignalSource {
  /** Told when the call is aborted. */
  onAbort: ((reason: Error) => void) | undefined;
  #controller: AbortController | undefined;
  #reason: Error | undefined;

  /** Undefined until it is aborted. */
  get reason(): Error | undefined {
    return this.#reason;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#reason !== undefined) this.#controller.abort(this.#reason);
    return this.#controller.signal;
  }

  /** Only the first time counts. */
  abort(reason: Error): void {
    if (this.#reason !== undefined) return;
    this.#reason = reason;
    this.onAbort?.(reason);
    this.#controller?.abort(reason);
  }
}
