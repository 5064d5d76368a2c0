import type { Logger } from "../kernel/logger.ts";
import type { FeedBatchDelivery } from "./batch-delivery.ts";
import type { FeedCursorStore, FeedPage, FeedPartition, FeedSource } from "./feed-stores.ts";
import type { LeaseKeeper } from "./lease-keeper.ts";
import { createTally, type FeedCycleResult, type Tally } from "./tally.ts";

export interface DrainParts {
  readonly partition: FeedPartition;
  readonly batchSize: number;
  readonly batchBytesMax?: number;
  /** The envelope types to deliver, matched exactly; undefined for all types. */
  readonly types: readonly string[] | undefined;
  readonly source: FeedSource;
  readonly cursors: FeedCursorStore;
  readonly lease: LeaseKeeper;
  readonly handover: FeedBatchDelivery;
  readonly isStopping: () => boolean;
  readonly logger: Logger;
}

/**
 * Run one cycle: acquire the lease, read the cursor, and deliver pages until one is empty. The cursor advances after
 * each delivery.
 */
export async function drainFeed(parts: DrainParts): Promise<FeedCycleResult> {
  const { partition, source, lease, logger } = parts;
  const tally = createTally();
  if ((await lease.ensure()) === "unavailable") return tally.result("lease_unavailable");
  const lineage = await openStream(parts, tally);
  if (lineage === undefined) return tally.result("completed");
  if (!(await loadCursor(parts, tally))) return tally.result("lease_unavailable");
  let limit = parts.batchSize;
  for (let pages = 0; !parts.isStopping(); pages += 1) {
    const page = await readPage(parts, tally, limit);
    if (page.scannedTo === undefined) break;
    const isLeader = pages === 0 || (await lease.renewIfDue());
    if (!isLeader || !(await parts.handover.deliverPage(page, lineage, tally))) {
      lease.drop();
      logger.warn("a feed's lease was lost: another worker leads", { ...partition });
      return tally.result("lease_lost");
    }
    if (!page.isCut && page.records.length < limit) {
      tally.heldBack((await source.advance(partition.topic)).isHeldBack);
    }
    // The store measures every event that is asked for, so after a cut page ask for few more than fitted.
    limit = Math.min(parts.batchSize, page.isCut ? page.records.length + 1 : 2 * limit);
  }
  return tally.result("completed");
}

/** @returns the stream's lineage; undefined if it cannot be read yet */
async function openStream(
  { source, partition, lease, isStopping }: DrainParts,
  tally: Tally,
): Promise<string | undefined> {
  for (;;) {
    const { state, lineage, isHeldBack } = await source.advance(partition.topic);
    tally.heldBack(isHeldBack);
    if (state === "open") return lineage;
    if (state === "blocked" || isStopping() || !(await lease.renewIfDue())) return undefined;
  }
}

/**
 * Read the cursor. If the read is fenced, because an operator moved the cursor or the lease was lost unnoticed, try
 * once to reacquire the lease.
 *
 * @returns whether this worker is the leader
 */
async function loadCursor(
  { cursors, partition, lease }: DrainParts,
  tally: Tally,
): Promise<boolean> {
  let cursor = await cursors.read(partition, lease.fence());
  if (cursor === "fenced") {
    lease.drop();
    if ((await lease.ensure()) === "unavailable") return false;
    cursor = await cursors.read(partition, lease.fence());
  }
  if (cursor === "fenced") return false;
  tally.moveTo(cursor);
  return true;
}

async function readPage(
  { source, partition, batchBytesMax: bytesMax, types, logger }: DrainParts,
  tally: Tally,
  limit: number,
): Promise<FeedPage> {
  const after = tally.cursor() ?? 0n;
  const page = await source.readPage({ ...partition, after, limit, bytesMax, types });
  const { gone } = page;
  if (gone > 0) {
    logger.error("events were deleted before a feed could deliver them", { ...partition, gone });
  }
  return page;
}
