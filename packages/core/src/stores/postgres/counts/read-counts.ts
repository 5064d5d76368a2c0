import { WORK_COUNTED, type WorkCounts } from "../../../ports/work-counts.ts";
import type { Sql } from "../sql.ts";
import { countColumn } from "./count-columns.ts";

/** One machine's work counters for one time bucket. */
export interface CountedSpan extends WorkCounts {
  readonly project: string;
  /** The id of a machine, or the name of a relay. */
  readonly machineId: string;
  /** The bucket's index, from 0. */
  readonly bucket: number;
}

const SUMS = WORK_COUNTED.map((what) => `sum(${countColumn(what)})::float8 AS "${what}"`).join(
  ", ",
);

/** Reads counts by time bucket, including entries not yet folded. A bucket is a whole number of minutes or hours. */
const READ_SPANS = `
  SELECT project, machine_id AS "machineId",
         floor(extract(epoch FROM at - $2::timestamptz) * 1000 / $3::float8)::int AS bucket, ${SUMS}
  FROM (
    SELECT at, project, machine_id, ${WORK_COUNTED.map(countColumn).join(", ")}
    FROM sagascope.work_count WHERE grain = $1 AND at >= $2::timestamptz
    UNION ALL
    SELECT at, project, machine_id, ${WORK_COUNTED.map(countColumn).join(", ")}
    FROM sagascope.work_entry WHERE at >= $2::timestamptz
  ) AS counted
  GROUP BY 1, 2, 3`;

const READ_TOTALS = `
  SELECT project, machine_id AS "machineId", 0 AS bucket, ${SUMS}
  FROM (
    SELECT project, machine_id, ${WORK_COUNTED.map(countColumn).join(", ")}
    FROM sagascope.work_count WHERE grain = 'total'
    UNION ALL
    SELECT project, machine_id, ${WORK_COUNTED.map(countColumn).join(", ")} FROM sagascope.work_entry
  ) AS counted
  GROUP BY 1, 2 ORDER BY 1, 2`;

/**
 * Each machine's work counters since a time, by bucket. Empty buckets are omitted.
 *
 * @param span - `since` is a whole minute or hour (`grain`) in UTC; `bucketMs` a multiple of it
 */
export function readCounts(
  sql: Sql,
  span: { readonly grain: "minute" | "hour"; readonly since: Date; readonly bucketMs: number },
): Promise<CountedSpan[]> {
  return sql.query("read counts", READ_SPANS, [span.grain, span.since, span.bucketMs]);
}

/** Each machine's cumulative work counters, which never decrease. */
export function readTotals(sql: Sql): Promise<CountedSpan[]> {
  return sql.query("read totals", READ_TOTALS);
}
