import type { Retained } from "../../../ports/retention.ts";
import type { Sql } from "../sql.ts";
import { listOldPartitions, type OldPartition } from "./list-old-partitions.ts";

/** One time partition. */
export interface PartitionView extends OldPartition {
  readonly what: Retained;
}

/** A time after the end of every partition, used to list them all. */
const EVER = new Date("9999-01-01T00:00:00Z");

/** All time partitions of the partitioned tables, with their size on disk. */
export async function listPartitions(sql: Sql): Promise<readonly PartitionView[]> {
  const found: PartitionView[] = [];
  for (const what of ["events", "history"] as const) {
    for (const partition of await listOldPartitions(sql, what, EVER)) {
      found.push({ what, ...partition });
    }
  }
  return found;
}
