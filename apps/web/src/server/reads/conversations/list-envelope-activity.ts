import { isCauseOfStep, PAUSED_DUE_AT } from "@sagascope/core/internal";
import type { PrismaClient } from "@sagascope/database";
import { readInstanceLabels, readLabels } from "../charts/chart-labels.ts";

/** A service call that an envelope caused, either directly or through intermediate calls and timers. */
export interface EnvelopeActivityCall {
  readonly machineId: string;
  readonly subject: string;
  readonly src: string;
  readonly srcLabel: string;
  readonly status: string;
  readonly attempts: number;
  /** For a call with failed attempts: how many attempts earlier calls of the same saga step made. */
  readonly earlierAttempts: number;
  readonly createdAtMs: number;
  readonly startedAtMs: number | null;
  readonly finishedAtMs: number | null;
  /** When each attempt failed. */
  readonly failedAtMs: readonly number[];
}

/** The step that published an envelope, and the work that the envelope caused. */
export interface EnvelopeActivity {
  readonly seq: string;
  /** The publishing step's revision, chart event and kind of cause. */
  readonly publishedBy: {
    readonly revision: number;
    readonly event: string;
    readonly eventLabel: string;
    readonly kind: string;
  } | null;
  /** The steps that consumed the envelope, oldest first. */
  readonly taken: readonly {
    readonly machineId: string;
    readonly subject: string;
    readonly revision: number;
    readonly atMs: number;
  }[];
  readonly calls: readonly EnvelopeActivityCall[];
  /** Pending timers that the envelope caused. */
  readonly timers: readonly {
    readonly machineId: string;
    readonly label: string;
    readonly eventLabel: string;
    readonly scheduledAtMs: number;
    readonly dueAtMs: number;
  }[];
}

/** The maximum envelopes per request. The page requests activity only for the envelopes that it draws. */
export const ACTIVITY_ENVELOPES_MAX = 100;
const ROWS_MAX = 2_000;

const LIST_CONSUMING_STEPS = `
  SELECT e.seq::text, h.machine_id AS "machineId", h.subject, h.revision, floor(extract(epoch FROM h.at) * 1000)::float8 AS "atMs"
  FROM sagascope.event e JOIN sagascope.history h ON ${isCauseOfStep("e", "h")}
  WHERE e.seq = ANY($1::bigint[]) ORDER BY h.at LIMIT ${ROWS_MAX}`;

type WithCause<Row> = Row & { readonly causeId: string };

/** The activity of some envelopes, in a fixed number of queries. Positions that are unknown or outside the given conversation are omitted. */
export async function listEnvelopeActivity(
  prisma: PrismaClient,
  input: { readonly correlationId?: string | undefined; readonly seqs: readonly string[] },
): Promise<EnvelopeActivity[]> {
  const { correlationId = null } = input;
  // Each life of a subject has the same revisions. An event was published by the transition that is nearest in time.
  const events = await prisma.$queryRaw<EventRow[]>`
    SELECT e.seq::text, e.id, h.revision, h.event, h.cause_kind AS kind, h.chart_id AS "chartId"
    FROM sagascope.event e
    LEFT JOIN LATERAL (
      SELECT * FROM sagascope.history WHERE machine_id = e.machine_id AND subject = e.subject AND revision = e.revision
      ORDER BY greatest(at - e.recorded_at, e.recorded_at - at) LIMIT 1) h ON true
    WHERE e.seq = ANY(${input.seqs.map(BigInt)}::bigint[]) AND (${correlationId}::text IS NULL OR e.correlation_id = ${correlationId} OR EXISTS (
      SELECT FROM sagascope.event caused WHERE caused.causation_id = e.id AND caused.correlation_id = ${correlationId}))
    ORDER BY e.seq`;
  const ids = events.map(({ id }) => id);
  const taken = await prisma.$queryRawUnsafe<
    (EnvelopeActivity["taken"][number] & { seq: string })[]
  >(
    LIST_CONSUMING_STEPS,
    events.map(({ seq }) => seq),
  );
  const instances = [
    ...new Map(taken.map((one) => [`${one.machineId}\n${one.subject}`, one])).values(),
  ];
  const machines = instances.map(({ machineId }) => machineId);
  const subjects = instances.map(({ subject }) => subject);
  // PostgreSQL cannot read any field of JSON that contains an escaped NUL or lone surrogate, so replace Unicode escapes.
  const [calls, timers, stepLabels, labels] = await Promise.all([
    prisma.$queryRaw<WithCause<Omit<EnvelopeActivityCall, "srcLabel">>[]>`
      SELECT cause_event_id AS "causeId", machine_id AS "machineId", subject, src, status, attempts,
             coalesce(CASE WHEN errors::text <> '[]'
                      THEN (replace(sagascope.whole(call, true)::text, ${"\\u"}, ${"\\/"})::json->>'earlierAttempts')::int END, 0) AS "earlierAttempts",
             floor(extract(epoch FROM created_at) * 1000)::float8 AS "createdAtMs",
             floor(extract(epoch FROM started_at) * 1000)::float8 AS "startedAtMs",
             floor(extract(epoch FROM finished_at) * 1000)::float8 AS "finishedAtMs",
             ARRAY(SELECT floor(extract(epoch FROM (failed->>'at')::timestamptz) * 1000)::float8
                   FROM json_array_elements(CASE json_typeof(errors) WHEN 'array' THEN errors ELSE '[]' END) failed
                   WHERE failed->>'at' IS NOT NULL) AS "failedAtMs"
      FROM unnest(${machines}::text[], ${subjects}::text[]) AS i (machine_id, subject)
      JOIN sagascope.effect USING (machine_id, subject)
      WHERE cause_event_id = ANY(${ids}) AND status <> 'waiting' ORDER BY id LIMIT ${ROWS_MAX}`,
    prisma.$queryRaw<
      WithCause<Omit<EnvelopeActivity["timers"][number], "eventLabel"> & { subject: string }>[]
    >`
      SELECT cause_event_id AS "causeId", machine_id AS "machineId", subject, label,
             floor(extract(epoch FROM scheduled_at) * 1000)::float8 AS "scheduledAtMs",
             floor(extract(epoch FROM due_at) * 1000)::float8 AS "dueAtMs"
      FROM unnest(${machines}::text[], ${subjects}::text[]) AS i (machine_id, subject)
      JOIN sagascope.timer USING (machine_id, subject)
      WHERE cause_event_id = ANY(${ids}) AND due_at < ${new Date(PAUSED_DUE_AT)} ORDER BY due_at LIMIT ${ROWS_MAX}`,
    readLabels(prisma, events),
    readInstanceLabels(prisma, instances),
  ]);
  return events.map(({ seq, id, revision, event, kind, chartId }) => {
    const steps = taken.filter((step) => step.seq === seq);
    // Calls and timers identify their cause by id only, so they belong to this event only if their instance consumed
    // it.
    const consumers = new Set(steps.map(({ machineId, subject }) => `${machineId}\n${subject}`));
    const isOwn = ({ machineId, subject }: { machineId: string; subject: string }) =>
      consumers.has(`${machineId}\n${subject}`);
    return {
      seq,
      publishedBy:
        revision === null || event === null || kind === null
          ? null
          : { revision, event, eventLabel: stepLabels({ chartId }).event(event), kind },
      taken: steps.map(({ seq: _seq, ...step }) => step),
      calls: causedBy(calls.filter(isOwn), id).map((call) => ({
        ...call,
        srcLabel: labels(call).call(call.src),
      })),
      timers: causedBy(timers.filter(isOwn), id).map(({ subject, ...timer }) => ({
        ...timer,
        eventLabel: labels({ ...timer, subject }).event(timer.label),
      })),
    };
  });
}

interface EventRow {
  readonly chartId: number | null;
  readonly seq: string;
  readonly id: string;
  readonly revision: number | null;
  readonly event: string | null;
  readonly kind: string | null;
}

function causedBy<Row>(
  rows: readonly WithCause<Row>[],
  id: string,
): Omit<WithCause<Row>, "causeId">[] {
  return rows.filter((row) => row.causeId === id).map(({ causeId: _cause, ...row }) => row);
}
