/**
 * An UPDATE of the items of job `$1` that match each row of `keys`. A new job has no statistics yet, so for a plain join the planner
 * scans all of the job's items in every batch. The subquery forces one index lookup per key; row addresses are stable because the job
 * is locked.
 *
 * @param keys - a FROM item with the alias `k`
 * @param match - a condition on the item `m` that uses only indexed columns
 */
export function updateItems(set: string, keys: string, match: string): string {
  return `
  UPDATE sagascope.replay_item i SET ${set}
  FROM ${keys},
    LATERAL (SELECT m.ctid AS address, m.state FROM sagascope.replay_item m WHERE m.job_no = $1 AND ${match} OFFSET 0) found
  WHERE i.ctid = found.address`;
}
