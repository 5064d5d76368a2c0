import { failurePattern, type GroupedFailure } from "../../../operations/failures/failure-group.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";

const GROUPS_MAX = 200;

/** The sagas of one machine that failed at one step with one kind of error, and have not been restarted since. */
export interface FailureGroup extends GroupedFailure {
  readonly machineId: string;
  /** The latest saga's error. */
  readonly title: string;
  /** The error without ids and values. */
  readonly pattern: string;
  readonly count: number;
  readonly firstAt: Date;
  readonly lastAt: Date;
  /** The latest saga's subject. */
  readonly subject: string;
}

/** Omitted fields match everything. */
export interface FailureFilter {
  readonly machine?: string | undefined;
  readonly fingerprints?: readonly string[] | undefined;
  /** Count only sagas that failed at or after this time. */
  readonly since?: Date | undefined;
  /** Omit groups with fewer sagas. */
  readonly countMin?: number;
  /** Raises the limit of the list, which then keeps failed compensations and large groups first. */
  readonly groupsMax?: number | undefined;
}

/** Groups, most recent first. The totals include groups beyond the limit of the list. */
export interface FailureGroups {
  readonly groups: readonly FailureGroup[];
  readonly groupCount: number;
  readonly sagaCount: number;
  /** The number of failed sagas that no worker has grouped yet. The other counts exclude them. */
  readonly ungrouped: number;
}

/** The counts read only `saga_failure_group_idx`. */
const LIST_GROUPS = `
  SELECT g.*, l.*, count(*) OVER ()::int AS "groupCount", sum(g.count) OVER ()::int AS "sagaCount"
  FROM (
    SELECT fingerprint, count(*)::int AS count, min(failed_at) AS "firstAt", max(failed_at) AS "lastAt"
    FROM sagascope.saga_failure
    WHERE fingerprint IS NOT NULL AND ($2::text[] IS NULL OR fingerprint = ANY ($2::text[]))
      AND failed_at >= coalesce($3::timestamptz, '-infinity')
    GROUP BY fingerprint HAVING count(*) >= $4::int) g
  CROSS JOIN LATERAL (
    SELECT machine_id AS "machineId", subject, step, reason, error FROM sagascope.saga_failure
    WHERE fingerprint = g.fingerprint ORDER BY failed_at DESC LIMIT 1) l
  WHERE $1::text IS NULL OR l."machineId" = $1
  ORDER BY $5::int IS NOT NULL AND l.reason = 'compensation' DESC, CASE WHEN $5 IS NOT NULL THEN g.count END DESC, g."lastAt" DESC
  LIMIT coalesce($5, ${GROUPS_MAX})`;

const COUNT_UNGROUPED = `
  SELECT count(*)::int AS count FROM sagascope.saga_failure
  WHERE fingerprint IS NULL AND ($1::text IS NULL OR machine_id = $1) AND failed_at >= coalesce($2::timestamptz, '-infinity')`;

type Row = Omit<FailureGroup, "title" | "pattern"> &
  Pick<FailureGroups, "groupCount" | "sagaCount">;

/** Failed sagas by failed step and error. Errors are masked by the current rules, which may be stricter than when they were grouped. */
export async function listFailureGroups(
  sql: Sql,
  { machine, fingerprints, since, countMin = 1, groupsMax }: FailureFilter = {},
): Promise<FailureGroups> {
  // Counted before the groups are read, so that a failure that is grouped meanwhile is not missing from both.
  const [ungrouped] = await sql.query<{ count: number }>("read ungrouped count", COUNT_UNGROUPED, [
    machine ?? null,
    since ?? null,
  ]);
  const [rows, redaction] = await Promise.all([
    sql.query<Row>("list failure groups", LIST_GROUPS, [
      machine ?? null,
      fingerprints ?? null,
      since ?? null,
      countMin,
      groupsMax ?? null,
    ]),
    readDisplayRedaction(sql),
  ]);
  return {
    groups: rows.map(({ groupCount: _groups, sagaCount: _sagas, ...group }) => {
      const error = redaction.of(group.machineId).redactText(group.error);
      return {
        ...group,
        error,
        title: error,
        pattern: failurePattern({ reason: group.reason, error }),
      };
    }),
    groupCount: rows[0]?.groupCount ?? 0,
    sagaCount: rows[0]?.sagaCount ?? 0,
    ungrouped: ungrouped?.count ?? 0,
  };
}
