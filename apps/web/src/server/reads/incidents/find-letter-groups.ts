import { describeLetters, openTalliesSql } from "@sagascope/core/internal";
import type { fromPg } from "@sagascope/core/postgres";
import type { Finding } from "./incident.ts";

const GROUPS_MAX = 100;

/** `CASE` hides conditions that the planner would take for selective. It would then sort the whole cause instead of reading one row. */
const sample = (order: string): string => `
  SELECT id, project, captured_at FROM sagascope.dead_letter
  WHERE fingerprint = c.cause AND resolved_at IS NULL
    AND CASE WHEN consumer = c.machine AND reason = c.reason THEN event_type = coalesce(c.type, event_type) END
  ORDER BY captured_at ${order} LIMIT 1`;

/** A project's own rule can give several steps one cause, so the groups of calls are split by type. */
const LIST_GROUPS = `
  WITH counted AS MATERIALIZED (
    SELECT fingerprint AS cause, consumer AS machine, reason,
           CASE WHEN source IN ('effect', 'state') THEN event_type END AS type,
           sum(letters)::int AS count, count(*) OVER ()::int AS "groupCount"
    FROM (${openTalliesSql("fingerprint, consumer, reason, source, event_type")}) tally
    GROUP BY 1, 2, 3, 4 HAVING sum(letters) > 0
    ORDER BY 5 DESC, 1, 2, 3, 4 LIMIT ${GROUPS_MAX})
  SELECT c.*, newest.id, newest.project, newest.captured_at AS "lastAt", first.captured_at AS "firstAt"
  FROM counted c CROSS JOIN LATERAL (${sample("DESC")}) newest CROSS JOIN LATERAL (${sample("ASC")}) first`;

interface Row extends Record<"cause" | "machine" | "reason" | "id" | "project", string> {
  readonly type: string | null;
  readonly count: number;
  readonly groupCount: number;
  readonly firstAt: Date;
  readonly lastAt: Date;
}

/** The largest groups of open dead letters. It reads tallies, so its cost does not depend on their size. */
export async function findLetterGroups(
  sql: ReturnType<typeof fromPg>,
): Promise<{ readonly findings: readonly Finding[]; readonly unlisted: number }> {
  const rows = await sql.query<Row>("list groups of open dead letters", LIST_GROUPS);
  const letters = await describeLetters(
    sql,
    rows.map(({ id }) => id),
  );
  const findings = rows.flatMap((row): Finding[] => {
    const letter = letters.find(({ id }) => id === row.id);
    if (letter === undefined) return [];
    const { id: _id, error, isInDoubt, hasSucceeded, lookup, ...work } = letter;
    const { cause, machine, reason, count, project, firstAt, lastAt } = row;
    const filter = { machine, cause, reason, type: row.type ?? undefined };
    const id = Object.values(filter).join(" ");
    // One cause of a relay, a feed or a source may cover many event types.
    const name = ["effect", "state", "envelope", "timer"].includes(work.source) ? work.name : "";
    return [
      {
        ...{ consumer: machine, name, error, firstAt, lastAt, isUrgent: true },
        isCompensation: work.step?.isCompensation ?? false,
        part: {
          kind: "letters",
          id,
          count,
          filter,
          project,
          work,
          isInDoubt,
          hasSucceeded,
          lookup,
        },
      },
    ];
  });
  return { findings, unlisted: Math.max(0, (rows[0]?.groupCount ?? 0) - GROUPS_MAX) };
}
