import type { Logger } from "../kernel/logger.ts";
import { type DeferredCall, LARGE_QUEUE } from "../ports/call-limits.ts";
import type { EffectStore } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import { whenAvailable } from "./when-available.ts";

/**
 * Maximum number of calls waiting for a slot in a worker's memory. Each needs its lease renewed, so holding a whole
 * backlog would cost quadratic time.
 */
export const WAITING_MAX = 2_000;

/** Whether a claim reached its limit for all calls, and that for large ones. */
export interface ClaimResult {
  readonly isFull: boolean;
  readonly isLargeFull: boolean;
}

/**
 * The calls that wait in the store for a slot or for memory. They hold no lease there, so their timeouts do not run, and
 * neither a crash nor a cancellation leaves their outcome unknown. Large and small calls are each claimed in order.
 * Pausing deliveries instead would let one slow service delay every machine.
 */
export interface CallBacklog {
  /**
   * Give up the lease of a call that has not started, with the next {@link CallBacklog.flush}.
   *
   * @param options - `mayBePassed` if the call waits for other calls of its service, and not for just any slot
   */
  add(effect: EffectRecord, isLarge: boolean, options?: { readonly mayBePassed: boolean }): void;
  flush(): void;
  /** The calls whose leases are still being given up. */
  heldIds(): readonly string[];
  /** Resolves when the calls that were flushed so far can be claimed. */
  written(): Promise<unknown>;
  /** Whether a new call of this size would overtake one that this worker has added. */
  isAhead(isLarge: boolean): boolean;
  /** Whether room for a call of this size should trigger a claim immediately. */
  hasMore(isLarge: boolean): boolean;
  /** @returns a function to call with the claim's result */
  beginClaim(): (result: ClaimResult) => void;
}

/** @param stopped - ends the retries of a write during an outage */
export function createCallBacklog(
  store: Pick<EffectStore, "deferCalls">,
  logger: Logger,
  stopped: AbortSignal,
): CallBacklog {
  const small = { isAhead: false, hasMore: false };
  const large = { isAhead: false, hasMore: false };
  const writes = new Map<readonly DeferredCall[], Promise<unknown>>();
  const added: DeferredCall[] = [];
  let writeCount = 0;

  return {
    add({ id, token, queue, permitId }, isLarge, options) {
      added.push({ id, token, isLarge });
      const own = isLarge || queue === LARGE_QUEUE ? large : small;
      own.hasMore = true;
      own.isAhead ||= permitId === undefined && !options?.mayBePassed;
    },
    flush() {
      if (added.length === 0) return;
      const calls = added.splice(0);
      const task = whenAvailable(stopped, () => store.deferCalls(calls))
        .catch((error: unknown) => logger.warn("service calls could not be released", { error }))
        .finally(() => writes.delete(calls));
      writes.set(calls, task);
      writeCount += 1;
    },
    heldIds: () => [...writes.keys()].flat().map(({ id }) => id),
    written: () => Promise.all(writes.values()),
    isAhead: (isLarge) => (isLarge ? large : small).isAhead,
    hasMore: (isLarge) => (isLarge ? large : small).hasMore,
    beginClaim() {
      const visibleCount = writeCount - writes.size;
      const note = (own: typeof small, isFull: boolean): void => {
        own.isAhead &&= isFull;
        own.hasMore = isFull || (own.hasMore && writeCount > visibleCount);
      };
      return ({ isFull, isLargeFull }) => {
        note(small, isFull);
        note(large, isFull || isLargeFull);
      };
    },
  };
}
