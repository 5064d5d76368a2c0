import type { Sql } from "../sql.ts";
import type { PipeKind, PipeSample } from "./samples-of.ts";

/** The peak values within one time bucket. */
export interface SampledBucket {
  /** The bucket's index, from 0. */
  readonly bucket: number;
  readonly kind: PipeKind;
  readonly project: string;
  readonly name: string;
  readonly waiting: number;
  /** The age of the oldest pending item; 0 if there was none. */
  readonly ageMs: number;
}

/** Identifies the feed, relay or machine whose trend is read. */
export type SampledPipe = Pick<PipeSample, "kind" | "project" | "name">;

/** One range scan of the primary key. The result size is bounded by the number of buckets and requested pipes. */
const READ = `
  SELECT floor(extract(epoch FROM at - $2::timestamptz) * 1000 / $3::float8)::int AS bucket, kind, project, name,
         max(waiting)::float8 AS waiting, max(age_ms)::float8 AS "ageMs"
  FROM sagascope.pipe_sample
  WHERE grain = $1 AND at >= $2::timestamptz
    AND (kind = 'all' OR (kind, project, name) IN (SELECT * FROM unnest($4::text[], $5::text[], $6::text[])))
  GROUP BY 1, 2, 3, 4 ORDER BY 2, 3, 4, 1`;

/**
 * The backlog samples since a time, in total and for each of `pipes`. If a bucket has no row of kind `all`, no sample
 * was taken during that bucket.
 *
 * @param span - `since` is a whole minute or hour (`grain`) in UTC; `bucketMs` is a multiple of the grain
 */
export function readPipeTrend(
  sql: Sql,
  span: { readonly grain: "minute" | "hour"; readonly since: Date; readonly bucketMs: number },
  pipes: readonly SampledPipe[],
): Promise<readonly SampledBucket[]> {
  return sql.query<SampledBucket>("read queue samples", READ, [
    span.grain,
    span.since,
    span.bucketMs,
    pipes.map(({ kind }) => kind),
    pipes.map(({ project }) => project),
    pipes.map(({ name }) => name),
  ]);
}
