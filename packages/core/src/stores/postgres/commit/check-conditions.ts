import { gather } from "../../../kernel/gather.ts";
import { CommitConflictError, SHARD_LEASE } from "../../../ports/errors.ts";
import { createCommitGroup } from "../../../ports/family-members.ts";
import type { StepCommit } from "../../../ports/step-commit.ts";
import { MEMBER_KEYS, MEMBER_VERSION, memberKeyValues } from "../operations/find-members.ts";
import type { Statement, StatementValue } from "../statement.ts";

const CHECK_FENCES = `
  SELECT sagascope.expect_rows('${SHARD_LEASE}', cardinality($2::int[]), count(*)::int)
  FROM unnest($2::int[], $3::bigint[]) AS f (shard, token)
  JOIN sagascope.lane_shard l ON l.project = $1 AND l.shard = f.shard AND l.token = f.token`;

/** Ordinary steps never take these locks, and other commits take them first and in one order. */
const LOCK_FAMILIES = `
  SELECT count(pg_advisory_xact_lock(727078, family)::text)
  FROM (SELECT DISTINCT hashtext(root) AS family FROM unnest($1::text[]) AS root ORDER BY 1) sorted`;

/**
 * Late results and findings take no family's lock. They must not write these rows between
 * the check and the commit.
 */
const LOCK_RECORDS = `
  SELECT (SELECT count(*) FROM (
            SELECT FROM sagascope.effect e
            WHERE e.machine_id = k.machine_id AND e.subject = k.subject AND (e.status IN ('failed', 'cancelled', 'dead')) IS TRUE
            FOR NO KEY UPDATE) calls),
         (SELECT count(*) FROM (
            SELECT FROM sagascope.dead_letter l
            WHERE l.subject = k.subject AND (l.consumer = k.machine_id AND l.source IN ('effect', 'state')) IS TRUE
            FOR NO KEY UPDATE) letters)
  FROM ${MEMBER_KEYS}`;

const CHECK_LETTERS = `
  SELECT sagascope.expect_rows('dead letter', cardinality($1::text[]), count(*)::int)
  FROM unnest($1::text[], $2::int[], $3::text[]) AS s (id, occurrences, resolution) CROSS JOIN LATERAL (
    SELECT FROM sagascope.dead_letter l
    WHERE l.id = s.id AND l.occurrences = s.occurrences AND l.resolution IS NOT DISTINCT FROM s.resolution FOR NO KEY UPDATE) held`;

/** A statement of its own, so that its snapshot includes whatever the locks have waited for. */
const CHECK_MEMBERS = `
  SELECT sagascope.expect_rows('family member', cardinality($4::text[]), count(*)::int)
  FROM ${MEMBER_KEYS} WHERE ${MEMBER_VERSION} = ($4::text[])[k.at]`;

/**
 * The statements that check the commits' conditions, and keep them true until the transaction ends. They must come first.
 *
 * @throws {CommitConflictError} if a commit depends on what an earlier one changes
 */
export function checkConditions(
  project: string,
  commits: readonly StepCommit[],
): readonly Statement[] {
  if (!hasConditions(commits)) return [];
  if (!commits.every(createCommitGroup())) throw new CommitConflictError("family member", 1, 0);
  const all = gather(commits, ({ conditions }) => (conditions ? [conditions] : []));
  const fences = all.flatMap(({ fence }) => fence ?? []);
  const letters = all.flatMap(({ letter }) => letter ?? []);
  const members = all.flatMap((one) => one.members);
  const lanes = commits.filter(({ conditions }) => conditions?.root !== undefined);
  const unlessEmpty = (rows: readonly unknown[], text: string, values: StatementValue[]) =>
    rows.length === 0 ? [] : [{ operation: "check a commit's conditions", text, values }];
  return [
    ...unlessEmpty(lanes, LOCK_FAMILIES, [all.flatMap(({ root }) => root ?? [])]),
    ...unlessEmpty(lanes, LOCK_RECORDS, [...memberKeyValues(lanes)]),
    ...unlessEmpty(fences, CHECK_FENCES, [
      project,
      fences.map(({ shard }) => shard),
      fences.map(({ token }) => token),
    ]),
    ...unlessEmpty(letters, CHECK_LETTERS, [
      letters.map(({ id }) => id),
      letters.map(({ occurrences }) => occurrences),
      letters.map(({ resolution }) => resolution ?? null),
    ]),
    ...unlessEmpty(members, CHECK_MEMBERS, [
      ...memberKeyValues(members),
      members.map(({ version }) => version),
    ]),
  ];
}

export function hasConditions(commits: readonly StepCommit[]): boolean {
  return commits.some(({ conditions }) => conditions !== undefined);
}
