import type { EffectStore } from "../../ports/engine-store.ts";
import type { ServiceLimit } from "../../projects/service-limits.ts";

/**
 * The delay for a limit that cannot predict its next admission, such as a concurrency limit that another worker has
 * filled.
 */
const UNKNOWN_WAIT_MS = 250;

/** The time until a limit may admit a call that is due; undefined if no such call is queued. */
export async function nextAdmissionMs(
  store: EffectStore,
  limits: readonly ServiceLimit[],
): Promise<number | undefined> {
  const delays: number[] = [];
  for (const limit of limits) {
    if (!(await store.hasQueuedCalls(limit))) continue;
    let delayMs = UNKNOWN_WAIT_MS;
    await store.claimLimited(limit, 0, (nextMs) => {
      delayMs = nextMs;
    });
    delays.push(delayMs);
  }
  return delays.length === 0 ? undefined : Math.min(...delays);
}
