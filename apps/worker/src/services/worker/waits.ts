import { once } from "node:events";

/** Resolves when any of the signals is aborted. */
export async function aborted(...signals: readonly AbortSignal[]): Promise<void> {
  if (signals.some((signal) => signal.aborted)) return;
  const done = new AbortController();
  await Promise.race(signals.map((signal) => once(signal, "abort", { signal: done.signal })));
  done.abort();
}

/**
 * Await a task unless the signal is aborted first.
 *
 * @throws the signal's reason as soon as it is aborted; the task keeps running
 */
export async function unlessAborted<Result>(
  signal: AbortSignal,
  task: Promise<Result>,
): Promise<Result> {
  const settled = new AbortController();
  const settle = () => settled.abort();
  task.then(settle, settle);
  await aborted(signal, settled.signal);
  if (!settled.signal.aborted) throw signal.reason;
  return task;
}
