import { createShardFloors, type ShardFloors } from "./shard-floors.ts";

/** What one read says about the queue, besides its deliveries: all of them whole numbers in text. */
export interface QueueView {
  /** Oldest transaction that was under way when the read began, and the first that had not begun. */
  readonly xmin: string;
  readonly nextXid: string;
  /** Highest id that was handed out so far, looked at after that. */
  readonly lastId: string;
  /** Lowest id that the read saw, of whatever project; undefined if it saw none. */
  readonly lowestId?: string;
}

/**
 * The id below which no delivery can appear any more, so that reads need not pass over what was done long ago: its index entries
 * stay until they are vacuumed.
 *
 * A transaction draws the id of a delivery after it has written the delivery's event, and so has a number of its own by then: whoever
 * draws an id up to one that was seen handed out is among the transactions that had begun before the next look. When all
 * of those have ended, everything that will ever have such an id is to be seen.
 *
 * The floor is only an optimisation, and reads verify it: a failover, a restore or a reset sequence breaks the reasoning above.
 */
export interface DeliveryFloor {
  /** The lowest id that is worth looking at. */
  readonly id: string;
  /** No delivery can appear at or below this id, although some may be pending there. */
  readonly settledId: string;
  /** Floors per shard for reads that leave lanes out. They are reset and audited with this one. */
  readonly shardFloors: ShardFloors;
  /** Learn from a read that began at the floor. */
  learn(view: QueueView): void;
  /** A delivery was found below the floor: start again from zero. */
  reset(): void;
  /** True once per interval: the next read ignores the floor. */
  isAuditDue(): boolean;
}

/** The longest that a wrong floor can hide a delivery. */
const AUDIT_MS = 5_000;

export function createDeliveryFloor(auditMs = AUDIT_MS): DeliveryFloor {
  let auditedAtMs = performance.now();
  let floor = 0n;
  let settled = 0n;
  const shardFloors = createShardFloors();
  let last: bigint | undefined; // handed out at the look before this one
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
