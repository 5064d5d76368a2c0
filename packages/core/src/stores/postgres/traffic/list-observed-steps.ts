import type { StepSummary } from "../../../operations/diagnosis/step-summary.ts";
import {
  dueRangesOf,
  HISTORY_MS,
  hasOpeningHours,
  isExpectedToGoOn,
  type TimeRange,
  usualWaitOf,
  WAIT_MIN_MS,
  WEEK_MS,
} from "../../../operations/diagnosis/usual-step.ts";
import type {
  NextEvent,
  PausedComparison,
  TiedEvent,
  TopicEvent,
} from "../../../operations/diagnosis/usually.ts";
import type { Sql } from "../sql.ts";
import { observedTopicsOf, readKnownServices } from "./read-orders.ts";
import { findPause, readNow } from "./read-usually.ts";
import { HAS_OPEN_ORDER } from "./summarize-steps.ts";

/** How many of a step's newest due orders show whether it has stalled. */
const DUE_WINDOW = 40;
/** Event types that contain an id would give each order steps of its own. */
const STEPS_MAX = 500;

/** In its first week, what looks like an end may be a service that has never run. */
const STEPS = `
  SELECT id::text, types, summary, (
    SELECT count(*)::int FROM sagascope.observed_order WHERE step_id = s.id AND is_open AND arrived_at > to_timestamp($2::float8 / 1000)) AS open
  FROM sagascope.observed_step s
  WHERE (NOT (summary ->> 'isEnd')::boolean OR (summary ->> 'firstMs')::float8 > $1) AND ${HAS_OPEN_ORDER}
  ORDER BY sampled DESC, id LIMIT (SELECT ${STEPS_MAX})`;

const IS_OPEN = "o.step_id = $1 AND o.is_open";
const RANGES = `(SELECT to_timestamp((r ->> 0)::float8 / 1000) AS low, to_timestamp((r ->> 1)::float8 / 1000) AS high
                 FROM json_array_elements($2::json) r LIMIT (SELECT NULL::int)) r`;
const IS_IN_RANGE = "arrived_at > r.low AND arrived_at <= r.high";
const msOf = (time: string): string => `extract(epoch FROM ${time}) * 1000`;

/** For step $1 and its due ranges $2. */
const WAITS = `
  SELECT
    (SELECT coalesce(sum((SELECT count(*) FROM sagascope.observed_order o WHERE ${IS_OPEN} AND ${IS_IN_RANGE})), 0)::int
     FROM ${RANGES}) AS total,
    (SELECT coalesce(json_agg(json_build_object('subject', e.subject, 'atMs', ${msOf("o.arrived_at")}) ORDER BY o.arrived_at), '[]')
     FROM (SELECT o.* FROM ${RANGES} CROSS JOIN LATERAL (
             SELECT * FROM sagascope.observed_order o WHERE ${IS_OPEN} AND ${IS_IN_RANGE} ORDER BY arrived_at LIMIT $3) o
           ORDER BY arrived_at LIMIT $3) o
     CROSS JOIN LATERAL (SELECT subject FROM sagascope.event WHERE seq = o.last_seq AND recorded_at = o.last_at LIMIT 1) e) AS oldest,
    (SELECT coalesce(json_agg(json_build_object(
              'atMs', ${msOf("v.arrived_at")}, 'isWaiting', ${IS_OPEN}, 'storedAtMs', ${msOf("o.last_at")}) ORDER BY v.arrived_at DESC), '[]')
     FROM (SELECT v.* FROM ${RANGES} CROSS JOIN LATERAL (
             SELECT * FROM sagascope.observed_visit WHERE step_id = $1 AND ${IS_IN_RANGE} ORDER BY arrived_at DESC LIMIT ${DUE_WINDOW}) v
           ORDER BY arrived_at DESC LIMIT ${DUE_WINDOW}) v
     JOIN sagascope.observed_order o ON o.id = v.order_id) AS newest`;

export interface WaitingOrder {
  readonly subject: string;
  readonly waitedMs: number;
}

/** A step at which an order waits, and that is no usual end or is less than a week old. */
export interface ObservedStep {
  /** Stays the same until an observer or a document changes the sender of one of its types. */
  readonly id: string;
  readonly types: readonly TopicEvent[];
  readonly after: TiedEvent;
  readonly trigger: TiedEvent;
  readonly next: readonly NextEvent[];
  readonly summary: StepSummary;
  /** These three are undefined if too few orders went on. */
  readonly share: number | undefined;
  readonly usualMs: number | undefined;
  readonly sinceMs: number | undefined;
  readonly hasOpeningHours: boolean;
  /** The orders of the last four weeks that are still at the step. */
  readonly open: number;
  readonly quiet: number;
  /** The quiet orders that have waited longest. */
  readonly oldest: readonly WaitingOrder[];
  /** The orders that have had enough time to go on. If too few went on, that is a minute. */
  readonly due: {
    /** How many of the newest ones were checked, and how many of those are still at the step. */
    readonly of: number;
    readonly waiting: number;
    /** Those that were checked, newest first. `storedAtMs` is when the order's newest event was stored. */
    readonly newest: readonly {
      readonly atMs: number;
      readonly isWaiting: boolean;
      readonly storedAtMs: number;
    }[];
    /** All that are still at the step, and those that have waited longest. */
    readonly total: number;
    readonly oldest: readonly WaitingOrder[];
  };
}

/** While the comparison is paused, `steps` is empty although orders may be waiting. */
export interface ObservedSteps extends PausedComparison {
  readonly at: Date;
  readonly steps: readonly ObservedStep[];
}

type StepRow = Pick<ObservedStep, "id" | "types" | "summary" | "open">;

interface WaitRow extends Pick<ObservedStep["due"], "total" | "newest"> {
  readonly oldest: readonly { readonly subject: string; readonly atMs: number }[];
}

/** Reads indexes, and of `event` only the listed subjects. `sql` must not be limited to some machines. */
export async function listObservedSteps(
  sql: Sql,
  options: { readonly oldestMax?: number; readonly nowMs?: number } = {},
): Promise<ObservedSteps> {
  const { oldestMax = 5, nowMs = await readNow(sql) } = options;
  const none = { at: new Date(nowMs), steps: [] };
  const known = await readKnownServices(sql);
  if (observedTopicsOf(known).length === 0) return none;
  const pause = await findPause(sql, known);
  if (pause !== undefined) return { ...none, ...pause };
  const steps: ObservedStep[] = [];
  const since = [nowMs - WEEK_MS, nowMs - HISTORY_MS];
  for (const step of await sql.query<StepRow>("list steps", STEPS, since)) {
    const waits = await readWaits(sql, step.id, rangesOf(step.summary, nowMs), oldestMax, nowMs);
    steps.push(...toStep(step, waits, nowMs));
  }
  return { ...none, steps };
}

/** The orders that reached a step within `ranges`. */
export async function readWaits(
  sql: Sql,
  stepId: string,
  ranges: readonly TimeRange[],
  oldestMax: number,
  nowMs: number,
): Promise<ObservedStep["due"]> {
  const values = [stepId, JSON.stringify(ranges), oldestMax];
  const [row] = await sql.query<WaitRow>("count waiting orders", WAITS, values);
  const { total = 0, newest = [], oldest = [] } = row ?? {};
  return {
    of: newest.length,
    waiting: newest.filter(({ isWaiting }) => isWaiting).length,
    newest,
    total,
    oldest: oldest.map(({ subject, atMs }) => ({ subject, waitedMs: nowMs - atMs })),
  };
}

function rangesOf({ usual }: StepSummary, nowMs: number): readonly TimeRange[] {
  return usual ? dueRangesOf(usual, nowMs) : [[nowMs - HISTORY_MS, nowMs - WAIT_MIN_MS]];
}

function toStep(step: StepRow, due: ObservedStep["due"], nowMs: number): ObservedStep[] {
  const { after, trigger, next, usual } = step.summary;
  if (step.open === 0 || after === undefined || trigger === undefined) return [];
  const timing = {
    share: usual?.share,
    usualMs: usual && usualWaitOf(usual, nowMs),
    sinceMs: usual?.sinceMs,
    hasOpeningHours: usual !== undefined && hasOpeningHours(usual, nowMs),
  };
  const { total: quiet, oldest } = isExpectedToGoOn(usual) ? due : { total: 0, oldest: [] };
  return [{ ...step, after, trigger, next, ...timing, quiet, oldest, due }];
}
