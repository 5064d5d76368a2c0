import type { Purged, RetentionPolicy } from "../../../ports/retention.ts";
import { lowestFeedCursor } from "../feeds/lowest-feed-cursor.ts";
import type { Sql } from "../sql.ts";
import { cutoffsOf } from "./cutoffs-of.ts";
import { holderOf } from "./drop-partition.ts";
import { isPublished } from "./is-published.ts";
import { listOldPartitions } from "./list-old-partitions.ts";
import { KEPT_MAX } from "./purge.ts";
import { countsOf, reportsOf, runSweep, type Swept } from "./run-sweep.ts";
import { partitionSweep, SWEEPS, type Sweep } from "./sweeps.ts";

/**
 * Report what a purge would delete now, by the purge's own statements and batches. Takes no locks, so the result may be
 * out of date immediately.
 */
export async function previewPurge(
  sql: Sql,
  policy: RetentionPolicy,
  keptMax = KEPT_MAX,
): Promise<readonly Purged[]> {
  const cutoffs = await cutoffsOf(sql, policy);
  const lowest = await lowestFeedCursor(sql);
  const count = (sweep: Sweep, before: Date): Promise<Swept> =>
    runSweep(sweep.firstPlace, (from) => sweep.count(sql, before, from, cutoffs.instances));
  const found: Purged[] = [];
  for (const what of ["events", "history"] as const) {
    const before = cutoffs[what];
    if (before === undefined) continue;
    for (const partition of await listOldPartitions(sql, what, before)) {
      const { name, rows, bytes } = partition;
      const heldBy = holderOf(what, partition, lowest);
      const report = { what, kind: "partition", name, bytes: Number(bytes), heldBy } as const;
      if (heldBy !== undefined) {
        found.push({ ...report, rows: Number(rows), kept: 0 });
        continue;
      }
      const sweep = partitionSweep(what, name);
      const swept = await count(sweep, before);
      const counts = countsOf(swept.deleted, swept.keptFor);
      const movedMax = (await isPublished(sql, what, name)) ? 0 : keptMax;
      found.push(
        ...(counts.kept > movedMax ? reportsOf(sweep, swept) : [{ ...report, ...counts }]),
      );
    }
  }
  for (const sweep of SWEEPS) {
    const before = cutoffs[sweep.what];
    if (before !== undefined) found.push(...reportsOf(sweep, await count(sweep, before)));
  }
  return found;
}
