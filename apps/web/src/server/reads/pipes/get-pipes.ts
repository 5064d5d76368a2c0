import {
  countDueTimers,
  type DatabaseSize,
  type DueTimers,
  type FeedHolder,
  type FeedView,
  type InputStatus,
  type LeaseHolder,
  type LimitView,
  listFeedHolders,
  listFeeds,
  listInputs,
  listLeaseHolders,
  listLimits,
  listRelays,
  listSchedules,
  listWorkerReleases,
  listWorkers,
  measureBacklog,
  readCounts,
  readDatabaseSize,
  readPipeTrend,
  type ScheduleView,
  samplesOf,
  type WorkerRelease,
  type WorkerView,
} from "@sagascope/core/internal";
import type { Sql } from "@sagascope/core/postgres";
import { bucketsOf, type OverviewRange } from "../overview/overview-range.ts";
import { type DispatcherLine, dispatcherLines } from "./dispatcher-lines.ts";
import { type OutboxLine, outboxLines } from "./outbox-lines.ts";
import { type PipeTrend, pipeTrend } from "./pipe-trend.ts";

/** The data for the Queues and workers page. */
export interface Pipes {
  /** The database's time, against which ages are measured. */
  readonly now: Date;
  /** Dead-letter sources and intakes. */
  readonly inputs: readonly InputStatus[];
  readonly outbox: readonly OutboxLine[];
  /** Whether the backlog is larger than the counting limit. */
  readonly isCut: boolean;
  readonly scheduled: {
    readonly waiting: number;
    readonly due: number;
    /** Whether there are more scheduled events than the counting limit. */
    readonly isCut: boolean;
    readonly nextDueAt: Date | null;
  };
  readonly schedules: readonly ScheduleView[];
  readonly limits: readonly LimitView[];
  readonly feeds: readonly FeedView[];
  /** Open transactions that block feeds. */
  readonly holders: readonly FeedHolder[];
  readonly workers: readonly WorkerView[];
  readonly releases: readonly WorkerRelease[];
  /** The workers that lease the shards. */
  readonly leases: readonly LeaseHolder[];
  readonly trend: PipeTrend;
  readonly timers: DueTimers;
  readonly database: DatabaseSize;
  /** Delivery outcomes in the range per machine and relay, busiest first. */
  readonly dispatchers: readonly DispatcherLine[];
}

/**
 * Read the state of queues and workers. The number of queries does not depend on the range, and their cost does not
 * grow with history.
 *
 * @param range - the period of the trend and the outcomes
 */
export async function getPipes(sql: Sql, range: OverviewRange): Promise<Pipes> {
  const [backlog, relays, feeds, holders, workers, leases, timers, inputs, schedules] =
    await Promise.all([
      measureBacklog(sql),
      listRelays(sql),
      listFeeds(sql),
      listFeedHolders(sql),
      listWorkers(sql),
      listLeaseHolders(sql),
      countDueTimers(sql),
      listInputs(sql),
      listSchedules(sql),
    ]);
  const { now, isCut, scheduled } = backlog;
  const outbox = outboxLines(backlog, relays);
  const buckets = bucketsOf(range, now); // by the database's clock
  const { grain, bucketMs } = buckets;
  const since = new Date(buckets.sinceMs);
  const shown = [...outbox, ...feeds.map((feed) => ({ ...feed, kind: "feed" as const }))];
  const [recorded, counted, limits, database, releases] = await Promise.all([
    readPipeTrend(sql, { grain, since, bucketMs }, shown),
    readCounts(sql, { grain, since, bucketMs: bucketMs * buckets.count }),
    listLimits(sql),
    readDatabaseSize(sql),
    listWorkerReleases(sql),
  ]);
  return {
    now,
    isCut,
    scheduled,
    schedules,
    limits,
    inputs,
    outbox,
    feeds,
    holders,
    workers,
    releases,
    leases,
    trend: pipeTrend(buckets, recorded, samplesOf(backlog.rows, feeds), now),
    timers,
    database,
    dispatchers: dispatcherLines(counted),
  };
}
