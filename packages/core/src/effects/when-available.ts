import { StoreUnavailableError } from "../kernel/errors.ts";
import { StoreClosedError } from "../kernel/store-closed.ts";
import { sleep } from "../kernel/wait.ts";
import { WorkerStoppingError } from "./errors.ts";

/** Delay between retries while the store is unavailable. */
const OUTAGE_WAIT_MS = 500;

/**
 * Retry `task` while the store is unavailable, keeping the call's lease meanwhile. Stops retrying when the worker
 * stops.
 */
export async function whenAvailable<Result>(
  signal: AbortSignal,
  task: () => Promise<Result>,
): Promise<Result> {
  for (;;) {
    try {
      return await task();
    } catch (error) {
      const again = error instanceof StoreUnavailableError && !(error instanceof StoreClosedError);
      if (!again || signal.reason instanceof WorkerStoppingError) throw error;
      await sleep(OUTAGE_WAIT_MS, { ref: false });
    }
  }
}

/** For a write that must outlast the call that it is about. */
export const NEVER_ABORTED: AbortSignal = new AbortController().signal;
