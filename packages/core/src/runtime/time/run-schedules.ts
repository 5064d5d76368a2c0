import { missedRunsLetter } from "../../dead-letters/missed-runs-letter.ts";
import type { Logger } from "../../kernel/logger.ts";
import type { PlanEnvironment } from "../../planner/plan-environment.ts";
import type { PlanLetters, ScheduleStore } from "../../ports/schedule-store.ts";
import type { Project } from "../../projects/define-project.ts";
import { nextOccurrences } from "../../schedules/schedule-state.ts";

/** Runs missed in a shorter gap, such as a deploy, are not dead-lettered, because the run that replaces them is only minutes late. */
const REPORTED_GAP_MS = 15 * 60_000;

export function logSchedules({ schedules = [] }: Project, now: Date, logger: Logger): void {
  for (const definition of schedules) {
    const { name: schedule, cron } = definition;
    logger.info("schedule registered", { schedule, cron, next: nextOccurrences(definition, now) });
  }
}

/**
 * Start or skip all occurrences of the project's schedules that are due. Those missed in a long gap become a dead letter,
 * unless their schedule sets `missed`.
 *
 * @returns how long until the next one, if that is known
 */
export async function runSchedules(
  store: ScheduleStore,
  { schedules = [] }: Project,
  { project, clock, capture }: Pick<PlanEnvironment, "project" | "clock" | "capture">,
  logger: Logger,
): Promise<number | undefined> {
  if (schedules.length === 0) return undefined;
  // Missed runs are dead-lettered only if `missed` was left unset. Check the project's declaration for that, because the
  // stored definition holds the default `latest` either way.
  const lettersOf: PlanLetters = ({ state: { schedule }, missed = [] }) =>
    schedule.missed === "latest" &&
    schedules.find(({ name }) => name === schedule.name)?.missed === undefined
      ? missed
          .filter(({ gapMs }) => gapMs >= REPORTED_GAP_MS)
          .map((runs) => missedRunsLetter(project, runs, clock.now(), capture))
      : [];
  for (;;) {
    const { plans, nextDueInMs } = await store.runDueSchedules(lettersOf);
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
