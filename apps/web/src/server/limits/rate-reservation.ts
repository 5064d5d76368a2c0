/**
 * A process's rate-limit permits, reserved from a shared counter in batches so that most requests skip the database.
 */
export interface IngestRateReservation {
  /** Take one permit. `refusedMs` is 0 on success, or else the time until permits are available. */
  take(key: string): Promise<{ readonly refusedMs: number }>;
}

/** Reserves permits from the shared counter. Returns the number granted and the time left in the window. */
export type FetchPermits = (
  key: string,
  count: number,
) => Promise<{ readonly granted: number; readonly leftMs: number }>;

interface PermitBatch {
  readonly granted: number;
  left: number;
  readonly endsAtMs: number;
}

const KEYS_MAX = 10_000;

/**
 * Reserve `batchSize` permits at a time. Permits that a process has not used when the window ends are lost. The limit
 * may therefore be hit a few batches early, but is never exceeded, for any number of processes.
 */
export function createIngestRateReservation(
  fetch: FetchPermits,
  batchSize: number,
  nowMs: () => number = () => performance.now(),
): IngestRateReservation {
  const held = new Map<string, PermitBatch>();
  const fetching = new Map<string, Promise<PermitBatch>>();

  async function fill(key: string): Promise<PermitBatch> {
    const requestedAtMs = nowMs(); // measured before the query, so that latency cannot extend the window
    const { granted, leftMs } = await fetch(key, batchSize);
    const filled = { granted, left: granted, endsAtMs: requestedAtMs + leftMs };
    if (held.size >= KEYS_MAX) held.clear();
    held.set(key, filled);
    return filled;
  }

  return {
    async take(key) {
      for (;;) {
        const have = held.get(key);
        if (have && have.endsAtMs > nowMs()) {
          if (have.left === 0) return { refusedMs: have.endsAtMs - nowMs() };
          have.left -= 1;
          if (have.left === 0) held.delete(key); // the next call fetches a new batch
          return { refusedMs: 0 };
        }
        const pending = fetching.get(key) ?? fill(key).finally(() => fetching.delete(key));
        fetching.set(key, pending);
        const filled = await pending;
        if (filled.granted === 0) return { refusedMs: Math.max(1, filled.endsAtMs - nowMs()) };
      }
    },
  };
}
