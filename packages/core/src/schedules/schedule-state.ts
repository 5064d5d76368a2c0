import { localTime } from "../kernel/local-time.ts";
import {
  cronOf,
  type Schedule,
  type ScheduleDefinition,
  scheduleOf,
} from "../projects/schedule.ts";

const RUNS_KEPT = 20;
const OCCURRENCES_SHOWN = 3;

export const SKIP_REASONS = ["missed", "overlap", "paused"] as const;
export type SkipReason = (typeof SKIP_REASONS)[number];

/** A run that was started, or consecutive occurrences that were skipped. Times are ISO 8601 in the schedule's time zone. */
export type ScheduleRun =
  | {
      readonly kind: "scheduled" | "manual";
      readonly scheduledFor: string;
      readonly subject: string;
      /** The machine that was started; absent if the schedule published an event. */
      readonly machine?: string;
    }
  | {
      readonly kind: "skipped";
      readonly reason: SkipReason;
      readonly scheduledFor: string;
      /** The last of the skipped occurrences. */
      readonly until: string;
    };

/** A cron expression that applies after `floorMs`, up to and including `untilMs`. */
export interface Timetable extends Pick<Schedule, "cron" | "timeZone"> {
  readonly floorMs: number;
  readonly untilMs: number;
}

/** A schedule's stored state. */
export interface ScheduleState {
  readonly schedule: Schedule;
  /** The first occurrence that was neither started nor skipped; absent while the project does not declare the schedule. */
  readonly nextAtMs: number | undefined;
  /**
   * The current expression applies only after this time, so that no occurrence repeats when the expression changes or
   * the clock is set back.
   */
  readonly floorMs: number;
  /** The expressions that deploys replaced while occurrences were due, oldest first. */
  readonly replaced?: readonly Timetable[] | undefined;
  /** The missed occurrences that a replay has released and that have not started, oldest first. */
  readonly catchUp?: readonly Timetable[] | undefined;
  readonly isPaused: boolean;
  /** The subject of the last run. */
  readonly lastSubject: string | undefined;
  /** The most recent runs, newest first. */
  readonly runs: readonly ScheduleRun[];
  /** How many occurrences were skipped in all. */
  readonly skipped?: Readonly<Partial<Record<SkipReason, number>>>;
}

/** The expressions that still have occurrences, oldest first. */
export function timetablesOf({
  schedule,
  floorMs,
  replaced = [],
}: ScheduleState): readonly Timetable[] {
  const { cron, timeZone } = schedule;
  return [...replaced, { cron, timeZone, floorMs, untilMs: Number.POSITIVE_INFINITY }];
}

/** The state once every occurrence up to `handledMs` was started or skipped. */
export function advanceSchedule(state: ScheduleState, handledMs: number): ScheduleState {
  const floorMs = Math.max(state.floorMs, handledMs);
  const timetables = timetablesOf(state);
  for (const [at, timetable] of timetables.entries()) {
    const after = new Date(Math.max(timetable.floorMs, handledMs));
    const nextAtMs = cronOf(timetable).nextRun(after)?.getTime();
    if (nextAtMs !== undefined && nextAtMs <= timetable.untilMs)
      return { ...state, floorMs, nextAtMs, replaced: timetables.slice(at, -1) };
  }
  return { ...state, floorMs, nextAtMs: undefined, replaced: [] };
}

/** The state with missed occurrences to start. Those that are already pending are not added again. */
export function withCatchUp(state: ScheduleState, missed: readonly Timetable[]): ScheduleState {
  const { catchUp = [] } = state;
  const added = missed.filter((one) => !catchUp.some(({ untilMs }) => untilMs === one.untilMs));
  return { ...state, catchUp: [...catchUp, ...added].sort((a, b) => a.untilMs - b.untilMs) };
}

/** The next few occurrences in the schedule's time zone, which show its author how the expression was read. */
export function nextOccurrences(definition: ScheduleDefinition, now: Date): readonly string[] {
  const schedule = scheduleOf(definition);
  return cronOf(schedule)
    .nextRuns(OCCURRENCES_SHOWN, now)
    .map((at) => localTime(at.getTime(), schedule.timeZone));
}

/**
 * The stored state after a project declares a schedule. A new or changed cron expression applies from now on; the
 * occurrences that are already due stay due.
 */
export function declareSchedule(
  stored: ScheduleState | undefined,
  schedule: Schedule,
  nowMs: number,
): ScheduleState {
  const hasSameTimes =
    stored?.schedule.cron === schedule.cron && stored.schedule.timeZone === schedule.timeZone;
  if (stored?.nextAtMs !== undefined && hasSameTimes) return { ...stored, schedule };
  const floorMs = Math.max(stored?.floorMs ?? nowMs, nowMs);
  if (stored?.nextAtMs !== undefined && stored.nextAtMs <= floorMs) {
    const replaced = timetablesOf(stored).map((one) => ({
      ...one,
      untilMs: Math.min(one.untilMs, floorMs),
    }));
    return { ...stored, schedule, floorMs, replaced };
  }
  const before = stored ?? {
    nextAtMs: undefined,
    isPaused: false,
    lastSubject: undefined,
    runs: [],
  };
  return advanceSchedule({ ...before, schedule, floorMs, replaced: [] }, floorMs);
}

/**
 * Add a run to the state's history. Consecutive skips with the same reason share an entry, so that they do not push the
 * started runs out of the history.
 */
export function withRun(state: ScheduleState, run: ScheduleRun): ScheduleState {
  const [last, ...older] = state.runs;
  if (run.kind === "skipped" && last?.kind === "skipped" && last.reason === run.reason)
    return { ...state, runs: [{ ...last, until: run.until }, ...older] };
  const lastSubject = run.kind === "skipped" ? state.lastSubject : run.subject;
  return { ...state, lastSubject, runs: [run, ...state.runs].slice(0, RUNS_KEPT) };
}
