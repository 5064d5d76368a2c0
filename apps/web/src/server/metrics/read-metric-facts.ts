import {
  type Backlog,
  type CountedSpan,
  countDueTimers,
  type DueTimers,
  type DueWork,
  type FeedView,
  findVacuumHolder,
  type InputStatus,
  type LimitView,
  listDueWork,
  listFeeds,
  listInputs,
  listLimits,
  listStalledWork,
  listStalls,
  listWorkers,
  measureBacklog,
  measureWaitingWork,
  openTalliesSql,
  PENDING_COUNTS,
  postgresAlertStore,
  readReceiverStates,
  readTotals,
  SKIP_REASONS,
  type StalledWork,
  type StatusCount,
  type VacuumHolder,
  type WaitingWork,
  type WorkerView,
  type WriteRefusal,
  waitAtMost,
} from "@sagascope/core/internal";
import type { SqlPool } from "@sagascope/core/postgres";
import { findRecentWriteRefusal } from "../health/recent-write-refusal.ts";
import { readRecentStatusCounts } from "./recent-status-counts.ts";

export interface MetricFacts {
  readonly totals: readonly CountedSpan[];
  readonly statuses: readonly StatusCount[];
  readonly backlog: Backlog;
  /** One entry for every project. */
  readonly waiting: readonly WaitingWork[];
  readonly subscriptions: readonly Readonly<
    Record<"project" | "topic" | "sink" | "kind", string>
  >[];
  readonly workers: readonly WorkerView[];
  readonly feeds: readonly FeedView[];
  readonly inputs: readonly InputStatus[];
  readonly limits: readonly LimitView[];
  readonly stalled: readonly StalledWork[];
  readonly stalls: Awaited<ReturnType<typeof listStalls>>;
  readonly receivers: Awaited<ReturnType<typeof readReceiverStates>>;
  readonly due: readonly DueWork[];
  readonly skippedRuns: readonly {
    readonly project: string;
    readonly schedule: string;
    readonly reason: string;
    readonly count: number;
  }[];
  /** Undefined if the test write timed out, or failed for another reason. */
  readonly writes: { readonly refusal: WriteRefusal | undefined } | undefined;
  readonly vacuumHolder: VacuumHolder | undefined;
  readonly alertsEvaluatedAt: Date | null;
  readonly timers: DueTimers;
  readonly readings: readonly {
    readonly signal: string;
    readonly subject: string;
    readonly value: number;
  }[];
  readonly stopped: readonly {
    readonly project: string;
    readonly machine: string;
    readonly unknown: number;
    readonly paused: number;
  }[];
  readonly openAlerts: readonly { readonly signal: string; readonly alerts: number }[];
  readonly leasedCalls: readonly { readonly project: string; readonly calls: number }[];
  readonly pendingCalls: readonly {
    readonly project: string;
    readonly machineId: string;
    readonly calls: number;
  }[];
}

const OPEN_ALERTS =
  "SELECT signal, count(*)::int AS alerts FROM sagascope.alert WHERE recovered_at IS NULL GROUP BY 1 ORDER BY 1";
const STOPPED = `
  SELECT project, consumer AS machine, coalesce(sum(letters) FILTER (WHERE reason = 'unknown_outcome'), 0)::int AS unknown,
         coalesce(sum(letters) FILTER (WHERE reason = 'paused'), 0)::int AS paused
  FROM (${openTalliesSql("project, consumer, reason")} UNION ALL SELECT project, machine_id, 'paused', 0 FROM sagascope.machine) tally
  WHERE reason IN ('unknown_outcome', 'paused') GROUP BY 1, 2 ORDER BY 1, 2`;
const LEASED_CALLS = `
  SELECT project, count(*)::int AS calls FROM sagascope.effect
  WHERE status = 'pending' AND leased_until > clock_timestamp() GROUP BY 1 ORDER BY 1`;
const SKIPPED_RUNS = `
  SELECT project, name AS schedule, reason, coalesce((skipped ->> reason)::float8, 0) AS count
  FROM sagascope.schedule, unnest($1::text[]) AS reason WHERE next_at IS NOT NULL ORDER BY 1, 2, 3`;
const SUBSCRIPTIONS =
  "SELECT DISTINCT project, topic, sink, kind FROM sagascope.subscription ORDER BY 1, 2, 3, 4";
const LAST_EVALUATION = "SELECT evaluated_at AS at FROM sagascope.alert_watch";

/** Half of Prometheus's default scrape timeout. */
const WRITE_TIMEOUT_MS = 5_000;

/** Read the engine's running totals and the current state. No query scans history. */
export async function readMetricFacts(sql: SqlPool): Promise<MetricFacts> {
  const inputs = await listInputs(sql);
  const [stalled, totals, backlog, workers, feeds, timers, readings, openAlerts, leasedCalls] =
    await Promise.all([
      listStalledWork(sql),
      readTotals(sql),
      measureBacklog(sql),
      listWorkers(sql),
      listFeeds(sql),
      countDueTimers(sql),
      postgresAlertStore(sql, undefined).readings(),
      sql.query<MetricFacts["openAlerts"][number]>("count alerts", OPEN_ALERTS),
      sql.query<MetricFacts["leasedCalls"][number]>("count calls", LEASED_CALLS),
    ]);
  const [evaluation] = await sql.query<{ at: Date | null }>(
    "read last evaluation",
    LAST_EVALUATION,
  );
  const writes = findRecentWriteRefusal(sql.notifier ?? sql, sql).then((refusal) => ({ refusal }));
  return {
    writes: await waitAtMost(WRITE_TIMEOUT_MS, writes).catch(() => undefined),
    alertsEvaluatedAt: evaluation?.at ?? null,
    waiting: await measureWaitingWork(sql),
    subscriptions: await sql.query("list subscriptions", SUBSCRIPTIONS),
    due: await listDueWork(sql),
    skippedRuns: await sql.query("count skipped runs", SKIPPED_RUNS, [SKIP_REASONS]),
    statuses: await readRecentStatusCounts(sql.notifier ?? sql, sql),
    vacuumHolder: await findVacuumHolder(sql),
    pendingCalls: await sql.query("count pending calls", PENDING_COUNTS),
    stopped: await sql.query("count unknown outcomes and pauses", STOPPED),
    limits: await listLimits(sql),
    stalls: await listStalls(sql),
    receivers: await readReceiverStates(sql),
    inputs,
    stalled,
    totals,
    backlog,
    workers,
    feeds,
    timers,
    readings,
    openAlerts,
    leasedCalls,
  };
}
