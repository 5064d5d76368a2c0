import { isBusyReply } from "./destination-outage.ts";

/** How long a message may get busy replies while the destination accepts others. */
const SINGLED_OUT_MS = 600_000;
/** One accepted message shows that the destination worked for at most this long before it. */
const WORKING_GAP_MS_MAX = 120_000;
/** If a message is accepted after it has failed for this long, the destination was overloaded or down. */
const RECOVERY_MS = 60_000;
const WATCHED_MAX = 10_000;

/**
 * Distinguishes a busy destination from one that answers a single message with 429, 502, 503 or 504 forever. It knows only
 * what its own process has sent.
 */
export interface BusyWatch {
  accepted(messageId: string): void;
  /** Note a failure, and say whether it is a busy reply that must count as the message's own. */
  isSingledOut(messageId: string, error: unknown): boolean;
}

/** Create the {@link BusyWatch} of one destination. */
export function watchBusyReplies(nowMs: () => number): BusyWatch {
  const firstFailures = new Map<string, { readonly atMs: number; readonly workingMs: number }>();
  let workingMs = 0;
  let acceptedAtMs = nowMs();
  return {
    accepted(messageId) {
      const atMs = nowMs();
      workingMs += Math.min(atMs - acceptedAtMs, WORKING_GAP_MS_MAX);
      acceptedAtMs = atMs;
      const first = firstFailures.get(messageId);
      if (first === undefined) return;
      if (atMs - first.atMs >= RECOVERY_MS) firstFailures.clear();
      else firstFailures.delete(messageId);
    },
    isSingledOut(messageId, error) {
      if (!isBusyReply(error)) return false;
      const first = firstFailures.get(messageId);
      if (first !== undefined)
        return Math.min(nowMs() - first.atMs, workingMs - first.workingMs) >= SINGLED_OUT_MS;
      // So many failing messages are an outage.
      if (firstFailures.size >= WATCHED_MAX) firstFailures.clear();
      firstFailures.set(messageId, { atMs: nowMs(), workingMs });
      return false;
    },
  };
}
