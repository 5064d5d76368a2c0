import { setTimeout as delay } from "node:timers/promises";
import { CannotStartError } from "./errors.ts";

const POLL_MS = 100;
const REQUEST_MS = 5_000;

/**
 * Wait until `GET /api/health`, or another `path`, returns 200.
 *
 * @throws {CannotStartError} after `timeoutMs`, with the last failure in its message
 */
export async function waitForHealth(
  consoleUrl: string,
  options: { signal: AbortSignal; timeoutMs: number; path?: string },
): Promise<void> {
  const { signal, timeoutMs, path = "/api/health" } = options;
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const missing = await findMissing(`${consoleUrl}${path}`, signal);
    if (missing === undefined) return;
    if (performance.now() > deadline) {
      throw new CannotStartError(`not ready after ${timeoutMs / 1000} s: ${missing}`);
    }
    await delay(POLL_MS, undefined, { signal });
  }
}

/** Why the console is not healthy yet, or `undefined` if it is. */
async function findMissing(url: string, signal: AbortSignal): Promise<string | undefined> {
  try {
    const within = AbortSignal.any([signal, AbortSignal.timeout(REQUEST_MS)]);
    const response = await fetch(url, { signal: within });
    return response.ok ? undefined : `health is ${response.status} ${await response.text()}`;
  } catch (error) {
    signal.throwIfAborted();
    return `the console does not answer (${(error as Error).message})`;
  }
}
