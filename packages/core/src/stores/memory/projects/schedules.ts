import type { DueSchedules } from "../../../ports/schedule-store.ts";
import type { Project } from "../../../projects/define-project.ts";
import { scheduleOf } from "../../../projects/schedule.ts";
import { planDueRuns } from "../../../schedules/plan-runs.ts";
import { declareSchedule, type ScheduleState } from "../../../schedules/schedule-state.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { insertEvents } from "../outbox/publish-events.ts";
import { keyOf } from "../table.ts";

/** Store a project's schedules, and end those that it no longer declares. */
export function registerSchedules(
  db: MemoryDatabase,
  { name: project, schedules = [] }: Project,
): void {
  for (const state of statesOf(db, project)) {
    if (schedules.some(({ name }) => name === state.schedule.name)) continue;
    write(db, project, { ...state, nextAtMs: undefined });
  }
  for (const schedule of schedules.map(scheduleOf)) {
    const stored = db.schedules.get(keyOf(project, schedule.name));
    write(db, project, declareSchedule(stored, schedule, db.nowMs()));
  }
}

/** Start or skip the occurrences that are due. */
export function runDueSchedules(db: MemoryDatabase, project: string): DueSchedules {
  return db.transaction(() => {
    const nowMs = db.nowMs();
    const plans = statesOf(db, project)
      .filter(({ nextAtMs = Number.POSITIVE_INFINITY }) => nextAtMs <= nowMs)
      .map((state) => planDueRuns(state, { project, nowMs, isRunning: isRunning(db, state) }))
      .filter(({ runs }) => runs.length > 0);
    for (const { state, events } of plans) {
      write(db, project, state);
      insertEvents(db, events, "received");
    }
    return { plans, nextDueInMs: undefined };
  });
}

function statesOf(db: MemoryDatabase, project: string): readonly ScheduleState[] {
  return db.schedules.rows().filter((row) => row.project === project);
}

function write(db: MemoryDatabase, project: string, state: ScheduleState): void {
  db.schedules.put(keyOf(project, state.schedule.name), { ...state, project });
}

function isRunning(db: MemoryDatabase, { schedule, lastSubject = "" }: ScheduleState): boolean {
  if (!("machine" in schedule.target)) return false;
  const { machine } = schedule.target;
  return (
    db.instances.get(keyOf(machine, lastSubject))?.status === "active" ||
    db.deliveries.rows().some(({ sink, subject }) => sink === machine && subject === lastSubject)
  );
}
