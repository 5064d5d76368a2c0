import type { MachineDefinition } from "../../../packages/core/src/projects/project.ts";
import { RetryPolicy } from "../../../packages/core/src/sagas/retry-policy.ts";
import { simulatedClock } from "../../../packages/core/src/testing/kit/simulated-clock.ts";
import { createBank } from "../children/family-shop.ts";
import { startIncident } from "../repairs/incident-shop.ts";
import { HOUR_MS } from "../sagas/forward-shop.ts";
import { createForgetfulProvider, type Fault } from "./forgetful-provider.ts";

export const DAY_MS = 24 * HOUR_MS;
export type Provider = ReturnType<typeof createForgetfulProvider>;

/** Retries that are this far apart. */
export function retryEvery(baseMs: number, maxAttempts = 2): RetryPolicy {
  return new RetryPolicy({ maxAttempts, baseMs, maxMs: baseMs, jitter: "none" });
}

/** Start `order/o-1` against a forgetful provider with these faults, and run it for an hour. */
export async function startKeyShop(
  faults: readonly Fault[],
  build: (provider: Provider) => MachineDefinition | readonly MachineDefinition[],
) {
  const clock = simulatedClock();
  const provider = createForgetfulProvider(clock, ...faults);
  const shop = await startIncident(createBank(), [build(provider)].flat(), new Set(), clock);
  return { ...shop, provider };
}
