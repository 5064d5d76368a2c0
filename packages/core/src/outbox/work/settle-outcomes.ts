import { groupBy } from "../../kernel/group-by.ts";
import type { Logger } from "../../kernel/logger.ts";
import type { OutboxStorage } from "../outbox-storage.ts";
import { errorText } from "./error-text.ts";
import type { LeasePhase } from "./lease-watch.ts";
import type { Outcome } from "./outcome.ts";

/** Writes message outcomes to the store. */
export type SettleOutcomes = (outcomes: readonly Outcome[]) => Promise<void>;

/**
 * Create a function that writes outcomes to the store. Each kind of outcome is written by its own statement, and a
 * failed statement does not prevent the others. Messages that could not be settled are redelivered when their leases
 * expire.
 */
export function createSettler(
  storage: OutboxStorage,
  logger: Logger,
  onLost: (phase: LeasePhase, count: number) => void,
): SettleOutcomes {
  const attempt = async (phase: LeasePhase, count: number, write: () => Promise<number>) => {
    if (count === 0) return;
    try {
      const done = await write();
      if (done < count) onLost(phase, count - done);
    } catch (error) {
      logger.error(
        "messages could not be settled: they will be redelivered when their leases expire",
        {
          phase,
          count,
          error,
        },
      );
    }
  };
  const of = <Kind extends Outcome["kind"]>(outcomes: readonly Outcome[], ...kinds: Kind[]) =>
    outcomes.filter((one): one is Extract<Outcome, { kind: Kind }> =>
      (kinds as readonly string[]).includes(one.kind),
    );

  return async (outcomes) => {
    const done = of(outcomes, "delivered", "dropped").map(({ row }) => row);
    await attempt("complete", done.length, () => storage.complete(done));
    const failed = of(outcomes, "retry");
    await attempt("retry", failed.length, () =>
      storage.retry(
        failed.map(({ row: receipt, delayMs, error, counts }) => ({
          receipt,
          delayMs,
          counts,
          error: errorText(error),
        })),
      ),
    );
    const byDelay = groupBy(of(outcomes, "blocked", "untried"), ({ delayMs = 0 }) => delayMs);
    for (const [delayMs, group] of byDelay) {
      const rows = group.map(({ row }) => row);
      await attempt("hand back", rows.length, () => storage.handBack(rows, delayMs));
    }
    const dead = of(outcomes, "dead");
    await attempt("give up", dead.length, () =>
      storage.deadLetter(
        dead.map(({ row: receipt, reason, error, counts, isResolved }) => ({
          receipt,
          reason,
          counts,
          isResolved,
          error: errorText(error),
        })),
      ),
    );
  };
}
