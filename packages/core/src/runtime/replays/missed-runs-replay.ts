import { missedTimetablesOf } from "../../dead-letters/missed-runs-letter.ts";
import type { ReplayDestination } from "../../operations/letters/replay-destination.ts";
import type { LetterRecord } from "../../ports/records.ts";
import type { ScheduleStore } from "../../ports/schedule-store.ts";
import type { Project } from "../../projects/define-project.ts";

/** A replay returns missed occurrences to their schedule, which starts them under its rules for overlap and pauses. */
export function findMissedRunsReplay(
  { schedules = [] }: Project,
  { catchUp }: Pick<ScheduleStore, "catchUp">,
  { subject: name, redactedEnvelope }: LetterRecord,
): ReplayDestination {
  if (!schedules.some((schedule) => schedule.name === name))
    return { kind: "none", why: `schedule '${name}' is no longer declared` };
  return {
    kind: "found",
    name: `schedule '${name}'`,
    detail: `schedule '${name}' starts the missed runs with their original times, oldest first; they wait while it is paused, or for an active run if it allows no overlap`,
    text: JSON.stringify(redactedEnvelope),
    deliver: () => catchUp(name, missedTimetablesOf(redactedEnvelope)),
  };
}
