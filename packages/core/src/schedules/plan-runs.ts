import { createEnvelope } from "../envelope/create-envelope.ts";
import { keepingNumbers } from "../envelope/data-text.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { START_EVENT } from "../envelope/event-names.ts";
import { localTime } from "../kernel/local-time.ts";
import { ownSubject, type Share } from "../kernel/share.ts";
import { directTopicOf } from "../projects/names.ts";
import { cronOf } from "../projects/schedule.ts";
import {
  occurrenceAfter,
  type ScheduleRun,
  type ScheduleState,
  type SkipReason,
  withRun,
} from "./schedule-state.ts";

/** Maximum runs started or skipped per transaction. The rest of a backlog is processed immediately afterwards. */
const OCCURRENCES_MAX = 100;

/** Maximum occurrences counted per skip. Counting enumerates them while the schedule is locked. */
const COUNTED_MAX = 1_000;

/** The new state and its events, which must be stored together. */
export interface SchedulePlan {
  readonly state: ScheduleState;
  readonly events: readonly { readonly topic: string; readonly envelope: Envelope }[];
  /** The runs that were started or skipped, oldest first. */
  readonly runs: readonly ScheduleRun[];
}

/** The inputs that a store reads along with the state, while it holds the schedule's lock. */
export interface ScheduleFacts {
  readonly project: string;
  readonly nowMs: number;
  /** Whether the last run's instance is still active, or its start is still pending. */
  readonly isRunning: boolean;
  readonly share?: Share | undefined;
}

/**
 * Start or skip the occurrences that are due. With `overlap: "wait"`, an occurrence stays due while the previous run is
 * active.
 */
export function planDueRuns(state: ScheduleState, facts: ScheduleFacts): SchedulePlan {
  const { schedule, isPaused } = state;
  const { nowMs } = facts;
  let plan: SchedulePlan = { state, events: [], runs: [] };
  while (plan.runs.length < OCCURRENCES_MAX) {
    const { nextAtMs } = plan.state;
    if (nextAtMs === undefined || nextAtMs > nowMs) break;
    const missedUntilMs = isPaused ? undefined : lastToSkipAsMissed(plan.state, nextAtMs, nowMs);
    const overlaps = schedule.overlap !== "allow" && (facts.isRunning || plan.events.length > 0);
    if (isPaused) plan = skip(plan, "paused", nextAtMs, lastUpTo(plan.state, nextAtMs, nowMs));
    else if (missedUntilMs !== undefined) plan = skip(plan, "missed", nextAtMs, missedUntilMs);
    else if (!overlaps) plan = advance(start(plan, facts, "scheduled", nextAtMs), nextAtMs);
    else if (schedule.overlap === "wait") break;
    else plan = skip(plan, "overlap", nextAtMs, lastUpTo(plan.state, nextAtMs, nowMs));
  }
  return plan;
}

/** Plan an extra run, which does not affect the scheduled occurrences. */
export function planManualRun(state: ScheduleState, facts: ScheduleFacts): SchedulePlan {
  return start({ state, events: [], runs: [] }, facts, "manual", facts.nowMs);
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
function lastUpTo({ schedule, floorMs }: ScheduleState, firstMs: number, untilMs: number): number {
  const nextSecond = new Date((Math.floor(untilMs / 1_000) + 1) * 1_000);
  const lastMs = cronOf(schedule).previousRuns(1, nextSecond)[0]?.getTime() ?? firstMs;
  return lastMs > Math.max(firstMs, floorMs) ? lastMs : firstMs;
}

function skip(
  plan: SchedulePlan,
  reason: SkipReason,
  firstMs: number,
  lastMs: number,
): SchedulePlan {
  const { timeZone } = plan.state.schedule;
  const times = { scheduledFor: localTime(firstMs, timeZone), until: localTime(lastMs, timeZone) };
  const total = (plan.state.skipped?.[reason] ?? 0) + countOccurrences(plan.state, firstMs, lastMs);
  const state = { ...plan.state, skipped: { ...plan.state.skipped, [reason]: total } };
  return advance(record({ ...plan, state }, { kind: "skipped", reason, ...times }), lastMs);
}

function countOccurrences(
  { schedule, floorMs }: ScheduleState,
  firstMs: number,
  lastMs: number,
): number {
  const cron = cronOf(schedule);
  let count = 1;
  for (let atMs = Math.max(firstMs, floorMs); atMs < lastMs && count < COUNTED_MAX; count++)
    atMs = cron.nextRun(new Date(atMs))?.getTime() ?? lastMs;
  return count;
}

function start(
  plan: SchedulePlan,
  { project, nowMs, share }: ScheduleFacts,
  kind: "scheduled" | "manual",
  atMs: number,
): SchedulePlan {
  const { name, timeZone, target, input } = plan.state.schedule;
  const scheduledFor = localTime(atMs, timeZone);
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
  const floorMs = Math.max(plan.state.floorMs, handledMs);
  const nextAtMs = occurrenceAfter(plan.state.schedule, floorMs);
  return { ...plan, state: { ...plan.state, floorMs, nextAtMs } };
}
