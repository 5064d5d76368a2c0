import type { CancelTimer, Timers } from "../../kernel/clock.ts";
import type { Logger } from "../../kernel/logger.ts";
import type { ClaimedRow, OutboxStorage } from "../outbox-storage.ts";

/** Renewals per lease duration. */
const RENEWALS_PER_LEASE = 3;

/** The operation that found a lease to be lost. */
export type LeasePhase = "renew" | "complete" | "retry" | "hand back" | "give up";

/** Tracks which claimed messages are still leased, and renews their leases while they are processed. */
export interface LeaseWatch {
  /**
   * Start tracking claimed messages.
   *
   * @param askedAtMs - the time just before the claim was sent, so the store's lease started no earlier
   */
  add(rows: readonly ClaimedRow[], askedAtMs: number): void;
  /** Stop tracking settled messages. */
  remove(rows: readonly ClaimedRow[]): void;
  /**
   * Whether the message's lease is certainly still held. False once it may have expired, because another consumer may
   * then hold the message.
   */
  isHeld(row: ClaimedRow): boolean;
  count(): number;
}

export interface LeaseWatchOptions {
  readonly storage: OutboxStorage;
  readonly leaseMs: number;
  readonly timers: Timers;
  /** Monotonic time of this process in milliseconds. */
  readonly nowMs: () => number;
  readonly logger: Logger;
  readonly onLost: (phase: LeasePhase, count: number) => void;
}

export function createLeaseWatch(options: LeaseWatchOptions): LeaseWatch {
  const { storage, leaseMs, timers, nowMs, logger, onLost } = options;
  const heldUntilMs = new Map<ClaimedRow, number>();
  let cancel: CancelTimer | undefined;

  const schedule = (): void => {
    if (cancel !== undefined || heldUntilMs.size === 0) return;
    cancel = timers.after(leaseMs / RENEWALS_PER_LEASE, () => {
      cancel = undefined;
      void renew().finally(schedule);
    });
  };

  const renew = async (): Promise<void> => {
    const askedAtMs = nowMs();
    // If a lease expired and this consumer claimed the message again, only the later claim is renewed.
    const rows = [...new Map([...heldUntilMs.keys()].map((row) => [row.id, row])).values()];
    if (rows.length === 0) return;
    try {
      const kept = new Set((await storage.renew(rows, leaseMs)).map(({ id }) => id));
      const lost = rows.filter((row) => heldUntilMs.has(row) && !kept.has(row.id));
      for (const row of rows) {
        if (!heldUntilMs.has(row)) continue; // the message was settled during the renewal
        if (kept.has(row.id)) heldUntilMs.set(row, askedAtMs + leaseMs);
        else heldUntilMs.set(row, Number.NEGATIVE_INFINITY);
      }
      if (lost.length > 0) onLost("renew", lost.length);
    } catch (error) {
      logger.warn("leases could not be renewed", { count: rows.length, error });
    }
  };

  return {
    add(rows, askedAtMs) {
      for (const row of rows) heldUntilMs.set(row, askedAtMs + leaseMs);
      schedule();
    },
    remove(rows) {
      for (const row of rows) heldUntilMs.delete(row);
      if (heldUntilMs.size > 0) return;
      cancel?.();
      cancel = undefined;
    },
    isHeld: (row) => (heldUntilMs.get(row) ?? 0) > nowMs(),
    count: () => heldUntilMs.size,
  };
}
