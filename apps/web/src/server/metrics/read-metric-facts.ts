import {
  type Backlog,
  type CountedSpan,
  countDueTimers,
  countStatuses,
  type DueTimers,
  type FeedView,
  type InputStatus,
  type LimitView,
  listFeeds,
  listInputs,
  listLimits,
  listStalledWork,
  listWorkers,
  measureBacklog,
  postgresAlertStore,
  readTotals,
  type StalledWork,
  type StatusCount,
  type WorkerView,
} from "@sagascope/core/internal";
import type { SqlPool } from "@sagascope/core/postgres";

export interface MetricFacts {
  readonly totals: readonly CountedSpan[];
  readonly statuses: readonly StatusCount[];
  readonly backlog: Backlog;
  readonly workers: readonly WorkerView[];
  readonly feeds: readonly FeedView[];
  readonly inputs: readonly InputStatus[];
  readonly limits: readonly LimitView[];
  readonly stalled: readonly StalledWork[];
  readonly timers: DueTimers;
  readonly readings: readonly {
    readonly signal: string;
    readonly subject: string;
    readonly value: number;
  }[];
  readonly openAlerts: readonly { readonly signal: string; readonly alerts: number }[];
  readonly leasedCalls: readonly { readonly project: string; readonly calls: number }[];
}

const OPEN_ALERTS =
  "SELECT signal, count(*)::int AS alerts FROM sagascope.alert WHERE recovered_at IS NULL GROUP BY 1 ORDER BY 1";
const LEASED_CALLS = `
  SELECT project, count(*)::int AS calls FROM sagascope.effect
  WHERE status = 'pending' AND leased_until > clock_timestamp() GROUP BY 1 ORDER BY 1`;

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
  return {
    statuses: await countStatuses(sql),
    limits: await listLimits(sql),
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
