import type { Logger } from "../../kernel/logger.ts";
import type { RetentionPolicy, RetentionStore } from "../../ports/retention.ts";

/** The retention policy, and the store that applies it. */
export interface EngineRetention {
  readonly store: RetentionStore;
  readonly policy: RetentionPolicy;
}

/** Delete expired data once, and log what was deleted and what could not be. */
export async function purgeExpired(
  retention: EngineRetention | undefined,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  // Leave receipts out of the purge, because each has its own expiry. Purging by age would cut short a machine's longer
  // deduplication window.
  const { receipts: _receipts, ...policy } = retention?.policy ?? {};
  if (retention === undefined || Object.keys(policy).length === 0) return;
  const { purged } = await retention.store.purge(policy, signal);
  for (const { what, kind, name, rows, kept, keptFor, heldBy } of purged) {
    const fields = { what, kind, name, rows, kept, ...(keptFor && { keptFor }) };
    if (heldBy !== undefined) {
      logger.warn("retention could not delete some expired data", { ...fields, heldBy });
    } else if (rows > 0 || kind === "partition") {
      logger.info("retention deleted expired data", fields);
    } else {
      logger.debug("retention kept expired data that is still needed", fields);
    }
  }
}
