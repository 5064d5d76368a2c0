import { newId } from "../../../kernel/ids.ts";
import { withDispatchedItems } from "../../../operations/jobs/count-job.ts";
import { skip, withMoves } from "../../../operations/jobs/review-items.ts";
import type { ReplayJobRecord } from "../../../ports/replay-jobs.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import type { JobItemRow } from "../rows.ts";
import { shardOf } from "../shard-of.ts";
import { itemsOf, passTurn, putItem, reviewItem } from "./end-items.ts";
import { moveItems } from "./review-items.ts";

/**
 * Dispatch the next ready dead letters to the workers. Those that were resolved or deleted in the meantime are skipped.
 */
export function handOut(
  db: MemoryDatabase,
  job: ReplayJobRecord,
  limit: number,
): { readonly job: ReplayJobRecord; readonly handedOut: number } {
  const picked = itemsOf(db, job.id)
    .filter(({ state }) => state === "ready")
    .slice(0, Math.max(0, limit));
  const letters = new Map(db.letters.rows().map((letter) => [letter.id, letter]));
  const isOpen = ({ letterId }: JobItemRow) => {
    const letter = letters.get(letterId);
    return letter !== undefined && letter.resolvedAtMs === undefined;
  };
  for (const item of picked) {
    if (isOpen(item)) putItem(db, { ...item, state: "open", commandId: command(db, job, item) });
    else {
      putItem(db, { ...item, state: "skipped" });
      passTurn(db, item);
    }
  }
  const handedOut = picked.filter(isOpen).length;
  const moves = picked
    .filter((item) => !job.dryRun && !isOpen(item))
    .map((item) => skip(reviewItem(db, { ...item, state: "skipped" })));
  const counted = withDispatchedItems(job, handedOut, picked.length - handedOut);
  return { job: withMoves(counted, moveItems(db, moves)), handedOut };
}

function command(db: MemoryDatabase, job: ReplayJobRecord, item: JobItemRow): string {
  const id = newId();
  const { project, dryRun, force, reason, actor } = job;
  db.commands.put(id, {
    id,
    project,
    kind: job.kind,
    target: { letterId: item.letterId, ...(job.includeOldKeys && { includeOldKeys: true }) },
    parameters: { jobId: job.id },
    dryRun,
    force,
    ...(reason === undefined ? {} : { reason }),
    actor,
    shard: shardOf(item.subject),
    status: "waiting",
    requestedAtMs: db.nowMs(),
    knownOccurrences: item.occurrences,
    claimedUntilMs: undefined,
    result: undefined,
  });
  return id;
}
