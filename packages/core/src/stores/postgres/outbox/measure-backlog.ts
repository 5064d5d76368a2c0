import { openTalliesSql } from "../dead-letters/open-tallies.ts";
import type { Sql } from "../sql.ts";

/**
 * Maximum rows read per measurement. Only the oldest rows are read, by index scan, so the cost is bounded regardless of
 * the backlog.
 */
const SCAN_MAX = 100_000;

const MEASURE = `
  SELECT w.topic, w.project, w.sink, w.kind, count(*)::int AS waiting,
         count(*) FILTER (WHERE w.attempts > 0)::int AS retrying, min(w.created_at) AS "oldestAt",
         (sum(count(*)) OVER ())::int AS looked_at
  FROM (
    SELECT topic, project, sink, kind, attempts, created_at FROM sagascope.delivery ORDER BY id LIMIT $1
  ) w
  GROUP BY w.topic, w.project, w.sink, w.kind ORDER BY w.topic, w.project, w.sink`;

/**
 * Counts open dead letters from the aggregated tallies plus the changes not yet aggregated, in one snapshot. The
 * dead-letter table itself is not read.
 */
const LETTERS = `
  SELECT nullif(topic, '') AS topic, consumer AS sink, sum(letters)::int AS dead
  FROM (${openTalliesSql("topic, consumer")}) tally GROUP BY 1, 2 HAVING sum(letters) > 0 ORDER BY 1, 2`;

const SCHEDULED = `
  SELECT count(*)::int AS waiting, count(*) FILTER (WHERE s.due_at <= clock_timestamp())::int AS due,
         count(*) >= $1 AS "isCut", min(s.due_at) AS "nextDueAt", clock_timestamp() AS now
  FROM (SELECT due_at FROM sagascope.scheduled_event ORDER BY due_at, seq LIMIT $1) s`;

/** The backlog of one machine or relay on one topic. */
export interface BacklogRow {
  readonly topic: string;
  readonly project: string;
  /** The name of the machine or relay, or of the project for event types that have no consumer. */
  readonly sink: string;
  readonly kind: "queue" | "relay";
  readonly waiting: number;
  /** How many of the pending deliveries have been attempted before. */
  readonly retrying: number;
  readonly oldestAt: Date;
}

/** The outbox's pending deliveries. */
export interface Backlog {
  readonly rows: readonly BacklogRow[];
  /** Whether the scan limit was reached. If so, the counts cover only the oldest 100,000 deliveries. */
  readonly isCut: boolean;
  /** The number of open dead letters per topic and consumer. */
  readonly letters: readonly {
    readonly topic: string | null;
    readonly sink: string;
    readonly dead: number;
  }[];
  readonly scheduled: {
    readonly waiting: number;
    /** How many scheduled events are already due. If this stays above zero, no worker is running. */
    readonly due: number;
    /** Whether the scan limit was reached. If so, the counts cover only the 100,000 events that are due first. */
    readonly isCut: boolean;
    readonly nextDueAt: Date | null;
  };
  /** The database's time, for computing ages. */
  readonly now: Date;
}

interface MeasuredRow extends BacklogRow {
  readonly looked_at: number;
}

/**
 * A fallback that only satisfies the result type. It is never used at runtime, because an aggregate always returns a
 * row.
 */
const NOTHING_SCHEDULED = {
  waiting: 0,
  due: 0,
  isCut: false,
  nextDueAt: null,
  now: new Date(0),
} as const;

/**
 * Measure the backlog's size and age. Dashboards and alerts poll it, so its cost is bounded: the scan has a limit, reported
 * in `isCut`, and dead letters are counted from tallies.
 */
export async function measureBacklog(sql: Sql): Promise<Backlog> {
  const measured = await measureRows(sql);
  const letters = await sql.query<Backlog["letters"][number]>(
    "count unresolved dead letters",
    LETTERS,
  );
  const [scheduled] = await sql.query<Backlog["scheduled"] & { readonly now: Date }>(
    "measure scheduled events",
    SCHEDULED,
    [SCAN_MAX],
  );
  const { now, ...later } = scheduled ?? NOTHING_SCHEDULED;
  return {
    rows: measured.map(rowOf),
    isCut: (measured[0]?.looked_at ?? 0) >= SCAN_MAX,
    letters,
    scheduled: later,
    now,
  };
}

/** Measure only the pending deliveries. */
export async function measureWaiting(sql: Sql): Promise<readonly BacklogRow[]> {
  return (await measureRows(sql)).map(rowOf);
}

function measureRows(sql: Sql): Promise<readonly MeasuredRow[]> {
  return sql.query<MeasuredRow>("measure backlog", MEASURE, [SCAN_MAX]);
}

function rowOf({ looked_at: _counted, ...row }: MeasuredRow): BacklogRow {
  return row;
}
