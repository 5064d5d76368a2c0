import type { ChildFacts } from "../../../operations/diagnosis/subject-facts.ts";
import { childOfCall } from "../instances/family-sql.ts";
import type { Sql } from "../sql.ts";

/** How many descendants with an open dead letter or a failed compensation are diagnosed. */
const BLOCKED_MAX = 100;
/** How many others of each kind are diagnosed: awaited or compensating, failed, and missing. */
const OTHERS_MAX = 3;

/** The latest call for each child of `above`. */
const LINKS = `
  SELECT DISTINCT ON (1, 2) ${childOfCall("e")} ->> 'machineId' AS machine_id, ${childOfCall("e")} ->> 'subject' AS subject,
         e.ref, e.status, e.revision, e.id
  FROM sagascope.effect e
  WHERE e.machine_id = above.machine_id AND e.subject = above.subject AND ${childOfCall("e")} IS NOT NULL
  ORDER BY 1, 2, e.id DESC`;

/** Each row is the line of links from an instance of the subjects $1 down to a descendant that may explain its state. */
const READ_LINES = `
  WITH RECURSIVE above AS (
    SELECT machine_id, subject, NULL::text AS call, 0 AS revision, 0::bigint AS id, ARRAY[]::jsonb[] AS line
    FROM sagascope.instance WHERE subject = ANY ($1::text[])
    UNION ALL
    SELECT link.machine_id, link.subject, link.status, link.revision, link.id, above.line || jsonb_build_object(
      'parent', jsonb_build_object('machineId', above.machine_id, 'subject', above.subject), 'ref', link.ref,
      'child', jsonb_build_object('machineId', link.machine_id, 'subject', link.subject))
    FROM above CROSS JOIN LATERAL (${LINKS}) link
  ), judged AS (
    SELECT above.line, above.revision, above.id, CASE
      WHEN i.phase = 'failed' OR above.call = 'dead' OR EXISTS (
        SELECT FROM sagascope.dead_letter l
        WHERE l.subject = above.subject AND l.consumer = above.machine_id AND l.resolved_at IS NULL OFFSET 0) THEN 'blocked'
      WHEN i.status = 'active' THEN 'active'
      WHEN i.phase = 'compensated' THEN 'failed'
      WHEN above.call = 'pending' THEN 'pending' END AS kind
    FROM above LEFT JOIN LATERAL (
      SELECT status, phase FROM sagascope.instance WHERE machine_id = above.machine_id AND subject = above.subject LIMIT 1) i ON true
    WHERE above.call IS NOT NULL)
  SELECT to_json(line) AS line FROM (
    SELECT *, row_number() OVER (PARTITION BY kind, cardinality(line) ORDER BY revision DESC, id) AS n FROM judged WHERE kind IS NOT NULL) ranked
  WHERE n <= CASE kind WHEN 'blocked' THEN ${BLOCKED_MAX} ELSE ${OTHERS_MAX} END
  ORDER BY id`;

/** The descendants of these subjects' instances that a diagnosis needs, at any depth. */
export async function readChildren(
  sql: Sql,
  subjects: readonly string[],
): Promise<readonly ChildFacts[]> {
  const rows = await sql.query<{ readonly line: readonly ChildFacts[] }>(
    "read children",
    READ_LINES,
    [subjects],
  );
  const links = rows.flatMap(({ line }) => line);
  return [...new Map(links.map((link) => [link.child.subject, link])).values()];
}
