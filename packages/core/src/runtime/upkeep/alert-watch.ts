import { EVALUATE_MS } from "../../alerts/raised-within.ts";
import { type AlertWatchOptions, beginAlertEvaluation } from "../../alerts/watch-alerts.ts";
import { every } from "../../kernel/every.ts";

/** A running alert evaluation loop. */
export interface AlertWatch {
  /**
   * Stop evaluating, wait for notifications in flight, and release the lease so that another process can take over
   * immediately. Idempotent.
   */
  stop(): Promise<void>;
}

/**
 * Evaluate alerts every few seconds. When several processes run this loop, only the holder of the alerts lease
 * evaluates, but all send. Failures are logged and retried at the next evaluation. An evaluation does not wait for earlier
 * notifications to be sent.
 */
export function startAlertWatch(options: AlertWatchOptions): AlertWatch {
  const { logger, store, owner } = options;
  const notifying = new Set<Promise<void>>();
  const evaluate = async () => {
    const { sending } = await beginAlertEvaluation(options);
    notifying.add(sending);
    void sending.finally(() => notifying.delete(sending));
  };
  const evaluations = every(EVALUATE_MS, evaluate, logger, "alerts could not be evaluated");
  evaluations.start();
  return {
    async stop() {
      await evaluations.stop();
      await Promise.all(notifying);
      await store.resign(owner).catch((error: unknown) => {
        logger.warn(
          "could not release the alerts lease; another process takes over when it expires",
          { error },
        );
      });
    },
  };
}
