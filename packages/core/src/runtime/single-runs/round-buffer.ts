import type { Lanes } from "../../dispatcher/lanes/lanes.ts";
import { shardChangeOf } from "../../dispatcher/lanes/shard-change.ts";
import type { LaneName } from "../../planner/work/work.ts";
import type { LaneStore } from "../../ports/engine-store.ts";
import type { ShardFence } from "../../ports/step-commit.ts";

const READ_MAX = 500;

/** Buffers the deliveries that existed when a run began. Events published during the run are left for the next one. */
export interface RoundBuffer {
  /** Replace the set of leased shards. Buffered deliveries of lost shards are dropped. */
  setShards(shards: readonly ShardFence[]): void;
  /** Buffer the pending deliveries in order, until the buffer is full. */
  take(): Promise<void>;
  /**
   * Call when another worker turns out to own some of the buffered work. Stops refilling until the next `take`, which
   * follows a new check of the shards.
   */
  discard(): void;
  /**
   * Buffer more of the run's deliveries, for lanes that have free space.
   *
   * @returns false if no lane could be refilled
   */
  refill(): Promise<boolean>;
}

/** @param heldMax - maximum buffered deliveries */
export function createRoundBuffer(
  store: LaneStore,
  lanes: Lanes,
  nowMs: () => number,
  heldMax: number,
  envelopeBytesMax: number | undefined,
): RoundBuffer {
  let shards: readonly ShardFence[] = [];
  let lastId = 0n; // the highest delivery id when the run began
  let isStale = false;

  /** @returns whether the page reached its limit; undefined if there was no buffer space */
  const readPage = async (only?: readonly LaneName[]): Promise<boolean | undefined> => {
    const limit = Math.min(READ_MAX, heldMax - lanes.heldDeliveries());
    if (limit <= 0 || shards.length === 0) return undefined;
    const read = await store.readDeliveries({
      shards,
      exceptIds: lanes.heldDeliveryIds(),
      limit,
      envelopeBytesMax,
      lanes: only ? { kind: "only", names: only } : { kind: "except", names: lanes.withBacklog() },
    });
    const deliveries = only ? read.filter(({ id }) => BigInt(id) <= lastId) : read;
    const isCut = deliveries.length >= limit;
    lanes.addPage({ deliveries, isCut, ...(only ? { only } : {}) }, nowMs());
    const last = BigInt(deliveries.at(-1)?.id ?? 0);
    if (last > lastId) lastId = last;
    return isCut;
  };

  return {
    setShards(next) {
      const { lost } = shardChangeOf(shards, next);
      lanes.dropShards(new Set(lost.map(({ shard }) => shard)));
      shards = next;
    },
    discard() {
      isStale = true;
    },
    async take() {
      isStale = false;
      while ((await readPage()) === true);
    },
    async refill() {
      const names = lanes.refillable(nowMs());
      const hasRoom = !isStale && shards.length > 0 && lanes.heldDeliveries() < heldMax;
      if (names.length === 0 || !hasRoom) return false;
      await readPage(names);
      return true;
    },
  };
}
