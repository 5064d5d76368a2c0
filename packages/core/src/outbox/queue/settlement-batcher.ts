import type { ClaimedRow } from "../outbox-storage.ts";
import type { Outcome } from "../work/outcome.ts";
import type { SettleOutcomes } from "../work/settle-outcomes.ts";

/** Writes outcomes to the store, batching those that arrive during a write. */
export interface SettlementBatcher {
  add(outcome: Outcome): void;
  /** Write all pending outcomes, even if fewer than `flushSize`. */
  flush(): Promise<void>;
}

export interface SettlementBatcherOptions {
  readonly settle: SettleOutcomes;
  /** Completions are buffered until there are this many. Any other outcome flushes the buffer immediately. */
  readonly flushSize: number;
  readonly onSettled: (rows: readonly ClaimedRow[]) => void;
}

export function createSettlementBatcher(options: SettlementBatcherOptions): SettlementBatcher {
  const { settle, flushSize, onSettled } = options;
  let waiting: Outcome[] = [];
  let tail = Promise.resolve();

  const isDue = () =>
    waiting.length >= flushSize ||
    waiting.some(({ kind }) => kind !== "delivered" && kind !== "dropped");

  const write = (isWanted: () => boolean): Promise<void> => {
    tail = tail.then(async () => {
      if (waiting.length === 0 || !isWanted()) return;
      const outcomes = waiting;
      waiting = [];
      await settle(outcomes);
      onSettled(outcomes.map(({ row }) => row));
    });
    return tail;
  };

  return {
    add(outcome) {
      waiting.push(outcome);
      if (isDue()) void write(isDue);
    },
    flush: () => write(() => true),
  };
}
