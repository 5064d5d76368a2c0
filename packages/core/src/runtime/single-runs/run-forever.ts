import { createChangeSignal } from "../../kernel/change-signal.ts";
import { StoreUnavailableError } from "../../kernel/errors.ts";
import { waitAtMost } from "../../kernel/wait.ts";
import type { WakeUps } from "../../ports/engine-stores.ts";
import type { OnceRunner } from "./run-once.ts";
import { isQuiet } from "./run-result.ts";

const DEFAULT_POLL_MS = 50;

/**
 * Run whenever there is work, until the signal aborts. The run in progress is then finished. Store outages are retried.
 *
 * @param options.pollMs - fallback polling interval, in real time, for work without a notification; default 50
 */
export async function runForever(
  runner: OnceRunner,
  wakeUps: WakeUps,
  signal: AbortSignal,
  { pollMs = DEFAULT_POLL_MS }: { readonly pollMs?: number } = {},
): Promise<void> {
  const changes = createChangeSignal();
  signal.addEventListener("abort", changes.raise, { once: true });
  const listening = await wakeUps.listen(changes.raise, () => undefined);
  try {
    while (!signal.aborted) {
      if (await foundNothing(runner)) await waitAtMost(pollMs, changes.wait());
    }
  } finally {
    await listening.close();
  }
}

async function foundNothing(runner: OnceRunner): Promise<boolean> {
  try {
    return isQuiet(await runner.runOnce());
  } catch (error) {
    if (error instanceof StoreUnavailableError) return true;
    throw error;
  }
}
