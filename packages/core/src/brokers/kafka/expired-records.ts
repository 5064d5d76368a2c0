import { exponentialDelayMs } from "../../kernel/exponential-delay.ts";
import { sleep } from "../../kernel/wait.ts";
import type { Inflow } from "../broker-driver.ts";
import { SOURCE_BACKOFF } from "../source-backoff.ts";

/**
 * Create the handler of offset resets, which reports the records between the missing offset and the partition's new
 * start. Compaction and transaction markers leave gaps without causing a reset, so they are never reported as a loss.
 * The handler never rejects.
 *
 * @param startOf - the first offset that a partition still has
 */
export function createExpiryCheck(
  inflow: Pick<Inflow, "expired">,
  startOf: (partition: number) => Promise<number>,
  signal: AbortSignal,
): (partition: number, offset: number) => Promise<void> {
  /** The last loss of each partition. Until a record is read, every resume repeats the reset. */
  const reported = new Map<number, { readonly offset: number; readonly start: number }>();
  return async (partition, offset) => {
    for (let attempt = 1; !signal.aborted; attempt += 1) {
      const start = await startOf(partition).catch(() => undefined);
      if (start === undefined) {
        await sleep(exponentialDelayMs(SOURCE_BACKOFF, attempt), { signal });
        continue;
      }
      const last = reported.get(partition);
      const from = last?.offset === offset ? last.start : offset;
      if (start <= from) return;
      reported.set(partition, { offset, start });
      const where = `partition ${partition}, offsets ${from} to ${start - 1}`;
      return inflow.expired?.({ messages: start - from, where });
    }
  };
}
