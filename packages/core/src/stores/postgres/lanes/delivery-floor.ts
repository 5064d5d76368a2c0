import { createShardFloors, type ShardFloors } from "./shard-floors.ts";

/** What a read reports about the queue besides its deliveries. All values are integers as text. */
export interface QueueView {
  /** The oldest transaction running when the read began, and the first that had not yet begun. */
  readonly xmin: string;
  readonly nextXid: string;
  /** The highest delivery id assigned so far, read after the snapshot was taken. */
  readonly lastId: string;
  /** The lowest id that the read saw, in any project; undefined if it saw none. */
  readonly lowestId?: string;
}

/**
 * The id below which no delivery can appear any more. Reads start there to skip the index entries of finished
 * deliveries, which remain until vacuum.
 *
 * A transaction takes a delivery id after writing the delivery's event, so it already has a transaction id. If one read
 * sees that id N has been assigned, every transaction holding an id up to N therefore began before the next read. Once
 * all those transactions have ended, every delivery that will ever have such an id is visible.
 *
 * The floor is only an optimisation, and reads verify it: a failover, a restore or a sequence reset invalidates this
 * reasoning.
 */
export interface DeliveryFloor {
  /** The lowest id that reads need to scan. */
  readonly id: string;
  /** No delivery can appear at or below this id, although some may be pending there. */
  readonly settledId: string;
  /** Per-shard floors for reads that exclude lanes. They are reset and audited together with this floor. */
  readonly shardFloors: ShardFloors;
  /** Update the floor from a read that started at it. */
  learn(view: QueueView): void;
  /** Start again from zero, after a delivery was found below the floor. */
  reset(): void;
  /** Whether the next read must ignore the floor, to check that it hides nothing. True once per interval. */
  isAuditDue(): boolean;
}

/** Interval between reads that ignore the floor, and so the longest that a wrong floor can hide a delivery. */
const AUDIT_MS = 5_000;

export function createDeliveryFloor(auditMs = AUDIT_MS): DeliveryFloor {
  let auditedAtMs = performance.now();
  let floor = 0n;
  let settled = 0n;
  const shardFloors = createShardFloors();
  let last: bigint | undefined; // the highest assigned id at the previous read
  let awaited: { readonly id: bigint; readonly nextXid: bigint } | undefined;

  return {
    get id() {
      return floor.toString();
    },
    get settledId() {
      return settled.toString();
    },
    shardFloors,
    reset() {
      floor = 0n;
      settled = 0n;
      shardFloors.reset();
      last = undefined;
      awaited = undefined;
    },
    isAuditDue() {
      if (floor === 0n || performance.now() - auditedAtMs < auditMs) return false;
      auditedAtMs = performance.now();
      shardFloors.reset();
      return true;
    },
    learn({ xmin, nextXid, lastId, lowestId }) {
      if (awaited !== undefined && BigInt(xmin) >= awaited.nextXid) {
        const lowest = lowestId === undefined ? awaited.id : BigInt(lowestId);
        const safe = lowest < awaited.id ? lowest : awaited.id;
        if (safe > floor) floor = safe;
        settled = awaited.id;
        awaited = undefined;
      }
      if (awaited === undefined && last !== undefined && last > floor) {
        awaited = { id: last, nextXid: BigInt(nextXid) };
      }
      last = BigInt(lastId);
    },
  };
}
