import { isInfrastructureError } from "../../kernel/infrastructure-error.ts";
import type { Logger } from "../../kernel/logger.ts";
import type { OutboxStorage } from "../outbox-storage.ts";

/** A message that cannot be settled is claimed again after one lease, so a lasting failure recurs within this many. */
const FAILURE_LEASES = 2;

export interface WatchedStorage extends OutboxStorage {
  /** Whether the last claim failed, or the store has recently rejected a settlement. */
  isFailing(): boolean;
  /** Whether the store answers, and no fault in its layout keeps messages from being delivered. */
  canDeliver(topics?: readonly string[]): Promise<boolean>;
}

/** Track the failures of a consumer's store, and log the store's warnings at the first claim that succeeds. */
export function watchStorage(
  storage: OutboxStorage,
  options: { readonly leaseMs: number; readonly nowMs: () => number; readonly logger: Logger },
): WatchedStorage {
  const { leaseMs, nowMs, logger } = options;
  let hasClaimFailed = false;
  let rejectedAtMs = -Infinity;
  let hasWarned = false;

  const warn = async (): Promise<void> => {
    hasWarned = true;
    try {
      for (const warning of (await storage.findWarnings?.()) ?? [])
        logger.warn("an outbox table needs a change", { ...warning });
    } catch (error) {
      logger.warn("an outbox table could not be inspected", { error });
    }
  };
  const settle = async (write: () => Promise<number>): Promise<number> => {
    try {
      return await write();
    } catch (error) {
      // An outage fails the claims too, and ends with them.
      if (!isInfrastructureError(error)) rejectedAtMs = nowMs();
      throw error;
    }
  };

  return {
    async claim(request) {
      try {
        const rows = await storage.claim(request);
        hasClaimFailed = false;
        if (!hasWarned && storage.findWarnings !== undefined) await warn();
        return rows;
      } catch (error) {
        hasClaimFailed = true;
        throw error;
      }
    },
    complete: (receipts) => settle(() => storage.complete(receipts)),
    handBack: (receipts, delayMs) => settle(() => storage.handBack(receipts, delayMs)),
    retry: (failures) => settle(() => storage.retry(failures)),
    deadLetter: (letters) => settle(() => storage.deadLetter(letters)),
    renew: (receipts, forMs) => storage.renew(receipts, forMs),
    stats: (topics) => storage.stats(topics),
    purge: (olderThanMs) => storage.purge(olderThanMs),
    canDeliver: (topics) =>
      storage.stats(topics).then(
        () => true,
        () => false,
      ),
    isFailing: () => hasClaimFailed || nowMs() - rejectedAtMs < FAILURE_LEASES * leaseMs,
  };
}
