import type { Sql } from "../sql.ts";
import { dueAfterHoldSql } from "./timer-holds.ts";

/** Maximum number of timers counted for the next hour. */
const SCAN_MAX = 100_000;
const MINUTES = 60;

/** Timers are indexed by project first. Naming the projects, by one probe each, keeps later timers from being read. */
const PROJECTS = `
  WITH RECURSIVE projects (name) AS (
    SELECT min(project) FROM sagascope.timer
    UNION ALL
    SELECT (SELECT min(project) FROM sagascope.timer WHERE project > p.name) FROM projects p WHERE p.name IS NOT NULL)
  SELECT name FROM projects WHERE name IS NOT NULL`;

/** Counts timers by the minute in which they are due. Minute 0 starts now, and overdue timers have negative minutes. */
const COUNT = `
  SELECT floor(extract(epoch FROM t.due_at - n.now) / 60)::int AS minute, count(*)::int AS count, min(t.due_at) AS "firstAt"
  FROM (SELECT clock_timestamp() AS now) n
  CROSS JOIN LATERAL (
    SELECT ${dueAfterHoldSql("machine_id", "due_at")} AS due_at FROM sagascope.timer
    WHERE project = ANY (ARRAY(${PROJECTS})) AND due_at < statement_timestamp() + $1::int * interval '1 minute' LIMIT $2) t
  GROUP BY 1 ORDER BY 1`;

/** Counts of chart timers by due time. */
export interface DueTimers {
  /** The number of timers already due: a worker is about to fire them, or no worker is running. */
  readonly late: number;
  /** The number of timers due in each of the next sixty minutes. */
  readonly byMinute: readonly number[];
  readonly nextDueAt: Date | null;
}

/** Count the timers of the next hour by the database's clock. */
export async function countDueTimers(sql: Sql): Promise<DueTimers> {
  const rows = await sql.query<{ minute: number; count: number; firstAt: Date }>(
    "count due timers",
    COUNT,
    [MINUTES, SCAN_MAX],
  );
  const counts = new Map(rows.map(({ minute, count }) => [minute, count]));
  const late = rows.filter(({ minute }) => minute < 0);
  return {
    late: late.reduce((sum, { count }) => sum + count, 0),
    byMinute: Array.from({ length: MINUTES }, (_minute, at) => counts.get(at) ?? 0),
    nextDueAt: rows.find(({ minute }) => minute >= 0)?.firstAt ?? null,
  };
}
