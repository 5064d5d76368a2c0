import type { LaneStore } from "../../ports/engine-store.ts";

/**
 * Records in the store which deliveries this worker is handling, so that a crash can be attributed to them. The last
 * write wins, so writes are serialised and each contains the complete set.
 */
export interface DeliveryClaim {
  /** Resolves once the stored claim includes these deliveries. */
  begin(ids: readonly string[]): Promise<void>;
  end(ids: readonly string[]): void;
  /** Handle one delivery in isolation, so that a crash is attributed to it alone. */
  alone<Result>(id: string, handle: () => Promise<Result>): Promise<Result>;
  /** Whether a delivery is being handled in isolation, in which case a read must not overwrite the claim. */
  isAlone(): boolean;
  /** Call before a read that also writes the claim. That claim covers `alsoIds` and the rows read. */
  beginRead(): ClaimingRead;
}

/** The claim that a read writes. */
export interface ClaimingRead {
  readonly alsoIds: readonly string[];
  /** Report the ids that the read returned and therefore claimed. An empty read writes no claim. */
  wrote(ids: readonly string[]): void;
}

export function createDeliveryClaim(store: Pick<LaneStore, "holdDeliveries">): DeliveryClaim {
  const handled = new Set<string>();
  let recorded: ReadonlySet<string> = new Set(); // the ids known to be in the stored claim
  let writes = 0;
  let isAlone = false;
  let last: Promise<void> = Promise.resolve();
  let next: Promise<void> | undefined;

  const hold = async (ids: readonly string[], alone: boolean): Promise<void> => {
    writes += 1;
    recorded = new Set();
    const mine = writes;
    await store.holdDeliveries(ids, alone);
    if (mine === writes) recorded = new Set(ids);
  };

  /** All callers that arrive during a write share the next write. */
  const write = (): Promise<void> => {
    next ??= last
      .catch(() => undefined)
      .then(() => {
        next = undefined;
        last = hold([...handled], false);
        return last;
      });
    return next;
  };

  return {
    begin(ids) {
      for (const id of ids) handled.add(id);
      return ids.every((id) => recorded.has(id)) ? Promise.resolve() : write();
    },
    end(ids) {
      for (const id of ids) handled.delete(id);
    },
    async alone(id, handle) {
      isAlone = true;
      try {
        await hold([id], true);
        const result = await handle();
        await hold([], false).catch(() => undefined); // if this fails, the next claim overwrites it
        return result;
      } finally {
        isAlone = false;
      }
    },
    isAlone: () => isAlone,
    beginRead() {
      const alsoIds = [...handled];
      const before = writes;
      return {
        alsoIds,
        wrote(ids) {
          // Trust the read's claim only if no other write began meanwhile, because that write may have overwritten it.
          if (ids.length > 0)
            recorded = writes === before ? new Set([...alsoIds, ...ids]) : new Set();
        },
      };
    },
  };
}
