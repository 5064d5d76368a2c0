import type { InstanceKey } from "../../../ports/engine-store.ts";

/**
 * For each shard, the id below which it holds only deliveries of lanes that reads leave out. A hot subject's backlog is then passed
 * over once, and not by every read of other subjects.
 */
export interface ShardFloors {
  /** An array literal by shard. Empty if a lane that was left out is wanted again, because its deliveries may lie below the floors. */
  find(leftOut: readonly InstanceKey[]): string;
  /** Keep the floors found by a read that left out these lanes. */
  keep(leftOut: readonly InstanceKey[], floors: string): void;
  reset(): void;
}

const NONE = "{}";

export function createShardFloors(): ShardFloors {
  let known = { lanes: [] as readonly string[], floors: NONE };
  return {
    find(leftOut) {
      const lanes = new Set(leftOut.map(keyOf));
      return known.lanes.every((lane) => lanes.has(lane)) ? known.floors : NONE;
    },
    keep(leftOut, floors) {
      known = { lanes: leftOut.map(keyOf), floors };
    },
    reset() {
      known = { lanes: [], floors: NONE };
    },
  };
}

function keyOf({ machineId, subject }: InstanceKey): string {
  return `${machineId}\0${subject}`;
}
