import type { InstanceKey } from "../../../ports/engine-store.ts";

/**
 * For each shard, the id below which it holds only deliveries of excluded lanes. A hot subject's backlog is then
 * skipped once, instead of on every read of other subjects.
 */
export interface ShardFloors {
  /**
   * The floors as an array literal indexed by shard. Undefined if a previously excluded lane is wanted again, because
   * its deliveries may be below the floors.
   */
  find(leftOut: readonly InstanceKey[]): string | undefined;
  /** Store the floors found by a read that excluded these lanes. */
  keep(leftOut: readonly InstanceKey[], floors: string): void;
  reset(): void;
}

export function createShardFloors(): ShardFloors {
  let known: { readonly lanes: readonly string[]; readonly floors: string } | undefined;
  return {
    find(leftOut) {
      if (known === undefined) return undefined;
      const lanes = new Set(leftOut.map(keyOf));
      if (!known.lanes.every((lane) => lanes.has(lane))) known = undefined;
      return known?.floors;
    },
    keep(leftOut, floors) {
      known = leftOut.length === 0 ? undefined : { lanes: leftOut.map(keyOf), floors };
    },
    reset() {
      known = undefined;
    },
  };
}

function keyOf({ machineId, subject }: InstanceKey): string {
  return `${machineId}\0${subject}`;
}
