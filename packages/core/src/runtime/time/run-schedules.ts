import type { Logger } from "../../kernel/logger.ts";
import type { ScheduleStore } from "../../ports/schedule-store.ts";
import type { Project } from "../../projects/define-project.ts";
import { nextOccurrences } from "../../schedules/schedule-state.ts";

export function logSchedules({ schedules = [] }: Project, now: Date, logger: Logger): void {
  for (const definition of schedules) {
    const { name: schedule, cron } = definition;
    logger.info("schedule registered", { schedule, cron, next: nextOccurrences(definition, now) });
  }
}

/**
 * Start or skip all occurrences of the project's schedules that are due.
 *
 * @returns how long until the next one, if that is known
 */
export async function runSchedules(
  store: ScheduleStore,
  { schedules = [] }: Project,
  logger: Logger,
): Promise<number | undefined> {
  if (schedules.length === 0) return undefined;
  if (store.runDueSchedules === undefined)
    throw new Error("the project has schedules, but its store has no runDueSchedules method");
  for (;;) {
    const { plans, nextDueInMs } = await store.runDueSchedules();
    if (plans.length === 0) return nextDueInMs;
    for (const { state, runs } of plans) {
      for (const run of runs) {
        if (run.kind !== "skipped" || run.reason === "paused") continue;
        const { reason, scheduledFor: from, until } = run;
        const schedule = state.schedule.name;
        logger.warn("occurrences of a schedule were skipped", { schedule, reason, from, until });
      }
    }
  }
}
