import { type LaneName, laneOf } from "../../planner/work/work.ts";
import type { LaneStore } from "../../ports/engine-store.ts";
import type { DeliveryRecord } from "../../ports/records.ts";
import type { ShardFence } from "../../ports/step-commit.ts";
import type { InstanceCache } from "../batches/instance-cache.ts";
import type { DeliveryClaim } from "./delivery-claim.ts";
import { HELD_PER_LANE_MAX, type Lanes, type Page } from "./lanes.ts";
import { createTimerReader } from "./timer-reader.ts";

/** Maximum deliveries that a read claims and returns with their instances. This many fit easily into one commit. */
const CLAIMED_MAX = 64;

export interface ReaderLimits {
  readonly heldMax: number;
  readonly readMax: number;
  readonly envelopeBytesMax?: number | undefined;
}

/** Reads deliveries and due timers from the store into the lanes, one read at a time. */
export interface LaneReader {
  /**
   * Read new deliveries, and refill lanes that have a backlog and free buffer space. If a read is in flight, another
   * follows it.
   *
   * @param sweep - also read due timers
   */
  read(sweep: boolean): void;
  /**
   * Replace the set of leased shards.
   *
   * @param gained - whether any shard is newly leased, and so may have due timers
   */
  setShards(shards: readonly ShardFence[], gained: boolean): void;
  /** Discard the read in flight, because its lanes have changed since it started, and read again. */
  discard(): void;
  /** Whether the store has a backlog and at least half of the buffer is free. */
  needsRefill(): boolean;
  stop(): void;
}

export function createLaneReader(deps: {
  readonly store: Pick<LaneStore, "readDeliveries" | "dueTimers">;
  readonly lanes: Lanes;
  readonly claim: Pick<DeliveryClaim, "beginRead" | "isAlone">;
  readonly cache: Pick<InstanceCache, "learn">;
  readonly limits: ReaderLimits;
  readonly nowMs: () => number;
  /** Called after a read that may have added work to the lanes. */
  readonly onRead: () => void;
  readonly onOutage: (error: unknown) => void;
}): LaneReader {
  const { store, lanes, limits, nowMs } = deps;
  const timers = createTimerReader(store, lanes, {
    ...limits,
    // Limit the pages of timers that wait for earlier events. Such timers use no buffer space, so nothing else bounds
    // the read, and reading them all would delay the very events that they wait for.
    waitingPagesMax: limits.heldMax / limits.readMax,
  });
  let shards: readonly ShardFence[] = [];
  let epoch = 0; // incremented to invalidate the read in flight
  let reading = false;
  let requested: { sweep: boolean } | undefined;
  let isFull = false;
  let stopped = false;

  const freeSpace = () => limits.heldMax - lanes.heldDeliveries();

  const addPage = (page: Page): void => {
    if (lanes.addPage(page, nowMs())) requestRead(true);
    deps.onRead();
  };

  /**
   * Read unbuffered deliveries from the start of the backlog, for all lanes or only the given ones.
   *
   * @returns whether the page reached its limit; undefined if there is no buffer space or the read was invalidated
   */
  const readPage = async (only?: readonly LaneName[]): Promise<boolean | undefined> => {
    const wanted = only === undefined ? limits.readMax : only.length * HELD_PER_LANE_MAX;
    const limit = Math.min(limits.readMax, wanted, freeSpace());
    if (limit <= 0 || shards.length === 0 || stopped) return undefined;
    const startedIn = epoch;
    const deliveries = await store.readDeliveries({
      shards,
      exceptIds: lanes.heldDeliveryIds(),
      limit,
      envelopeBytesMax: limits.envelopeBytesMax,
      lanes: only ? { kind: "only", names: only } : { kind: "except", names: lanes.withBacklog() },
    });
    if (epoch !== startedIn) return undefined;
    const isCut = deliveries.length >= limit;
    addPage({ deliveries, isCut, ...(only ? { only } : {}) });
    return isCut;
  };

  /**
   * Read and claim a small page together, so that a lone delivery needs only one round trip before its commit.
   *
   * @returns whether more deliveries may remain
   */
  const readAndClaim = async (): Promise<boolean> => {
    const limit = Math.min(CLAIMED_MAX, freeSpace());
    if (limit <= 0 || shards.length === 0 || stopped || isFull || deps.claim.isAlone()) return true;
    const startedIn = epoch;
    const claiming = deps.claim.beginRead();
    const deliveries = await store.readDeliveries({
      shards,
      exceptIds: lanes.heldDeliveryIds(),
      limit,
      lanes: { kind: "except", names: lanes.withBacklog() },
      envelopeBytesMax: limits.envelopeBytesMax,
      claimWith: claiming.alsoIds,
    });
    claiming.wrote(deliveries.map(({ id }) => id));
    if (epoch !== startedIn) return false;
    for (const delivery of deliveries) cacheInstance(delivery);
    addPage({ deliveries, isCut: deliveries.length >= limit });
    return deliveries.length >= limit;
  };

  /**
   * Cache the instance that was read with a delivery. Busy lanes are skipped, because they are about to write a newer
   * instance.
   */
  const cacheInstance = (delivery: DeliveryRecord): void => {
    const lane = laneOf({ kind: "delivery", delivery });
    if (delivery.instance !== undefined && !lanes.isBusy(lane)) {
      deps.cache.learn(lane, delivery.instance);
    }
  };

  const readTimers = async (): Promise<void> => {
    if (shards.length === 0 || stopped) return;
    await timers.read(shards.map(({ shard }) => shard));
    deps.onRead();
  };

  const refillLanes = async (): Promise<void> => {
    for (
      let names = lanes.refillable(nowMs());
      names.length > 0;
      names = lanes.refillable(nowMs())
    ) {
      if ((await readPage(names)) === undefined) return;
    }
  };

  const readNew = async (): Promise<void> => {
    if (!(await readAndClaim())) return;
    do {
      isFull = (await readPage()) ?? freeSpace() <= 0;
    } while (isFull && freeSpace() > 0);
  };

  const readOnce = async (sweep: boolean): Promise<void> => {
    if (sweep) await readTimers();
    await refillLanes();
    await readNew();
  };

  const readAll = async (sweep: boolean): Promise<void> => {
    reading = true;
    try {
      await readOnce(sweep);
      for (let next = requested; next !== undefined && !stopped; next = requested) {
        requested = undefined;
        await readOnce(next.sweep);
      }
    } catch (error) {
      deps.onOutage(error);
    } finally {
      requested = undefined;
      reading = false;
    }
  };

  const requestRead = (sweep: boolean) => {
    if (stopped) return;
    if (reading) requested = { sweep: sweep || (requested?.sweep ?? false) };
    else void readAll(sweep);
  };

  return {
    read: requestRead,
    setShards(next, gained) {
      shards = next;
      epoch += 1;
      requestRead(gained);
    },
    discard() {
      epoch += 1;
      requestRead(false);
    },
    needsRefill: () => isFull && freeSpace() >= limits.heldMax / 2,
    stop() {
      stopped = true;
      epoch += 1;
    },
  };
}
