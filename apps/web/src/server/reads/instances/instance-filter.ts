import { FAILURE_SCOPE, hasCause, isInLife, STORED_AS } from "@sagascope/core/internal";
import {
  FILTER_STATUSES,
  OUTCOME_OF_STATUS,
  OUTCOMES,
  type Outcome,
  SHOWN_STATUSES,
  type ShownStatus,
} from "@sagascope/core/internal/status";
import { Prisma } from "@sagascope/database";
import { z } from "zod";
import { instantSchema } from "../instant-schema.ts";
import { bucketsOf, overviewRangeSchema } from "../overview/overview-range.ts";
import { endsIn } from "../search/subject-endings.ts";
import type { SubjectPatterns } from "../search/subject-patterns.ts";
import { fieldCondition } from "./searchable-fields.ts";

export const STATUSES = ["active", "done", "cancelled"] as const;
export const PHASES = [
  "running",
  "compensating",
  "completed",
  "compensated",
  "failed",
  "cancelled",
] as const;
const AGES = [
  "under-15m",
  "under-1h",
  "under-1d",
  "under-7d",
  "over-1h",
  "over-1d",
  "over-7d",
] as const;

/** The instance list's filters, all of which appear in the page's URL. */
export const instanceFilterSchema = z.object({
  machine: z.string().max(200).optional(),
  /** A version of that machine. */
  version: z.string().max(200).optional(),
  /** A state that the instance is in, or ended in. With a machine, a state includes the states inside it. */
  state: z.string().max(1_000).optional(),
  /** Filter by `shownStatus`. The `phase` and `status` filters match the stored columns instead. */
  is: z.enum(FILTER_STATUSES).optional(),
  phase: z.enum(PHASES).optional(),
  status: z.enum(STATUSES).optional(),
  /** How long ago the instance started. */
  age: z.enum(AGES).optional(),
  /** Started at or after this instant. */
  from: instantSchema.optional(),
  /** Started before this instant. */
  before: instantSchema.optional(),
  /**
   * The time range in which the instance ended. Uses the Overview's ranges, so that a count on the Overview matches the
   * list that it links to.
   */
  ended: overviewRangeSchema.optional(),
  /** The events, one per line, of which one ended the instance. */
  endedBy: z.string().max(10_000).optional(),
  /** A step of that machine for which the saga has ended with an open unknown outcome. */
  unknownAt: z.string().max(200).optional(),
  /** This filter and the next three select the instances behind a count in a machine's report. */
  outcome: z.enum(OUTCOMES).optional(),
  /** A saga's step, or a chart's state, that the instance got to. */
  reached: z.string().max(1_000).optional(),
  /** The step or state at which the instance failed, was cancelled or waits for a person. */
  stoppedAt: z.string().max(1_000).optional(),
  /** The key of a reason for stopping. */
  reason: z.string().max(1_024).optional(),
  attention: z.enum(["stuck", "overdue", "letters"]).optional(),
  /** Search text that matches the beginning of a subject, or the number or whole words at its end. */
  q: z.string().trim().max(1_024).optional(),
  /** The whole value of a searchable field, ignoring case and separators. */
  value: z.string().trim().max(1_024).optional(),
  /** The searchable field that must have `value`. By default, any searchable field. */
  field: z.string().max(200).optional(),
  /** The id under which `project check --save` stored a group of instances. */
  preview: z.string().max(200).optional(),
  /** The fingerprint of a group of failed sagas. */
  failure: z.string().max(1_024).optional(),
  /** The fingerprint of a group of retrying instances. */
  retrying: z.string().max(1_024).optional(),
  /** A step or compensation whose pending call has lookups that keep failing or finding nothing. */
  lookups: z.string().max(1_024).optional(),
  /**
   * `hide` lists each family by its root, unless the other filters ask for particular instances. With either value, a parent is
   * also pending if its child is. By default, all instances are listed.
   */
  children: z.enum(["show", "hide"]).optional(),
});

export type InstanceFilter = z.infer<typeof instanceFilterSchema>;

/** A chart version's machine and version name. */
export interface ChartName {
  readonly chartId: number;
  readonly machineId: string;
  readonly version: string;
}

/** Convert subject search patterns to an SQL condition on the instance row `i`. */
export function subjectCondition({ prefixes, endings }: SubjectPatterns): Prisma.Sql {
  const each = [
    ...prefixes.map((prefix) => Prisma.sql`i.subject LIKE ${`${prefix}%`}`),
    ...endings.map(endsIn),
  ];
  return Prisma.sql`(${Prisma.join(each, " OR ")})`;
}

/** A query for `machine_id` and `subject` of the instances in a saved preview. */
export function previewKeys(id: string): Prisma.Sql {
  return Prisma.sql`
    SELECT s.machine_id, m.subject FROM sagascope.letter_selection s
    JOIN sagascope.letter_selection_item m ON m.selection_no = s.no WHERE s.id = ${id} AND s.machine_id IS NOT NULL`;
}

/** `hasCause` for a query of Prisma. */
export function causeCondition(cause: string, scope?: string): Prisma.Sql {
  const texts = hasCause("$1", scope).split("$1");
  return Prisma.sql(texts, ...texts.slice(1).map(() => cause));
}

/** A query for `machine_id` and `subject` of the sagas in a group of failures. `ended` applies to the time of the failure, which a repair does not change. */
export function failureKeys(fingerprint: string, ended: InstanceFilter["ended"]): Prisma.Sql {
  const since = new Date(ended ? bucketsOf(ended, new Date()).sinceMs : 0);
  return Prisma.sql`SELECT machine_id, subject FROM sagascope.saga_failure
    WHERE ${causeCondition(fingerprint, FAILURE_SCOPE)} AND failed_at >= ${since}::timestamptz`;
}

/** Whether a filter has conditions other than machine, version, status, phase and attention. */
export function isConditional({
  age,
  from,
  before,
  ended,
  endedBy,
  unknownAt,
  outcome,
  reached,
  stoppedAt,
  reason,
  state,
  q,
  value,
  preview,
  failure,
  retrying,
  lookups,
}: InstanceFilter): boolean {
  return (
    age !== undefined ||
    ended !== undefined ||
    Boolean(
      from ||
        before ||
        endedBy ||
        unknownAt ||
        outcome ||
        reached ||
        stoppedAt ||
        reason ||
        state ||
        q ||
        value ||
        preview ||
        failure ||
        retrying ||
        lookups,
    )
  );
}

/** The filter's conditions on row `i` that `Place` does not cover, such as age, end time, state and subject. */
export function conditionOf(
  { age, from, before, ended, endedBy, field, value, preview, failure }: InstanceFilter,
  patterns: SubjectPatterns | undefined,
  states: readonly string[] | undefined,
): Prisma.Sql {
  const parts = [
    age && ageCondition(age),
    from && Prisma.sql`i.started_at >= ${new Date(from)}::timestamptz`,
    before && Prisma.sql`i.started_at < ${new Date(before)}::timestamptz`,
    ended && !failure && endedCondition(ended),
    endedBy && endedByCondition(endedBy.split("\n")),
    states && Prisma.sql`i.states && ${[...states]}::text[]`,
    value && fieldCondition(field, value),
    preview && Prisma.sql`(i.machine_id, i.subject) IN (${previewKeys(preview)})`,
    // `OFFSET 0` keeps this a lookup per row; as a join, it may read the whole group or all instances.
    failure &&
      Prisma.sql`EXISTS (${failureKeys(failure, ended)} AND machine_id = i.machine_id AND subject = i.subject OFFSET 0)`,
    patterns && subjectCondition(patterns),
  ].filter((part) => part instanceof Prisma.Sql);
  return parts.length === 0 ? Prisma.sql`true` : Prisma.join(parts, " AND ");
}

function endedByCondition(events: string[]): Prisma.Sql {
  return Prisma.sql`i.status <> 'active' AND EXISTS (
    SELECT FROM sagascope.history WHERE machine_id = i.machine_id AND subject = i.subject AND revision = i.revision
      AND ${Prisma.raw(isInLife("at", "i"))} AND event = ANY (${events}::text[]) OFFSET 0)`;
}

const INTERVALS = { "15m": "15 minutes", "1h": "1 hour", "1d": "1 day", "7d": "7 days" } as const;

function ageCondition(age: NonNullable<InstanceFilter["age"]>): Prisma.Sql {
  const [side, span] = age.split("-") as ["under" | "over", keyof typeof INTERVALS];
  const since = Prisma.sql`now() - ${INTERVALS[span]}::interval`; // `now()` is stable, so an index can be used
  return side === "under"
    ? Prisma.sql`i.started_at > ${since}`
    : Prisma.sql`i.started_at <= ${since}`;
}

/** Whether row `i` ended within a range. The range starts on the same whole minute or hour as the Overview's charts. */
export function endedCondition(ended: NonNullable<InstanceFilter["ended"]>): Prisma.Sql {
  const since = new Date(bucketsOf(ended, new Date()).sinceMs);
  return Prisma.sql`i.finished_at >= ${since}::timestamptz`;
}

export function statusesOfOutcome(outcome: Outcome): ShownStatus[] {
  return SHOWN_STATUSES.filter((status) => OUTCOME_OF_STATUS[status] === outcome);
}

/** A filter's machine, version, status and phase: the leading columns of `instance_list_idx`. */
export interface Place {
  readonly chartIds: readonly number[];
  readonly statuses: readonly string[];
  readonly phases: readonly string[];
}

/** The filter's `Place`; `undefined` if it restricts none of those columns. */
export function placeOf(filter: InstanceFilter, charts: readonly ChartName[]): Place | undefined {
  const { machine, version, status, phase, is, outcome, stoppedAt } = filter;
  if (machine === undefined && version === undefined && !status && !phase && !is) return undefined;
  const phasesOfOutcome =
    outcome &&
    statusesOfOutcome(outcome).flatMap((one): readonly string[] => STORED_AS[one].phases);
  const stored: Omit<Place, "chartIds"> = is
    ? STORED_AS[is]
    : { statuses: STATUSES, phases: PHASES };
  return {
    chartIds: charts
      .filter((chart) => machine === undefined || chart.machineId === machine)
      .filter((chart) => version === undefined || chart.version === version)
      .map(({ chartId }) => chartId),
    statuses: stored.statuses.filter((each) => !status || each === status),
    phases: stored.phases
      .filter((each) => !phase || each === phase)
      .filter((each) => phasesOfOutcome?.includes(each) ?? true)
      .filter((each) => !stoppedAt || each !== "completed"),
  };
}
