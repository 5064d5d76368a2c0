import {
  type ItemMove,
  planRetries,
  planSkips,
  type ReviewedItem,
  withMoves,
} from "../../../operations/jobs/review-items.ts";
import type { ReplayJobRecord } from "../../../ports/replay-jobs.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { JobItemRow } from "../rows.ts";
import { itemsOf, putItem, reviewItem } from "./end-items.ts";

type Moves = readonly ItemMove<JobItemRow & ReviewedItem>[];

/** @returns a paused job with its remaining and failed items skipped, if none of them is due */
export function findExhausted(
  db: MemoryDatabase,
  job: ReplayJobRecord,
): ReplayJobRecord | undefined {
  if (job.state !== "paused" || job.dryRun || job.counts.open > 0) return undefined;
  const items = itemsIn(db, job.id, "ready", "blocked", "failed", "held").filter(
    ({ standing }) => standing !== "final",
  );
  const moves = planSkips(items);
  return moves.length < items.length ? undefined : withMoves(job, moveItems(db, moves));
}

/** Make a job's failed and held items due again, where that is safe. */
export function retryItems(db: MemoryDatabase, jobId: string): Moves {
  return moveItems(db, planRetries(itemsIn(db, jobId, "failed", "held")));
}

export function moveItems(db: MemoryDatabase, moves: Moves): Moves {
  for (const { item, state, outcome } of moves) putItem(db, { ...item, state, outcome });
  return moves;
}

function itemsIn(db: MemoryDatabase, jobId: string, ...states: readonly JobItemRow["state"][]) {
  return itemsOf(db, jobId)
    .filter(({ state }) => states.includes(state))
    .map((item) => reviewItem(db, item));
}
