import type { NewDeadLetter } from "../dead-letters/letter.ts";
import type { Envelope } from "../envelope/envelope.ts";
import { InvalidConfigError } from "../kernel/errors.ts";
import { newId } from "../kernel/ids.ts";
import { isDate } from "../kernel/realm.ts";
import type { SchedulePlan } from "../schedules/plan-runs.ts";
import type { Timetable } from "../schedules/schedule-state.ts";

/** When a scheduled event is published: after a delay or at a time. Both are measured by the store's clock. */
export type ScheduleTime =
  | { readonly delayMs: number; readonly deliverAt?: undefined }
  | { readonly deliverAt: Date; readonly delayMs?: undefined };

/** An envelope to publish on a topic later. */
export type ScheduledEvent = ScheduleTime & {
  readonly topic: string;
  readonly envelope: Envelope;
  /**
   * Identifies the scheduled event within its topic: scheduling the same key again replaces the pending event. Defaults
   * to a unique key.
   */
  readonly key?: string;
};

/** The result of one `promoteDue` call. */
export interface Promotion {
  /** The number of events published. */
  readonly promoted: number;
  /**
   * The number of due events that were skipped because another transaction is replacing or cancelling either them or an
   * earlier event of the same subject.
   */
  readonly held: number;
  /**
   * Time until the next event that is not held becomes due: 0 if more are due already, undefined if none is pending.
   */
  readonly nextDueInMs: number | undefined;
}

/** Stores scheduled events until they are due. Every implementation passes `scheduleStoreContract`. */
export interface ScheduleStore {
  /**
   * Publish due events exactly once and in order per subject: by due time, then in scheduling order. Safe to call
   * concurrently: all callers but one find nothing to do.
   *
   * @param limit - the maximum number of due events to examine
   */
  promoteDue(limit: number): Promise<Promotion>;
  /**
   * Start or skip due occurrences of the project's recurring schedules, each exactly once among any number of callers.
   *
   * @param lettersOf - the dead letters to store together with a plan
   */
  runDueSchedules(lettersOf?: PlanLetters): Promise<DueSchedules>;
  /** Have `runDueSchedules` start occurrences that the schedule has missed. */
  catchUp(schedule: string, missed: readonly Timetable[]): Promise<void>;
}

export type PlanLetters = (plan: SchedulePlan) => readonly NewDeadLetter[];

/** What one call of `runDueSchedules` stored. More may be due unless `plans` is empty. */
export interface DueSchedules {
  readonly plans: readonly SchedulePlan[];
  /** How long until the next occurrence, if that is known. */
  readonly nextDueInMs: number | undefined;
}

/** A validated scheduled event with its key assigned. */
export type PlannedSchedule = ScheduledEvent & { readonly key: string };

const KEY_CHARACTERS_MAX = 255;
/** The longest allowed delay: ten years. A longer delay is almost certainly a mistake. */
const DELAY_MAX_MS = 10 * 366 * 86_400_000;

/**
 * Validate events to schedule and generate missing keys. If several events share a topic and key, only the last is
 * kept.
 *
 * @throws {InvalidConfigError} naming the first invalid setting
 */
export function planSchedule(events: readonly ScheduledEvent[]): readonly PlannedSchedule[] {
  const byKey = new Map<string, PlannedSchedule>();
  for (const event of events) {
    checkScheduleTime(event);
    const planned = { ...event, key: event.key ?? newId() };
    checkScheduleKey("key", planned.key);
    const name = `${event.topic}\0${planned.key}`;
    byKey.delete(name); // delete first, so that the event takes the position of its last occurrence
    byKey.set(name, planned);
  }
  return [...byKey.values()];
}

/** @throws {InvalidConfigError} unless exactly one of `delayMs` and `deliverAt` is set, and is valid */
export function checkScheduleTime({
  delayMs,
  deliverAt,
}: {
  readonly delayMs?: number | undefined;
  readonly deliverAt?: Date | undefined;
}): void {
  if ((delayMs === undefined) === (deliverAt === undefined)) {
    const found = delayMs === undefined ? "neither" : "both";
    throw new InvalidConfigError("delayMs", `or deliverAt is required, but not both; got ${found}`);
  }
  if (deliverAt !== undefined && !(isDate(deliverAt) && !Number.isNaN(+deliverAt))) {
    throw new InvalidConfigError("deliverAt", "must be a valid Date");
  }
  if (delayMs === undefined || (delayMs >= 0 && delayMs <= DELAY_MAX_MS)) return;
  throw new InvalidConfigError("delayMs", `must be 0 to ${DELAY_MAX_MS}, got ${delayMs}`);
}

/** @throws {InvalidConfigError} if the key is empty, too long or contains control characters */
export function checkScheduleKey(setting: string, key: string): void {
  if (key.length > 0 && key.length <= KEY_CHARACTERS_MAX && !/\p{Cc}/u.test(key)) return;
  throw new InvalidConfigError(
    setting,
    `must be 1 to ${KEY_CHARACTERS_MAX} characters without control characters`,
  );
}
