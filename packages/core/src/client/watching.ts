import type { InstanceProgress, WatchOptions } from "./client.ts";
import { requireOptions } from "./requests.ts";

/** An instance's progress, with the life of the instance that it belongs to. */
export interface ProgressSample {
  /** Differs between two instances that had the same key, one after the other. */
  readonly life: string;
  readonly progress: InstanceProgress;
}

/**
 * An async generator that can be stopped while it waits. `return` on a plain generator takes effect only after its next
 * value, which may be days away.
 *
 * @param generate - must throw once its signal is aborted
 * @param signal - makes the iterator throw the signal's reason
 */
export function stoppable<Value>(
  generate: (signal: AbortSignal) => AsyncGenerator<Value, void>,
  signal?: AbortSignal,
): AsyncIterableIterator<Value> {
  const controller = new AbortController();
  const abort = (): void => controller.abort(signal?.reason);
  let isStopped = false;
  async function* run(): AsyncGenerator<Value, void> {
    signal?.addEventListener("abort", abort);
    try {
      signal?.throwIfAborted();
      yield* generate(controller.signal);
    } catch (error) {
      if (!isStopped) throw error;
    } finally {
      signal?.removeEventListener("abort", abort);
    }
  }
  const values = run();
  return {
    next: () => values.next(),
    return() {
      isStopped = true;
      controller.abort();
      return values.return();
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}

/** The samples without repetitions, up to the instance's end. */
export async function* changesOf(
  samples: AsyncIterable<ProgressSample>,
): AsyncGenerator<ProgressSample, void> {
  let last: string | undefined;
  for await (const sample of samples) {
    // Read before the consumer can change the object.
    const [text, isActive] = [JSON.stringify(sample.progress), sample.progress.status === "active"];
    if (text !== last) yield sample;
    if (!isActive) return;
    last = text;
  }
}

/** `Client.watch`, given a source of samples that never goes back in time. */
export function watchOf(
  options: WatchOptions | undefined,
  sample: (signal: AbortSignal) => AsyncIterable<ProgressSample>,
): AsyncIterableIterator<never> {
  return stoppable(async function* (stop) {
    requireOptions("watch", options);
    for await (const { progress } of changesOf(sample(stop))) yield progress as never;
  }, options?.signal);
}
