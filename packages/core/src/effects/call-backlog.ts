import { isCallback } from "../instances/actors/actor-call.ts";
import type { EffectRecord } from "../ports/records.ts";

/**
 * Maximum number of calls waiting for a slot in a worker's memory. Each needs its lease renewed, so holding a whole
 * backlog would cost quadratic time.
 */
export const WAITING_MAX = 2_000;

/**
 * Keeps a backlog of service calls in the store rather than in memory. Once too many calls wait in memory, new calls
 * are released to the store. They are claimed again in order as slots become free, until a claim finds no more. Pausing
 * deliveries instead would let one slow service delay every machine.
 */
export interface CallBacklog {
  /**
   * Whether to release this call to the store instead of holding it in memory.
   *
   * @param waiting - the number of calls already waiting in memory
   * @param isFull - whether those calls have used up their memory
   */
  overflows(effect: EffectRecord, waiting: number, isFull: boolean): boolean;
  /**
   * Record that calls were released or a claim finished. `hasMore` is false if the claim found fewer than it asked for.
   */
  note(hasMore: boolean): void;
  /** Whether a free slot should trigger a claim immediately. */
  hasMore(): boolean;
  /** Whether calls that were released for lack of memory may still be in the store. */
  lacksMemory(): boolean;
}

export function createCallBacklog(): CallBacklog {
  let isOverflowing = false;
  let hasMore = false;
  let lacksMemory = false;
  return {
    overflows(effect, waiting, isFull) {
      if (!isOverflowing && !isFull && waiting < WAITING_MAX) return false;
      isOverflowing = true;
      lacksMemory ||= isFull;
      return canWaitInStore(effect);
    },
    note(more) {
      hasMore = more;
      isOverflowing &&= more;
      lacksMemory &&= more;
    },
    hasMore: () => hasMore,
    lacksMemory: () => lacksMemory,
  };
}

/**
 * Whether a call may be released to the store's backlog. Excluded are calls that were claimed from the store, which
 * have already waited there, and an XState machine's callbacks and actions, which must start in the order of their
 * step.
 */
function canWaitInStore({ token, kind, call }: EffectRecord): boolean {
  return token === "1" && (call.actor === undefined || (kind === "invoke" && !isCallback(call)));
}
