import { Prisma } from "@sagascope/database";
import type { Place } from "./instance-filter.ts";

/**
 * The query strategy for a filter. If few instances match, they are found through the condition's own index and then
 * sorted. If many match, scanning in list order finds them quickly. A bounded counting query decides which case
 * applies, so that a wrong estimate by PostgreSQL's planner cannot cause a full scan.
 */
export interface InstanceSource {
  readonly by: "keys" | "field" | "group" | "subject" | "ended" | "state" | "place" | "order";
  /** See `attentionKeys`. */
  readonly keys?: Prisma.Sql;
  readonly place: Place | undefined;
  /** See `fieldKeys`, `previewKeys` and `candidateKeys`. */
  readonly fieldKeys?: Prisma.Sql;
  /** The requested state and its descendants. They are also part of `condition`. */
  readonly states: readonly string[] | undefined;
  readonly condition: Prisma.Sql;
}

/** The sort order by start time. */
export type InstanceOrder = "newest" | "oldest";

/** Which columns and rows to select from a filter's matches. */
export interface Wanted {
  /** The columns to select from the instance row `i`. */
  readonly columns: Prisma.Sql;
  readonly order: InstanceOrder;
  readonly limit: number;
  /** The pagination condition; see `afterCursor`. */
  readonly after?: Prisma.Sql;
  /** Select `limit` rows per version, status and phase, unordered, for counting. */
  readonly each?: boolean;
}

const FIRST_MAX = 10_000;

/** The columns that subqueries select: everything except the snapshot. */
const NARROW = Prisma.sql`i.machine_id, i.subject, i.project, i.chart_id, i.revision, i.status, i.phase, i.states, i.correlation_id, i.accepted_at, i.started_at,
  i.updated_at, i.finished_at, i.resumed_at`;

/**
 * Look up the instance for each key `k` by primary key. With a plain join, the planner scans all instances once there
 * are a few thousand keys.
 */
export const INSTANCE_OF_KEY = Prisma.sql`
  CROSS JOIN LATERAL (
    SELECT ${NARROW} FROM sagascope.instance i
    WHERE i.machine_id = k.machine_id AND i.subject = k.subject LIMIT 1) AS i`;

export interface Key {
  readonly machineId: string;
  readonly subject: string;
}

/** A query for `machine_id` and `subject` of these instances. */
export function keysQuery(keys: readonly Key[]): Prisma.Sql {
  const machines = keys.map(({ machineId }) => machineId);
  const subjects = keys.map(({ subject }) => subject);
  return Prisma.sql`SELECT * FROM unnest(${machines}::text[], ${subjects}::text[]) AS given (machine_id, subject)`;
}

/** Whether row `i` has one of these keys. `IS TRUE` makes PostgreSQL hash them; as a join, it may compare every pair. */
export function isAmong(keys: Prisma.Sql): Prisma.Sql {
  return Prisma.sql`((i.machine_id, i.subject) IN (${keys})) IS TRUE`;
}

/** A query for a source's distinct rows, sorted and limited unless they are only being counted. */
export function matchingInstances(source: InstanceSource, wanted: Wanted): Prisma.Sql {
  const condition = wanted.after
    ? Prisma.sql`${source.condition} AND ${wanted.after}`
    : source.condition;
  const inPlace = Prisma.sql`${condition} AND ${placeCondition(source)}`;
  const ended = orderAndLimit(wanted);
  const keys = source.keys ?? source.fieldKeys;
  if (keys) {
    const isSample = source.by === "group" && wanted.each; // sorting would read the whole group
    return Prisma.sql`
      SELECT ${wanted.columns}
      FROM (${keys}) AS k
      ${INSTANCE_OF_KEY}
      WHERE ${inPlace} ${isSample ? Prisma.sql`LIMIT ${wanted.limit}` : ended}`;
  }
  if (source.by === "subject" || source.by === "ended") {
    return Prisma.sql`
      SELECT ${wanted.columns}
      FROM (SELECT ${NARROW} FROM sagascope.instance i WHERE ${inPlace} OFFSET 0) AS i ${ended}`;
  }
  if (source.by === "state" && source.states) {
    return Prisma.sql`
      SELECT ${wanted.columns}
      FROM (
        SELECT ${NARROW} FROM sagascope.instance i WHERE i.status = 'active' AND ${inPlace}
        UNION ALL
        SELECT ${NARROW} FROM sagascope.instance i WHERE i.ended_states && ${[...source.states]}::text[] AND ${inPlace}) AS i ${ended}`;
  }
  if (source.by === "place" && source.place) {
    const { chartIds, statuses, phases } = source.place;
    return Prisma.sql`
      SELECT ${wanted.columns}
      FROM unnest(${[...chartIds]}::int[]) AS c (chart_id)
      CROSS JOIN unnest(${[...statuses]}::text[]) AS s (status)
      CROSS JOIN unnest(${[...phases]}::text[]) AS p (phase)
      CROSS JOIN LATERAL (
        SELECT ${NARROW} FROM sagascope.instance i
        WHERE i.chart_id = c.chart_id AND i.status = s.status AND i.phase = p.phase AND ${condition} ${ended}) AS i
      ${wanted.each ? Prisma.empty : ended}`;
  }
  return Prisma.sql`SELECT ${wanted.columns} FROM sagascope.instance i WHERE ${condition} ${ended}`;
}

/** The matches among the next `FIRST_MAX` instances in list order. If they fill a page, they are that page. */
export function matchesAmongFirst(source: InstanceSource, wanted: Wanted): Prisma.Sql {
  return Prisma.sql`
    SELECT ${wanted.columns}
    FROM (
      SELECT ${NARROW} FROM sagascope.instance i WHERE ${wanted.after ?? Prisma.sql`true`}
      ${orderAndLimit({ ...wanted, limit: FIRST_MAX })}) AS i
    WHERE ${source.condition} AND ${placeCondition(source)} ${orderAndLimit(wanted)}`;
}

/** The keyset pagination condition. `at` is the row's start time with microseconds, as text. */
export function afterCursor(
  {
    at,
    machineId,
    subject,
  }: { readonly at: string; readonly machineId: string; readonly subject: string },
  order: InstanceOrder,
): Prisma.Sql {
  const later = Prisma.sql`(i.machine_id, i.subject) > (${machineId}, ${subject})`;
  return order === "newest"
    ? Prisma.sql`i.started_at <= ${at}::timestamptz AND (i.started_at < ${at}::timestamptz OR ${later})`
    : Prisma.sql`i.started_at >= ${at}::timestamptz AND (i.started_at > ${at}::timestamptz OR ${later})`;
}

function placeCondition({ place }: InstanceSource): Prisma.Sql {
  if (!place) return Prisma.sql`true`;
  const { chartIds, statuses, phases } = place;
  return Prisma.sql`i.chart_id = ANY(${[...chartIds]}::int[]) AND i.status = ANY(${[...statuses]}::text[])
    AND i.phase = ANY(${[...phases]}::text[])`;
}

function orderAndLimit({ order, limit, each = false }: Wanted): Prisma.Sql {
  const direction = order === "newest" ? Prisma.sql`DESC` : Prisma.sql`ASC`;
  const ties = each ? Prisma.empty : Prisma.sql`, i.machine_id, i.subject`;
  return Prisma.sql`ORDER BY i.started_at ${direction}${ties} LIMIT ${limit}`;
}
