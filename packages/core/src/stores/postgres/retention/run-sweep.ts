import type { Purged } from "../../../ports/retention.ts";
import { type KeptFor, totalOf } from "./needed.ts";
import type { Batch, Sweep } from "./sweeps.ts";

/** The sum of consecutive batches. */
export interface Swept extends Batch {
  /** Whether a lock stopped the pass. */
  readonly isBusy: boolean;
}

/** Run batches until the pass ends, is locked out or is stopped. */
export async function runSweep(
  from: string,
  runBatch: (from: string) => Promise<Batch | "busy">,
  stops: (soFar: Batch) => boolean = () => false,
): Promise<Swept> {
  let sum: Batch = { deleted: 0, passed: 0, keptFor: {}, next: from };
  while (sum.next !== undefined && !stops(sum)) {
    const batch = await runBatch(sum.next);
    if (batch === "busy") return { ...sum, isBusy: true };
    const keptFor = { ...sum.keptFor };
    for (const [reason, rows] of Object.entries(batch.keptFor)) {
      keptFor[reason] = (keptFor[reason] ?? 0) + rows;
    }
    const [deleted, passed] = [sum.deleted + batch.deleted, sum.passed + batch.passed];
    sum = { deleted, passed, keptFor, next: batch.next };
  }
  return { ...sum, isBusy: false };
}

export const BUSY = "an open transaction or another purge";

/** The report of a pass; none if it found no expired row. */
export function reportsOf({ what, table }: Sweep, swept: Swept): readonly Purged[] {
  const counts = countsOf(swept.deleted, swept.keptFor);
  if (counts.rows + counts.kept === 0 && !swept.isBusy) return [];
  const heldBy = swept.isBusy ? BUSY : undefined;
  return [{ what, kind: "rows", name: table, ...counts, bytes: undefined, heldBy }];
}

export function countsOf(
  rows: number,
  keptFor: KeptFor,
): Pick<Purged, "rows" | "kept" | "keptFor"> {
  const kept = totalOf(keptFor);
  return kept === 0 ? { rows, kept } : { rows, kept, keptFor };
}
