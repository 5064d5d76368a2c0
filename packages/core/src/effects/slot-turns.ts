import type { ServiceLimit } from "../projects/service-limits.ts";

/** How long a worker keeps slots free for a slow claim, before its other calls may take them. */
export const RESERVATION_MAX_MS = 1_000;

const UNLIMITED = "unlimited";

type Source = ServiceLimit | typeof UNLIMITED;

/** Each function starts up to `slots` calls of a source, and returns how many it found. */
export interface SourceClaims {
  limited(limit: ServiceLimit, slots: number): Promise<number>;
  unlimited(slots: number): Promise<number>;
}

/**
 * Shares a worker's free slots among the sources of waiting calls, so that no backlog starves another. Each limit is a
 * source. All other calls are one source, within which `MachineTurns` decides. The source that was served least recently
 * goes first.
 */
export interface SlotTurns {
  /**
   * Ask each source once, for an equal share of the slots that are still free. Must not run concurrently with itself.
   *
   * @returns how many calls were found
   */
  serve(claims: SourceClaims): Promise<number>;
  /** Whether a limit may have calls for which there is room, and `serve` is not running. */
  shouldServe(): boolean;
  /** The free slots that are kept for limits whose turn it is. A call that needs no claim would otherwise always win them. */
  reservedSlots(): number;
  noteUnlimitedStart(): void;
  /** Assume that every limit has calls, until a claim shows otherwise. */
  reserve(): void;
  /** End the reservations, because no claim can use them now. */
  release(): void;
}

export function createSlotTurns(deps: {
  readonly limits: readonly ServiceLimit[];
  readonly freeSlots: () => number;
  readonly roomOf: (limit: ServiceLimit) => number;
  /** Called when a reservation may have ended. */
  readonly onRelease: () => void;
  /** Called after `serve` has asked every source. */
  readonly onServed: () => void;
}): SlotTurns {
  const order = new Set<Source>([...deps.limits, UNLIMITED]);
  /** The limits that used all the slots of their last turn, even if there were none. */
  const backlogged = new Set<ServiceLimit>();
  let isServing = false;

  const moveToEnd = (source: Source): void => {
    order.delete(source);
    order.add(source);
  };

  const serveLimit = async (
    claims: SourceClaims,
    limit: ServiceLimit,
    share: number,
  ): Promise<number> => {
    const slots = Math.min(share, deps.roomOf(limit));
    const count = slots === 0 ? 0 : await claims.limited(limit, slots);
    if (count > 0) moveToEnd(limit);
    if (count < slots) backlogged.delete(limit);
    else backlogged.add(limit);
    deps.onRelease();
    return count;
  };

  return {
    async serve(claims) {
      const asked = new Set<Source>();
      let count = 0;
      let share = 1;
      isServing = true;
      try {
        // A source that moves to the end during this loop is visited there.
        for (const source of order) {
          if (asked.has(source)) continue;
          // Once a source has gone without, slots that are freed meanwhile wait for the next pass, in which it goes first.
          share &&= Math.ceil(deps.freeSlots() / (order.size - asked.size));
          asked.add(source);
          count += await (source === UNLIMITED
            ? claims.unlimited(share)
            : serveLimit(claims, source, share));
        }
      } finally {
        isServing = false;
      }
      deps.onServed();
      return count;
    },
    shouldServe: () => !isServing && [...backlogged].some((limit) => deps.roomOf(limit) > 0),
    reservedSlots() {
      let slots = 0;
      for (const source of order) {
        if (source === UNLIMITED) break;
        if (backlogged.has(source)) slots += deps.roomOf(source);
      }
      return slots;
    },
    noteUnlimitedStart: () => moveToEnd(UNLIMITED),
    reserve() {
      for (const limit of deps.limits) backlogged.add(limit);
    },
    release() {
      backlogged.clear();
      deps.onRelease();
    },
  };
}
