import type { Sql } from "../sql.ts";
import { hasKey, mayBeChild, parentOfRow } from "./family-sql.ts";

interface Key {
  readonly machineId: string;
  readonly subject: string;
}

/** Ends the search if users' data looks like a link to a parent, and forms a cycle. */
const DEPTH_MAX = 64;

const LIST = `
  WITH RECURSIVE above AS (
    SELECT k.*, 0 AS depth FROM unnest($1::text[], $2::text[]) WITH ORDINALITY AS k (machine_id, subject, n)
    UNION ALL
    SELECT found.machine_id, found.subject, n, depth + 1 FROM above
    CROSS JOIN LATERAL (
      SELECT ${parentOfRow("c")} AS parent FROM sagascope.instance c
      WHERE c.machine_id = above.machine_id AND c.subject = above.subject LIMIT 1) link
    CROSS JOIN LATERAL (SELECT machine_id, subject FROM sagascope.instance p WHERE ${hasKey("p", "link.parent")} LIMIT 1) found
    WHERE ${mayBeChild("above")} AND depth < ${DEPTH_MAX})
  SELECT coalesce(json_agg(json_build_object('machineId', machine_id, 'subject', subject) ORDER BY depth DESC) FILTER (WHERE depth > 0), '[]') AS keys
  FROM above GROUP BY n ORDER BY n`;

/** The sagas above each instance, from the top down. A list starts below any saga that is deleted, or hidden from the reader. */
export async function listAncestors(sql: Sql, keys: readonly Key[]): Promise<(readonly Key[])[]> {
  if (keys.length === 0) return [];
  const rows = await sql.query<{ keys: readonly Key[] }>("list ancestors", LIST, [
    keys.map(({ machineId }) => machineId),
    keys.map(({ subject }) => subject),
  ]);
  return rows.map((row) => row.keys);
}
