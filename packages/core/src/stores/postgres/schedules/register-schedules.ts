import type { Project } from "../../../projects/define-project.ts";
import { scheduleOf } from "../../../projects/schedule.ts";
import { declareSchedule } from "../../../schedules/schedule-state.ts";
import type { Sql } from "../sql.ts";
import { lockSchedules, readScheduleFacts, writeSchedule } from "./schedule-rows.ts";

/**
 * Ends the schedules that the project no longer declares. All rows are first locked in the order that workers use, to
 * avoid deadlocks.
 */
const END_UNDECLARED = `
  WITH locked AS MATERIALIZED (SELECT name FROM sagascope.schedule WHERE project = $1 ORDER BY name FOR UPDATE)
  UPDATE sagascope.schedule SET next_at = NULL
  WHERE project = $1 AND name = ANY (ARRAY(SELECT name FROM locked WHERE name <> ALL ($2::text[])))`;

/** Store a project's schedules, and end those that it no longer declares. */
export async function registerSchedules(
  sql: Sql,
  { name: project, schedules = [] }: Project,
): Promise<void> {
  const names = schedules.map(({ name }) => name);
  await sql.query("end undeclared schedules", END_UNDECLARED, [project, names]);
  if (names.length === 0) return;
  const stored = await lockSchedules(sql, project, names);
  const { nowMs } = await readScheduleFacts(sql, project);
  for (const schedule of schedules.map(scheduleOf)) {
    const before = stored.find((state) => state.schedule.name === schedule.name);
    const state = declareSchedule(before, schedule, nowMs);
    await writeSchedule(sql, project, { state, events: [] });
  }
}
