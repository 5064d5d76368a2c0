/**
 * A recursive query, named `fitting`, that restores snapshots in the order of the subjects $2 until they reach $3 bytes.
 * Row `n` belongs to the nth subject, and its `whole` is NULL if no instance matches. Row 0 belongs to none.
 *
 * @param matches - a further condition on the instance `i` of subject `n + 1`, which must name its machine
 */
export function fittingSnapshots(matches: string): string {
  return `fitting (n, bytes, whole) AS (
    SELECT 0, 0::bigint, NULL::json
    UNION ALL
    SELECT n + 1, bytes + coalesce(octet_length(found.whole::text), 0), found.whole FROM fitting LEFT JOIN LATERAL (
      SELECT sagascope.whole(i.snapshot, true) AS whole FROM sagascope.instance i
      WHERE i.subject = ($2::text[])[n + 1] AND ${matches} OFFSET 0) found ON true
    WHERE n < cardinality($2::text[]) AND (n = 0 OR bytes < $3::float8))`;
}
