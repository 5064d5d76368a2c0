import { groupBy } from "../../../kernel/group-by.ts";
import { listSubjectPrefixes } from "../projects/subject-prefixes.ts";
import type { Sql } from "../sql.ts";

const RECENT = 500;
const SEEN_PREFIXES_MAX = 20;

/** $1 whether to skip the events */
const LIST_RECENT = `
  SELECT subject FROM (SELECT subject FROM sagascope.instance ORDER BY started_at DESC LIMIT ${RECENT}) newest
  UNION (SELECT subject FROM sagascope.event WHERE NOT $1::boolean ORDER BY seq DESC LIMIT ${RECENT})`;

const LIST_RECORDED = `
  SELECT c.subject FROM unnest($1::text[]) AS c (subject) CROSS JOIN LATERAL (
    (SELECT FROM sagascope.instance WHERE subject = c.subject LIMIT 1)
    UNION ALL (SELECT FROM sagascope.dead_letter WHERE subject = c.subject AND resolved_at IS NULL LIMIT 1)
    UNION ALL (SELECT FROM sagascope.event WHERE subject = c.subject ORDER BY seq DESC LIMIT 1) LIMIT 1) found
  ORDER BY c.subject`;

/**
 * The recorded subjects, of any age, that consist of a prefix and an id as another service prints it. Upper and lower
 * case count only if no subject has the id as it is given.
 *
 * @param isPartial - whether `sql` can read only some machines, so that a scan of the newest events has no bound
 */
export async function listSubjectsOfId(
  sql: Sql,
  id: string,
  isPartial: boolean,
): Promise<readonly string[]> {
  const recent = await sql.query<{ subject: string }>("list recent subjects", LIST_RECENT, [
    isPartial,
  ]);
  const prefixes = [
    "",
    ...(await listSubjectPrefixes(sql)),
    ...commonPrefixesOf(recent.map(({ subject }) => subject)),
  ];
  const spelled = (spell: (text: string) => string): string[] =>
    prefixes.flatMap((prefix) => {
      const hasPrefix = id.toLowerCase().startsWith(prefix.toLowerCase());
      return [id, ...(hasPrefix ? [id.slice(prefix.length)] : [])].flatMap((one) =>
        one === "" ? [] : prefix + spell(one),
      );
    });
  const given = spelled((text) => text);
  const all = new Set([
    ...given,
    ...spelled((text) => text.toLowerCase()),
    ...spelled((text) => text.toUpperCase()),
  ]);
  const rows = await sql.query<{ subject: string }>("list subjects of an id", LIST_RECORDED, [
    [...all],
  ]);
  const found = rows.map(({ subject }) => subject);
  return found.some((one) => given.includes(one))
    ? found.filter((one) => given.includes(one))
    : found;
}

/** The most frequent prefixes: `acme:` and `acme:order-` for `acme:order-f3a9`, and `order` for `order42`. */
function commonPrefixesOf(subjects: readonly string[]): string[] {
  const prefixes = subjects.flatMap((subject) => {
    const [start = ""] = subject.split(/\d/, 1);
    const separated = [...start.matchAll(/[^\p{L}]/gu)].map(({ index }) =>
      start.slice(0, index + 1),
    );
    return /^\p{L}+\d+$/u.test(subject) ? start : separated;
  });
  return [...groupBy(prefixes, (prefix) => prefix)]
    .sort(([, one], [, other]) => other.length - one.length)
    .slice(0, SEEN_PREFIXES_MAX)
    .map(([prefix]) => prefix);
}
