import { formatDuration } from "@/lib/format-duration.ts";
import type { Pipes } from "./pipes.ts";

/** A recurring schedule with its runs. */
export type Schedule = Pipes["schedules"][number];

/**
 * A run that is overdue by this much is shown as late. Workers poll about once per second, so shorter delays are
 * normal.
 */
const LATE_MS = 10_000;

const SKIP_REASONS = {
  missed: "missed",
  overlap: "the previous run was active",
  paused: "paused",
} as const;

/** Formats as `2027-01-01 03:00:00`. */
export function formatScheduleLocalTime(isoTime: string): string {
  return isoTime.slice(0, 19).replace("T", " ");
}

export function describeScheduleTarget({ target }: Pick<Schedule, "target">): string {
  return "machine" in target ? `starts ${target.machine}` : `publishes ${target.type}`;
}

/** Describes which occurrences were skipped, and why. */
export function describeSkippedRuns(
  run: Extract<Schedule["runs"][number], { kind: "skipped" }>,
): string {
  const until = run.until === run.scheduledFor ? "" : ` to ${formatScheduleLocalTime(run.until)}`;
  return `${formatScheduleLocalTime(run.scheduledFor)}${until} skipped: ${SKIP_REASONS[run.reason]}`;
}

/** When the next run is, or why it has not started. */
export function nextRunOf({ isPaused, nextAt, nextLocal, now, overlap, runs }: Schedule): {
  readonly text: string;
  readonly detail: string;
  readonly isWarning: boolean;
} {
  if (isPaused) return { text: "Paused", detail: "occurrences are skipped", isWarning: true };
  const text = formatScheduleLocalTime(nextLocal);
  const lateMs = now.getTime() - nextAt.getTime();
  if (lateMs < LATE_MS) {
    const detail = lateMs < 0 ? `in ${formatDuration(-lateMs)}` : "due";
    return { text, detail, isWarning: false };
  }
  const isBehindRun =
    overlap === "wait" && runs.some(({ phase }) => phase === "running" || phase === "compensating");
  const awaited = isBehindRun ? "the previous run" : "a worker";
  return { text, detail: `${formatDuration(lateMs)} late: waits for ${awaited}`, isWarning: true };
}
