import { createEnvelope } from "../envelope/create-envelope.ts";
import { keepingNumbers } from "../envelope/data-text.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { START_EVENT } from "../envelope/event-names.ts";
import { localTime } from "../kernel/local-time.ts";
import { PRIORITY_EXTENSION } from "../kernel/priority.ts";
import { ownSubject, type Share } from "../kernel/share.ts";
import { directTopicOf } from "../projects/names.ts";
import { cronOf, type ScheduleDefinition, scheduleOf } from "../projects/schedule.ts";
import {
  advanceSchedule,
  declareSchedule,
  type ScheduleRun,
  type ScheduleState,
  type SkipReason,
  type Timetable,
  timetablesOf,
  withRun,
} from "./schedule-state.ts";

/** Maximum runs started or skipped per transaction. The rest of a backlog is processed immediately afterwards. */
const OCCURRENCES_MAX = 100;

/** Maximum occurrences counted per skip. Counting enumerates them while the schedule is locked. */
const COUNTED_MAX = 1_000;

/** What follows a schedule's name in the subject of each of its runs. PostgreSQL reads this pattern too. */
export const RUN_SUFFIX = /^-(manual-)?\d{4}-\d\d-\d\dT/;

/** The new state and its events, which must be stored together. */
export interface SchedulePlan {
  readonly state: ScheduleState;
  readonly events: readonly { readonly topic: string; readonly envelope: Envelope }[];
  /** The runs that were started or skipped, oldest first. */
  readonly runs: readonly ScheduleRun[];
  readonly missed?: readonly MissedRuns[];
}

/** Consecutive occurrences that were skipped as missed. */
export interface MissedRuns {
  readonly schedule: string;
  /** Each has at least one of the occurrences, and no other. */
  readonly timetables: readonly Timetable[];
  /** Undefined if there are too many to count. */
  readonly count: number | undefined;
  /** The first and the last occurrence, in the schedule's time zone. */
  readonly first: string;
  readonly last: string;
  /** How late the first one was. */
  readonly gapMs: number;
}

/** The inputs that a store reads along with the state, while it holds the schedule's lock. */
export interface ScheduleFacts {
  readonly project: string;
  readonly nowMs: number;
  /**
   * The subject of a run whose instance is active, or whose start is pending. It need not be the last run: an operator
   * can restart an earlier one, and a deploy can forbid an overlap that has begun. Not read if overlap is allowed.
   */
  readonly activeRun: string | undefined;
  readonly share?: Share | undefined;
}

/**
 * Start or skip the occurrences that are due. With `overlap: "wait"`, an occurrence stays due while another run is
 * active. Replayed occurrences follow.
 */
export function planDueRuns(state: ScheduleState, facts: ScheduleFacts): SchedulePlan {
  const { schedule, isPaused } = state;
  const { nowMs } = facts;
  let plan: SchedulePlan = { state, events: [], runs: [] };
  while (plan.runs.length < OCCURRENCES_MAX) {
    const { nextAtMs } = plan.state;
    if (nextAtMs === undefined || nextAtMs > nowMs) break;
    const missedUntilMs = isPaused ? undefined : lastToSkipAsMissed(plan.state, nextAtMs, nowMs);
    if (isPaused) plan = skip(plan, "paused", nextAtMs, lastUpTo(plan.state, nextAtMs, nowMs));
    else if (missedUntilMs !== undefined) plan = miss(plan, nextAtMs, missedUntilMs, nowMs);
    else if (!overlaps(plan, facts))
      plan = advance(
        start(plan, facts, "scheduled", localOccurrence(plan.state, nextAtMs)),
        nextAtMs,
      );
    else if (schedule.overlap === "wait") break;
    else plan = skip(plan, "overlap", nextAtMs, lastUpTo(plan.state, nextAtMs, nowMs));
  }
  return isPaused ? plan : startReplayed(plan, facts);
}

function overlaps({ state, events }: SchedulePlan, { activeRun }: ScheduleFacts): boolean {
  return state.schedule.overlap !== "allow" && (activeRun !== undefined || events.length > 0);
}

/** A replayed occurrence is never skipped: it waits for an active run, also with `overlap: "skip"`. */
function startReplayed(before: SchedulePlan, facts: ScheduleFacts): SchedulePlan {
  let plan = before;
  while (plan.runs.length < OCCURRENCES_MAX && !overlaps(plan, facts)) {
    const [oldest, ...others] = plan.state.catchUp ?? [];
    const atMs = oldest && findFirst(oldest);
    if (oldest === undefined || atMs === undefined) break;
    const catchUp = [{ ...oldest, floorMs: atMs }, ...others].filter(hasOccurrence);
    const scheduledFor = localTime(atMs, oldest.timeZone);
    plan = start({ ...plan, state: { ...plan.state, catchUp } }, facts, "scheduled", scheduledFor);
  }
  return plan;
}

function findFirst(timetable: Timetable): number | undefined {
  const atMs = cronOf(timetable).nextRun(new Date(timetable.floorMs))?.getTime();
  return atMs !== undefined && atMs <= timetable.untilMs ? atMs : undefined;
}

function hasOccurrence(timetable: Timetable): boolean {
  return findFirst(timetable) !== undefined;
}

/** Plan an extra run, which does not affect the scheduled occurrences. */
export function planManualRun(state: ScheduleState, facts: ScheduleFacts): SchedulePlan {
  const scheduledFor = localOccurrence(state, facts.nowMs);
  return start({ state, events: [], runs: [] }, facts, "manual", scheduledFor);
}

/** The states to store when a project declares `definitions`. The schedules that it no longer declares end. */
export function planDeclarations(
  stored: readonly ScheduleState[],
  definitions: readonly ScheduleDefinition[],
  nowMs: number,
): readonly ScheduleState[] {
  const ended = stored
    .filter(({ nextAtMs }) => nextAtMs !== undefined)
    .filter(({ schedule }) => !definitions.some(({ name }) => name === schedule.name))
    .map((state) => ({ ...skipAllDue(state, nowMs), nextAtMs: undefined, catchUp: [] }));
  const declared = definitions.map(scheduleOf).map((schedule) => {
    const before = stored.find((state) => state.schedule.name === schedule.name);
    return declareSchedule(before, schedule, nowMs);
  });
  return [...ended, ...declared];
}

export function skipAllDue(state: ScheduleState, nowMs: number): ScheduleState {
  const { nextAtMs, isPaused } = state;
  if (nextAtMs === undefined || nextAtMs > nowMs) return state;
  const plan = { state, events: [], runs: [] };
  return skip(plan, isPaused ? "paused" : "missed", nextAtMs, lastUpTo(state, nextAtMs, nowMs))
    .state;
}

/** The last occurrence to skip as missed; undefined if the one at `firstMs` should run. */
function lastToSkipAsMissed(
  state: ScheduleState,
  firstMs: number,
  nowMs: number,
): number | undefined {
  const { missed, missedAfterMs } = state.schedule;
  const lastMissedMs = nowMs - missedAfterMs - 1;
  if (missed === "all" || firstMs > lastMissedMs) return undefined;
  const latestMs = missed === "latest" ? lastUpTo(state, firstMs, nowMs) : Number.POSITIVE_INFINITY;
  if (latestMs === firstMs) return undefined;
  return lastUpTo(state, firstMs, Math.min(lastMissedMs, latestMs - 1));
}

/**
 * The last occurrence between `firstMs` and `untilMs`. It is found without enumerating the occurrences, because a long
 * outage may span millions.
 */
function lastUpTo(state: ScheduleState, firstMs: number, untilMs: number): number {
  const lastOfEach = timetablesOf(state).map((timetable) => {
    const endMs = Math.min(untilMs, timetable.untilMs);
    const nextSecond = new Date((Math.floor(endMs / 1_000) + 1) * 1_000);
    const lastMs = cronOf(timetable).previousRuns(1, nextSecond)[0]?.getTime() ?? firstMs;
    return lastMs > timetable.floorMs ? lastMs : firstMs;
  });
  return Math.max(firstMs, ...lastOfEach);
}

/** An occurrence in the time zone that it was scheduled in, because another zone can put it into another day or month. */
function localOccurrence(state: ScheduleState, atMs: number): string {
  const { timeZone } = state.replaced?.find(({ untilMs }) => atMs <= untilMs) ?? state.schedule;
  return localTime(atMs, timeZone);
}

function miss(plan: SchedulePlan, firstMs: number, lastMs: number, nowMs: number): SchedulePlan {
  const { state } = plan;
  const count = countOccurrences(state, firstMs, lastMs);
  const missed: MissedRuns = {
    schedule: state.schedule.name,
    timetables: timetablesOf(state)
      .map((one) => ({
        ...one,
        floorMs: Math.max(one.floorMs, firstMs - 1),
        untilMs: Math.min(one.untilMs, lastMs),
      }))
      .filter(hasOccurrence),
    count: count < COUNTED_MAX ? count : undefined,
    first: localOccurrence(state, firstMs),
    last: localOccurrence(state, lastMs),
    gapMs: nowMs - firstMs,
  };
  return { ...skip(plan, "missed", firstMs, lastMs), missed: [...(plan.missed ?? []), missed] };
}

function skip(
  plan: SchedulePlan,
  reason: SkipReason,
  firstMs: number,
  lastMs: number,
): SchedulePlan {
  const times = {
    scheduledFor: localOccurrence(plan.state, firstMs),
    until: localOccurrence(plan.state, lastMs),
  };
  const total = (plan.state.skipped?.[reason] ?? 0) + countOccurrences(plan.state, firstMs, lastMs);
  const state = { ...plan.state, skipped: { ...plan.state.skipped, [reason]: total } };
  return advance(record({ ...plan, state }, { kind: "skipped", reason, ...times }), lastMs);
}

function countOccurrences(state: ScheduleState, firstMs: number, lastMs: number): number {
  let count = 1;
  for (const timetable of timetablesOf(state)) {
    const cron = cronOf(timetable);
    const endMs = Math.min(lastMs, timetable.untilMs);
    let at = cron.nextRun(new Date(Math.max(firstMs, timetable.floorMs)));
    for (; at !== null && at.getTime() <= endMs && count < COUNTED_MAX; at = cron.nextRun(at))
      count++;
  }
  return count;
}

function start(
  plan: SchedulePlan,
  { project, nowMs, share }: ScheduleFacts,
  kind: "scheduled" | "manual",
  scheduledFor: string,
): SchedulePlan {
  const { name, target, input, priority } = plan.state.schedule;
  const subject = ownSubject(share, `${name}${kind === "manual" ? "-manual" : ""}-${scheduledFor}`);
  const { topic, type } =
    "machine" in target ? { topic: directTopicOf(target.machine), type: START_EVENT } : target;
  // The id is the same wherever the occurrence is published, so that consumers can deduplicate it.
  const envelope = createEnvelope({
    id: `${project}/${subject}`,
    source: `sagascope/schedule/${name}`,
    time: new Date(nowMs).toISOString(),
    data: { ...input, scheduledFor },
    type,
    subject,
    extensions: { [PRIORITY_EXTENSION]: priority },
  });
  const run = { kind, scheduledFor, subject, ...("machine" in target ? target : {}) };
  return {
    ...record(plan, run),
    events: [...plan.events, { topic, envelope: keepingNumbers(envelope) }],
  };
}

function record(plan: SchedulePlan, run: ScheduleRun): SchedulePlan {
  return { ...plan, state: withRun(plan.state, run), runs: [...plan.runs, run] };
}

function advance(plan: SchedulePlan, handledMs: number): SchedulePlan {
  return { ...plan, state: advanceSchedule(plan.state, handledMs) };
}
