import type { DueSchedules, PlanLetters } from "../../../ports/schedule-store.ts";
import { planDueRuns, type SchedulePlan } from "../../../schedules/plan-runs.ts";
import { type Timetable, withCatchUp } from "../../../schedules/schedule-state.ts";
import { writeDeadLetters } from "../commit/write-dead-letters.ts";
import type { SqlPool, SqlSession } from "../sql.ts";
import { DUE_AT, lockSchedules, readScheduleFacts, writeSchedule } from "./schedule-rows.ts";

const NEXT_DUE = `
  SELECT extract(epoch FROM min(${DUE_AT}) - clock_timestamp())::float8 * 1000 AS "dueInMs"
  FROM sagascope.schedule WHERE project = $1`;

/**
 * Fire the project's due schedules. An occurrence's event and the schedule's next time commit together under the
 * schedule's row lock, so each occurrence fires once.
 */
export async function runDueSchedules(
  pool: SqlPool,
  project: string,
  lettersOf?: PlanLetters,
): Promise<DueSchedules> {
  const [next] = await pool.query<{ dueInMs: number | null }>("find next schedule", NEXT_DUE, [
    project,
  ]);
  const dueInMs = next?.dueInMs ?? undefined;
  if (dueInMs === undefined || dueInMs > 0) return { plans: [], nextDueInMs: dueInMs };
  const plans = await pool.transaction("run schedules", (sql) =>
    runLocked(sql, project, lettersOf),
  );
  return { plans, nextDueInMs: undefined };
}

/** Have {@link runDueSchedules} start occurrences that the schedule has missed. */
export function catchUp(
  pool: SqlPool,
  project: string,
  name: string,
  missed: readonly Timetable[],
): Promise<void> {
  return pool.transaction("change schedule", async (sql) => {
    const [state] = await lockSchedules(sql, project, { name });
    if (state?.nextAtMs === undefined) throw new Error(`schedule '${name}' is no longer declared`);
    await writeSchedule(sql, project, { state: withCatchUp(state, missed), events: [] });
  });
}

async function runLocked(
  sql: SqlSession,
  project: string,
  lettersOf: PlanLetters | undefined,
): Promise<readonly SchedulePlan[]> {
  const plans: SchedulePlan[] = [];
  for (const state of await lockSchedules(sql, project, "due")) {
    const plan = planDueRuns(state, await readScheduleFacts(sql, project, state.schedule.name));
    if (plan.runs.length === 0) continue;
    await writeSchedule(sql, project, plan);
    const letters = lettersOf?.(plan) ?? [];
    if (letters.length > 0) await sql.batch("write dead letters", writeDeadLetters(letters));
    plans.push(plan);
  }
  return plans;
}
