import { setTimeout as sleep } from "node:timers/promises";
import type pg from "pg";

const SAMPLE_MS = 20;

const SAMPLE = `
  SELECT CASE WHEN state <> 'active' THEN 'idle' WHEN wait_event IS NULL THEN 'running'
              ELSE wait_event_type || ':' || wait_event END AS activity, count(*)::int AS sessions
  FROM pg_stat_activity WHERE datname = current_database() AND application_name LIKE 'sagascope%' GROUP BY 1`;

/** How the workers' database sessions spent their time. */
export interface SessionTimes {
  /**
   * Milliseconds summed over the sessions, keyed by `running` or by PostgreSQL's wait event. `running` includes waiting
   * for a CPU.
   */
  readonly msByActivity: Readonly<Record<string, number>>;
  readonly connectionsMax: number;
}

/** Sample `pg_stat_activity` until `isDone`. */
export async function sampleSessions(
  pool: pg.Pool,
  isDone: () => Promise<boolean>,
): Promise<SessionTimes> {
  const msByActivity: Record<string, number> = {};
  let connectionsMax = 0;
  let lastMs = performance.now();
  while (!(await isDone())) {
    await sleep(SAMPLE_MS);
    const { rows } = await pool.query<{ activity: string; sessions: number }>({
      name: "sample",
      text: SAMPLE,
    });
    const nowMs = performance.now();
    for (const { activity, sessions } of rows) {
      if (activity !== "idle")
        msByActivity[activity] = (msByActivity[activity] ?? 0) + sessions * (nowMs - lastMs);
    }
    connectionsMax = Math.max(
      connectionsMax,
      rows.reduce((sum, { sessions }) => sum + sessions, 0),
    );
    lastMs = nowMs;
  }
  return { msByActivity, connectionsMax };
}
