import { setTimeout as delay } from "node:timers/promises";

/** Wait for `ms`, or until the signal is aborted. Never rejects. */
export function waitUnlessAborted(ms: number, signal: AbortSignal): Promise<void> {
  return delay(ms, undefined, { signal }).catch(() => undefined);
}
