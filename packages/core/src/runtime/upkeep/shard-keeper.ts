import type { Dispatcher } from "../../dispatcher/dispatcher.ts";
import type { Logger } from "../../kernel/logger.ts";
import type { WorkerStore } from "../../ports/engine-store.ts";
import type { ShardFence } from "../../ports/step-commit.ts";
import type { ProgressWatch, Stall } from "./progress-watch.ts";
import type { StoreWatch } from "./store-watch.ts";

/** Holds this worker's fair share of the shards. */
export interface ShardKeeper {
  balance(): Promise<void>;
  held(): readonly number[];
  /** Why the worker released its shards; undefined unless it did so and has not rejoined. */
  stall(): Stall | undefined;
}

/** When a long-running worker counts as stalled. */
export interface ProgressRule extends ProgressWatch {
  readonly watch: StoreWatch;
  readonly logger: Logger;
}

/**
 * Shards beyond the fair share stop taking new work immediately, and are released when their lanes are idle.
 *
 * A worker that can renew its leases but makes no progress releases all its shards. It rejoins once nothing is stuck.
 */
export function createShardKeeper(
  workers: WorkerStore,
  dispatcher: Pick<Dispatcher, "idleAmong" | "setShards">,
  progress?: ProgressRule,
): ShardKeeper {
  let held: readonly ShardFence[] = [];
  let draining: readonly number[] = [];
  let renewedWhileStuck = false;
  let stall: Stall | undefined;

  const surrender = async ({ watch, logger }: ProgressRule, found: Stall): Promise<void> => {
    const { stalledMs, waitsFor } = found;
    if (stall === undefined)
      logger.error("worker is making no progress; releasing its shards", {
        stalledMs: Math.round(stalledMs),
        waitsFor,
        shards: held.length,
      });
    stall = found;
    held = [];
    draining = [];
    dispatcher.setShards(held);
    await watch.track("leases", workers.leave(waitsFor));
  };

  return {
    async balance() {
      // Release the shards only if lease renewal still works. In a total outage renewal fails too, and no other worker
      // could do better.
      const found = renewedWhileStuck ? progress?.findStall() : undefined;
      if (progress && found) return surrender(progress, found);
      const release = dispatcher.idleAmong(draining);
      const balanced = workers.balance({ release });
      const { shards, surplus } = await (progress?.watch.track("leases", balanced) ?? balanced);
      renewedWhileStuck = progress?.findStall() !== undefined;
      if (stall !== undefined) progress?.logger.info("worker is taking shards again");
      stall = undefined;
      const leaving = new Set(surplus);
      draining = surplus;
      held = shards.filter(({ shard }) => !leaving.has(shard));
      dispatcher.setShards(held);
    },
    stall: () => stall,
    held: () => held.map(({ shard }) => shard),
  };
}
