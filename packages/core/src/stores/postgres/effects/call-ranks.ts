import { type Priority, RANK } from "../../../kernel/priority.ts";

/**
 * Decides a new call's `priority` column. It is NULL for a normal call, which keeps the call out of `effect_priority_idx`.
 * But a claim could then find such a call behind a backlog of low ones only by reading that backlog. So a worker that has
 * seen a low call stores the rank of normal calls too. Those without a rank are older, and are found among the oldest calls.
 */
export interface CallRanks {
  storedRankOf(priority: Priority | undefined): number | null;
  /** Record that the store has a call of low priority. */
  noteLowCall(): void;
}

export function createCallRanks(): CallRanks {
  let hasSeenLow = false;
  return {
    storedRankOf(priority) {
      hasSeenLow ||= priority === "low";
      if (priority !== undefined) return RANK[priority];
      return hasSeenLow ? RANK.normal : null;
    },
    noteLowCall() {
      hasSeenLow = true;
    },
  };
}
