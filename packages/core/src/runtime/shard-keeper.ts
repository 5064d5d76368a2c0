import type { Dispatcher } from "../dispatcher/dispatcher.ts";
import type { Logger } from "../kernel/logger.ts";
import type { WorkerStore } from "../ports/engine-store.ts";
import type { ShardFence } from "../ports/step-commit.ts";
import type { StoreWatch } from "./store-watch.ts";

/** Holds this worker's fair share of the shards. */
export interface ShardKeeper {
  balance(): Promise<void>;
  held(): readonly number[];
  /** Whether the worker released its shards for lack of progress and has not rejoined. */
  isStalled(): boolean;
}

/** When a long-running worker counts as stalled. */
export interface ProgressRule {
  readonly watch: StoreWatch;
  readonly stallMs: number;
  readonly logger: Logger;
}

/**
 * Shards beyond the fair share stop taking new work immediately, and are released when their lanes are idle.
 *
 * A worker that can renew its leases but has been unable to read or commit for `stallMs` releases all its shards. It
 * rejoins once no operation is stuck.
 */
export function createShardKeeper(
  workers: WorkerStore,
  dispatcher: Pick<Dispatcher, "idleAmong" | "setShards">,
  progress?: ProgressRule,
): ShardKeeper {
  let held: readonly ShardFence[] = [];
  let draining: readonly number[] = [];
  let renewedWhileStuck = false;
  let isStalled = false;
  const isStuck = () => progress !== undefined && progress.watch.stalledMs() > progress.stallMs;

  const surrender = async ({ watch, logger }: ProgressRule): Promise<void> => {
    if (!isStalled)
      logger.error("worker is making no progress; releasing its shards", {
        stalledMs: Math.round(watch.stalledMs()),
        shards: held.length,
      });
    isStalled = true;
    held = [];
    draining = [];
    dispatcher.setShards(held);
    await watch.track("leases", workers.leave());
  };

  return {
    async balance() {
      // Release the shards only if lease renewal still works. In a total outage renewal fails too, and no other worker
      // could do better.
      if (progress && renewedWhileStuck && isStuck()) return surrender(progress);
      const release = dispatcher.idleAmong(draining);
      const balanced = workers.balance({ release });
      const { shards, surplus } = await (progress?.watch.track("leases", balanced) ?? balanced);
      renewedWhileStuck = isStuck();
      if (isStalled) progress?.logger.info("worker is taking shards again");
      isStalled = false;
      const leaving = new Set(surplus);
      draining = surplus;
      held = shards.filter(({ shard }) => !leaving.has(shard));
      dispatcher.setShards(held);
    },
    isStalled: () => isStalled,
    held: () => held.map(({ shard }) => shard),
  };
}
