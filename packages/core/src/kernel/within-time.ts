import { type CancelTimer, systemTimers, type Timers } from "./clock.ts";

/** A timeout and an optional external abort signal. */
export interface TimeLimit {
  /** Undefined means no timeout. */
  readonly timeoutMs: number | undefined;
  readonly timers?: Timers;
  /** An external signal that aborts the call before the timeout. */
  readonly signal?: AbortSignal;
}

/** The argument passed to the running call. */
export interface TimedCall {
  /**
   * Aborted on timeout or by the external signal. Created lazily, because it is expensive and most calls never read it.
   */
  readonly signal: AbortSignal;
}

/**
 * Run a call with a timeout. On timeout, the promise rejects and the call's signal aborts. A call that ignores the
 * signal keeps running, and its result is discarded.
 *
 * @throws {DOMException} named `TimeoutError`, the external signal's reason, or whatever the call throws
 */
export function withinTime<Result>(
  { timeoutMs, timers = systemTimers, signal: outside }: TimeLimit,
  run: (call: TimedCall) => Promise<Result> | Result,
): Promise<Result> {
  if (outside?.aborted) return Promise.reject(outside.reason);
  const call = new Call<Result>(outside);
  return call.settle(run, timeoutMs === undefined ? undefined : { timeoutMs, timers });
}

const noop = (): void => undefined;

/** A class rather than closures, so that the thousands of instances created per second share their methods. */
class Call<Result> implements TimedCall {
  readonly #outside: AbortSignal | undefined;
  #controller: AbortController | undefined;
  #over: { readonly reason: unknown } | undefined;
  #cancelTimer: CancelTimer | undefined;
  #resolve: (result: Result) => void = noop;
  #reject: (reason: unknown) => void = noop;

  constructor(outside: AbortSignal | undefined) {
    this.#outside = outside;
  }

  get signal(): AbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new AbortController();
      if (this.#over !== undefined) this.#controller.abort(this.#over.reason);
    }
    return this.#controller.signal;
  }

  /** Implements the event listener interface, for the external signal's `abort` event. */
  handleEvent(): void {
    this.#giveUp(this.#outside?.reason);
  }

  settle(
    run: (call: TimedCall) => Promise<Result> | Result,
    limit: { readonly timeoutMs: number; readonly timers: Timers } | undefined,
  ): Promise<Result> {
    return new Promise<Result>((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
      this.#outside?.addEventListener("abort", this, { once: true });
      this.#cancelTimer = limit?.timers.after(limit.timeoutMs, () => {
        this.#giveUp(new DOMException(`no answer within ${limit.timeoutMs} ms`, "TimeoutError"));
      });
      try {
        const answer = run(this);
        if (isPromiseLike(answer)) {
          answer.then(
            (result) => this.#succeed(result),
            (error) => this.#fail(error),
          );
        } else this.#succeed(answer);
      } catch (error) {
        this.#fail(error);
      }
    });
  }

  #succeed(result: Result): void {
    this.#end();
    this.#resolve(result);
  }

  #fail(error: unknown): void {
    this.#end();
    this.#reject(error);
  }

  #giveUp(reason: unknown): void {
    this.#over = { reason };
    this.#end();
    this.#controller?.abort(reason);
    this.#reject(reason);
  }

  #end(): void {
    this.#cancelTimer?.();
    this.#outside?.removeEventListener("abort", this);
  }
}

function isPromiseLike<Result>(
  answer: Result | PromiseLike<Result>,
): answer is PromiseLike<Result> {
  return typeof (answer as { then?: unknown } | null | undefined)?.then === "function";
}
