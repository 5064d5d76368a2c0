import { sleep } from "../kernel/wait.ts";

/** Long work that yields often, so that its caller can let other work run. */
export type Pausable<Result> = Generator<undefined, Result>;

const SLICE_MS = 10;

/** Run pausable work to completion, synchronously. */
export function finish<Result>(work: Pausable<Result>): Result {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
  }
}

interface SliceOptions {
  readonly signal?: AbortSignal;
  readonly pauseMs?: number;
  /** Called after each slice but the last. */
  readonly onPause?: () => void;
}

/**
 * Run pausable work in slices of 10 ms, so that it does not block the event loop.
 *
 * @throws the signal's reason, once it aborts
 */
export async function runInSlices<Result>(
  work: Pausable<Result>,
  { signal, pauseMs = 0, onPause }: SliceOptions = {},
): Promise<Result> {
  for (;;) {
    signal?.throwIfAborted();
    const untilMs = performance.now() + SLICE_MS;
    do {
      const { done, value } = work.next();
      if (done) return value;
    } while (performance.now() < untilMs);
    onPause?.();
    await sleep(pauseMs);
  }
}
