import { type Clock, systemClock } from "../../kernel/clock.ts";
import type { EngineStores } from "../../ports/engine-stores.ts";

/**
 * The smallest clock difference that is corrected, so that a correct clock does not jitter with the round-trip time.
 */
const TOLERANCE_MS = 250;

/**
 * A clock that is synchronised with the database's on each heartbeat of the returned stores. Timers are due by the
 * database's clock, so a delay that a machine computes from a date must start from the same time.
 */
export function followStoreClock(
  stores: EngineStores,
  local: Clock = systemClock,
): { readonly stores: EngineStores; readonly clock: Clock } {
  let offsetMs = 0;
  const clock: Clock = { now: () => new Date(local.now().getTime() + offsetMs) };
  const { workers } = stores;
  const balance: typeof workers.balance = async (request) => {
    const beforeMs = clock.now().getTime();
    const balanced = await workers.balance(request);
    const afterMs = clock.now().getTime();
    const { nowMs = afterMs } = balanced;
    if (nowMs < beforeMs - TOLERANCE_MS || nowMs > afterMs + TOLERANCE_MS)
      offsetMs += nowMs - afterMs;
    return balanced;
  };
  return { clock, stores: { ...stores, workers: { ...workers, balance } } };
}
