import { childOfCall, JSON_NAME, parentOfRow } from "../instances/family-sql.ts";
import type { Sql } from "../sql.ts";

const bySnapshot = (table: string): string => `
  SELECT subject, ${parentOfRow("x")} ->> 'machineId', ${parentOfRow("x")} ->> 'subject'
  FROM sagascope.${table} x WHERE ${parentOfRow("x")} ->> 'subject' = ANY ($1::text[])`;

/** Retention expires each of these tables separately, so any one may hold the last link to a child. */
const LIST_CHILDREN = `
  SELECT ${childOfCall("e")} ->> 'subject' AS subject, i.machine_id AS "parentId", i.subject AS "parentSubject"
  FROM sagascope.instance i JOIN sagascope.effect e USING (machine_id, subject)
  WHERE i.subject = ANY ($1::text[]) AND ${childOfCall("e")} IS NOT NULL
  UNION ${bySnapshot("history")}
  UNION ${bySnapshot("dead_letter")}
  UNION SELECT subject, substr(source, 5), parent.name
  FROM sagascope.event JOIN unnest($1::text[], $2::text[]) AS parent (name, quoted)
    ON parent.quoted = substring(envelope::text FROM '"parentsubject":(${JSON_NAME})')
  WHERE starts_with(topic, '@') AND starts_with(source, 'xsm/')`;

/**
 * The other subjects under which these subjects' child sagas ran, at any depth.
 *
 * @param follow - called for each generation; returns whether to include the children of one of its instances
 */
export async function findDescendants(
  sql: Sql,
  subjects: readonly string[],
  follow?: (
    generation: readonly string[],
  ) => Promise<(machineId: string, subject: string) => boolean>,
): Promise<string[]> {
  const seen = new Set(subjects);
  const given = seen.size;
  let parents = subjects;
  while (parents.length > 0) {
    const isFollowed = await follow?.(parents);
    const values = [parents, parents.map((subject) => JSON.stringify(subject))];
    const rows = await sql.query<{ subject: string; parentId: string; parentSubject: string }>(
      "list child sagas to erase",
      LIST_CHILDREN,
      values,
    );
    const children = rows.filter((row) => isFollowed?.(row.parentId, row.parentSubject) ?? true);
    parents = [...new Set(children.map(({ subject }) => subject))].filter((one) => !seen.has(one));
    for (const subject of parents) seen.add(subject);
  }
  return [...seen].slice(given);
}
