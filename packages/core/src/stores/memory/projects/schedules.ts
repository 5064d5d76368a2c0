import type { DueSchedules, PlanLetters } from "../../../ports/schedule-store.ts";
import type { Project } from "../../../projects/define-project.ts";
import {
  planDeclarations,
  planDueRuns,
  RUN_SUFFIX,
  type ScheduleFacts,
} from "../../../schedules/plan-runs.ts";
import {
  type ScheduleState,
  type Timetable,
  withCatchUp,
} from "../../../schedules/schedule-state.ts";
import { writeLetter } from "../commit/write-letters.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { insertEvents } from "../outbox/publish-events.ts";
import { keyOf } from "../table.ts";

/** Store a project's schedules, and end those that it no longer declares. */
export function registerSchedules(
  db: MemoryDatabase,
  { name: project, schedules = [] }: Project,
): void {
  for (const state of planDeclarations(statesOf(db, project), schedules, db.nowMs()))
    write(db, project, state);
}

/** Start or skip the occurrences that are due. */
export function runDueSchedules(
  db: MemoryDatabase,
  project: string,
  lettersOf?: PlanLetters,
): DueSchedules {
  return db.transaction(() => {
    const nowMs = db.nowMs();
    const plans = statesOf(db, project)
      .filter(
        ({ nextAtMs = Number.POSITIVE_INFINITY, catchUp }) => nextAtMs <= nowMs || catchUp?.length,
      )
      .map((state) => planDueRuns(state, readScheduleFacts(db, project, state)))
      .filter(({ runs }) => runs.length > 0);
    for (const plan of plans) {
      write(db, project, plan.state);
      insertEvents(db, plan.events, "received");
      for (const letter of lettersOf?.(plan) ?? []) writeLetter(db, letter);
    }
    return { plans, nextDueInMs: undefined };
  });
}

export function catchUp(
  db: MemoryDatabase,
  project: string,
  name: string,
  missed: readonly Timetable[],
): void {
  db.transaction(() => {
    const state = db.schedules.get(keyOf(project, name));
    if (state?.nextAtMs === undefined) throw new Error(`schedule '${name}' is no longer declared`);
    write(db, project, withCatchUp(state, missed));
  });
}

export function readScheduleFacts(
  db: MemoryDatabase,
  project: string,
  state: ScheduleState,
): ScheduleFacts {
  return { project, nowMs: db.nowMs(), activeRun: findActiveRun(db, state) };
}

function statesOf(db: MemoryDatabase, project: string): readonly ScheduleState[] {
  return db.schedules.rows().filter((row) => row.project === project);
}

function write(db: MemoryDatabase, project: string, state: ScheduleState): void {
  db.schedules.put(keyOf(project, state.schedule.name), { ...state, project });
}

/** Follows `ACTIVE_RUN_SQL`. */
function findActiveRun(
  db: MemoryDatabase,
  { schedule, runs, lastSubject }: ScheduleState,
): string | undefined {
  const { name, target, overlap } = schedule;
  if (overlap === "allow" || !("machine" in target)) return undefined;
  const recent = [
    ...runs.filter((run) => run.kind !== "skipped"),
    { ...target, subject: lastSubject },
  ];
  const isRun = (machineId: string, subject: string): boolean =>
    recent.some(({ machine }) => machine === machineId) &&
    subject.startsWith(name) &&
    RUN_SUFFIX.test(subject.slice(name.length));
  const active =
    db.instances
      .rows()
      .find(({ machineId, subject, status }) => status === "active" && isRun(machineId, subject)) ??
    db.deliveries
      .rows()
      .find(({ sink, subject }) =>
        recent.some((run) => run.machine === sink && run.subject === subject),
      );
  return active?.subject;
}
