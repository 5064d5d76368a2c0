import type { Project } from "../../../projects/define-project.ts";
import { planDeclarations } from "../../../schedules/plan-runs.ts";
import type { Sql } from "../sql.ts";
import { lockSchedules, readScheduleFacts, writeSchedule } from "./schedule-rows.ts";

/** Store a project's schedules, and end those that it no longer declares. */
export async function registerSchedules(
  sql: Sql,
  { name: project, schedules = [] }: Project,
): Promise<void> {
  const stored = await lockSchedules(sql, project, "all");
  if (stored.length + schedules.length === 0) return;
  const { nowMs } = await readScheduleFacts(sql, project);
  for (const state of planDeclarations(stored, schedules, nowMs))
    await writeSchedule(sql, project, { state, events: [] });
}
