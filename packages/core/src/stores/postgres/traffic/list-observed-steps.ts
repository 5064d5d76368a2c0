import type { StepProgress } from "../../../operations/diagnosis/culprit.ts";
import type { StepSummary } from "../../../operations/diagnosis/step-summary.ts";
import {
  HISTORY_MS,
  hasOpeningHours,
  isExpectedToGoOn,
  usualWaitOf,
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
import {
  type DueOrders,
  rangesOf,
  readProgress,
  readWaits,
  type WaitingOrder,
} from "./read-waits.ts";
import { HAS_OPEN_ORDER } from "./summarize-steps.ts";

/** Event types that contain an id would give each order steps of its own. */
const STEPS_MAX = 500;

/** In its first week, what looks like an end may be a service that has never run. */
const STEPS = `
  SELECT id::text, types, summary, (
    SELECT count(*)::int FROM sagascope.observed_order WHERE step_id = s.id AND is_open AND arrived_at > to_timestamp($2::float8 / 1000)) AS open
  FROM sagascope.observed_step s
  WHERE (NOT (summary ->> 'isEnd')::boolean OR (summary ->> 'firstMs')::float8 > $1) AND ${HAS_OPEN_ORDER}
  ORDER BY sampled DESC, id LIMIT (SELECT ${STEPS_MAX})`;

/** A step at which an order waits, and that is no usual end or is less than a week old. */
export interface ObservedStep extends StepProgress {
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
  readonly due: DueOrders;
}

/** While the comparison is paused, `steps` is empty although orders may be waiting. */
export interface ObservedSteps extends PausedComparison {
  readonly at: Date;
  readonly steps: readonly ObservedStep[];
}

type StepRow = Pick<ObservedStep, "id" | "types" | "summary" | "open">;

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
    steps.push(...toStep(step, waits, await readProgress(sql, step.id, step.summary), nowMs));
  }
  return { ...none, steps };
}

function toStep(
  step: StepRow,
  due: DueOrders,
  progress: StepProgress,
  nowMs: number,
): ObservedStep[] {
  const { after, trigger, next, usual } = step.summary;
  if (step.open === 0 || after === undefined || trigger === undefined) return [];
  const timing = {
    share: usual?.share,
    usualMs: usual && usualWaitOf(usual, nowMs),
    sinceMs: usual?.sinceMs,
    hasOpeningHours: usual !== undefined && hasOpeningHours(usual, nowMs),
  };
  const { total: quiet, oldest } = isExpectedToGoOn(usual) ? due : { total: 0, oldest: [] };
  return [{ ...step, after, trigger, next, ...timing, ...progress, quiet, oldest, due }];
}
