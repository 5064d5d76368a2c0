import { Prisma, type PrismaClient } from "@sagascope/database";
import { describeInstances, type InstanceRow } from "./describe-instances.ts";
import { type InstanceFilter, isConditional } from "./instance-filter.ts";
import { chooseSource, countKeys, countUpTo, listChartNames } from "./instance-source.ts";
import {
  afterCursor,
  type InstanceOrder,
  type InstanceSource,
  matchesAmongFirst,
  matchingInstances,
  type Wanted,
} from "./matching-instances.ts";

/** The sort key of the previous page's last instance. */
export interface InstanceCursor {
  /** The start time with microseconds: `2026-11-30T08:14:56.000123Z`. */
  readonly at: string;
  readonly machineId: string;
  readonly subject: string;
}

export interface InstancePage {
  readonly rows: readonly InstanceRow[];
  /** The cursor for the next page; undefined on the last page. */
  readonly nextCursor: InstanceCursor | undefined;
  /** The number of matches, capped at `countMax`. */
  readonly count: number;
  readonly countMax: number;
  /** Whether more instances need attention than were scanned, so that `count` is a lower bound. */
  readonly more: boolean;
}

const COUNT_MAX = 10_000; // an exact count above this is not worth its cost

const COLUMNS = Prisma.sql`i.machine_id AS "machineId", i.subject, i.chart_id AS "chartId", i.revision, i.status, i.phase, i.states,
  i.correlation_id AS "correlationId", i.started_at AS "startedAt", i.updated_at AS "updatedAt", i.finished_at AS "finishedAt",
  least(i.accepted_at, i.started_at) AS "acceptedAt", i.resumed_at AS "resumedAt", to_char(i.started_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') AS at`;

type Found = Omit<Parameters<typeof describeInstances>[1][number], "machineVersion"> & {
  readonly at: string;
};

/** Placeholder for a version registered after the chart names were read. */
const NO_VERSION = { version: "?", timeBudgetMs: null };

/** List instances by start time, from a cursor. */
export async function listInstances(
  prisma: PrismaClient,
  filter: InstanceFilter,
  page: {
    readonly cursor: InstanceCursor | undefined;
    readonly limit: number;
    readonly order?: InstanceOrder;
    /** Whether to count the matches. Exports pass false, because they need only the rows. */
    readonly counted?: boolean;
  },
): Promise<InstancePage> {
  const { cursor, limit, order = "newest", counted = true } = page;
  const charts = await listChartNames(prisma);
  const source = await chooseSource(prisma, filter, charts);
  const after = cursor && afterCursor(cursor, order);
  const wanted = { columns: COLUMNS, order, limit: limit + 1, after };
  const counting = { columns: Prisma.sql`1`, order, limit: COUNT_MAX + 1, each: true };
  const isKeysAlone = source.keys !== undefined && !source.place && !isConditional(filter);
  const [rows, matching, keys] = await Promise.all([
    readPage(prisma, source, wanted),
    counted && !isKeysAlone ? countUpTo(prisma, cut(matchingInstances(source, counting))) : 0,
    counted && source.keys ? countKeys(prisma, source.keys) : undefined,
  ]);
  const count = isKeysAlone ? (keys?.count ?? 0) : matching;
  const shown = rows.slice(0, limit);
  const last = shown.at(-1);
  const versions = new Map(charts.map((chart) => [chart.chartId, chart]));
  return {
    rows: await describeInstances(
      prisma,
      shown.map(({ at: _at, ...row }) => ({
        ...row,
        machineVersion: versions.get(row.chartId) ?? NO_VERSION,
      })),
    ),
    nextCursor:
      rows.length > limit && last
        ? { at: last.at, machineId: last.machineId, subject: last.subject }
        : undefined,
    count: Math.min(count, COUNT_MAX),
    countMax: COUNT_MAX,
    more: keys?.more ?? false,
  };
}

/** A large group is sorted only if it is too sparse for the next instances in list order to fill the page. */
async function readPage(
  prisma: PrismaClient,
  source: InstanceSource,
  wanted: Wanted,
): Promise<Found[]> {
  if (source.by === "group") {
    const first = await prisma.$queryRaw<Found[]>(matchesAmongFirst(source, wanted));
    if (first.length === wanted.limit) return first;
  }
  return prisma.$queryRaw<Found[]>(matchingInstances(source, wanted));
}

/** Limit the rows to be counted to `COUNT_MAX + 1`, whichever query strategy produced them. */
function cut(rows: Prisma.Sql): Prisma.Sql {
  return Prisma.sql`SELECT FROM (${rows}) AS matching LIMIT ${COUNT_MAX + 1}`;
}
