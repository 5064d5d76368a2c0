import type { DueSchedules } from "../../../ports/schedule-store.ts";
import { planDueRuns, type SchedulePlan } from "../../../schedules/plan-runs.ts";
import type { Sql, SqlPool } from "../sql.ts";
import { lockSchedules, readScheduleFacts, writeSchedule } from "./schedule-rows.ts";

const NEXT_DUE = `
  SELECT extract(epoch FROM min(next_at) - clock_timestamp())::float8 * 1000 AS "dueInMs"
  FROM sagascope.schedule WHERE project = $1`;

/**
 * Fire the project's due schedules. An occurrence's event and the schedule's next time commit together under the
 * schedule's row lock, so each occurrence fires once.
 */
export async function runDueSchedules(pool: SqlPool, project: string): Promise<DueSchedules> {
  const [next] = await pool.query<{ dueInMs: number | null }>("find next schedule", NEXT_DUE, [
    project,
  ]);
  const dueInMs = next?.dueInMs ?? undefined;
  if (dueInMs === undefined || dueInMs > 0) return { plans: [], nextDueInMs: dueInMs };
  const plans = await pool.transaction("run schedules", (sql) => runLocked(sql, project));
  return { plans, nextDueInMs: undefined };
}

async function runLocked(sql: Sql, project: string): Promise<readonly SchedulePlan[]> {
  const plans: SchedulePlan[] = [];
  for (const state of await lockSchedules(sql, project, "due")) {
    const plan = planDueRuns(state, await readScheduleFacts(sql, project, state.schedule.name));
    if (plan.runs.length === 0) continue;
    await writeSchedule(sql, project, plan);
    plans.push(plan);
  }
  return plans;
}
