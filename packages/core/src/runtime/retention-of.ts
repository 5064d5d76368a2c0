import { every, type Repeated } from "../kernel/every.ts";
import type { Logger } from "../kernel/logger.ts";
import type { RetentionPolicy, RetentionStore } from "../ports/retention.ts";

/** What is taken away, and how long it is kept. */
export interface EngineRetention {
  readonly store: RetentionStore;
  readonly policy: RetentionPolicy;
}

/** Takes away what is over, every so often; what stays although its time is over is told, since somebody has to see to it. */
export function retentionOf(
  retention: EngineRetention | undefined,
  intervalMs: number,
  logger: Logger,
  signal: AbortSignal,
): Repeated {
  const purge = () => purgeExpired(retention, logger, signal);
  return every(intervalMs, purge, logger, "retention failed");
}

/** Delete expired data once, and log what was deleted and what could not be. */
export async function purgeExpired(
  retention: EngineRetention | undefined,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  // Each receipt has its own expiry. Purging by age would cut short a machine's longer window.
  const { receipts: _receipts, ...policy } = retention?.policy ?? {};
  if (retention === undefined || Object.keys(policy).length === 0) return;
  const { purged } = await retention.store.purge(policy, signal);
  for (const { what, kind, name, rows, kept, heldBy } of purged) {
    const fields = { what, kind, name, rows, kept };
    if (heldBy === undefined) logger.info("retention deleted expired data", fields);
    else logger.warn("retention could not delete some expired data", { ...fields, heldBy });
  }
}
