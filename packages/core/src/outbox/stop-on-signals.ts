/** A source of signals, normally Node's `process`. */
export interface SignalSource {
  on(signal: "SIGINT" | "SIGTERM", signalCount: () => void): unknown;
  off(signal: "SIGINT" | "SIGTERM", signalCount: () => void): unknown;
}

/** A component that can be stopped gracefully or within a deadline. */
export interface Stoppable {
  stop(deadlineMs?: number): Promise<void>;
}

const SIGNALS = ["SIGINT", "SIGTERM"] as const;

/**
 * Stop gracefully on the first signal and abort in-flight work on the second. Other signal listeners are left in place.
 *
 * @returns a function that removes the listeners; they are also removed once everything has stopped
 */
export function stopOnSignals(source: SignalSource, ...running: readonly Stoppable[]): () => void {
  let signalCount = 0;
  const restore = (): void => {
    for (const signal of SIGNALS) source.off(signal, stop);
  };
  const stop = (): void => {
    signalCount += 1;
    const deadlineMs = signalCount === 1 ? undefined : 0;
    void Promise.all(running.map((one) => one.stop(deadlineMs))).then(restore, restore);
  };
  for (const signal of SIGNALS) source.on(signal, stop);
  return restore;
}
