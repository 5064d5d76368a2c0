import { countOpenLetters, listFailureRises } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type pg from "pg";
import type { DatabaseHandles } from "../../access/narrow-database.ts";
import { bucketsOf } from "../overview/overview-range.ts";
import { readRoots } from "../overview/read-roots.ts";
import type { Totals } from "../overview/share-totals.ts";
import { countWorkersAlive } from "../workers/count-workers-alive.ts";
import { hasOnlySources } from "./has-only-sources.ts";

const PROJECTS = `
  SELECT project FROM sagascope.machine UNION SELECT project FROM sagascope.letter_source
  UNION SELECT project FROM sagascope.subscription`;
/** A separate fragment, because a machine-limited role may not read these tables. */
const OF_FEEDS_AND_OBSERVERS =
  "UNION SELECT project FROM sagascope.feed UNION SELECT project FROM sagascope.observer";

const FIND_SERVICE = `
  SELECT FROM sagascope.observer UNION ALL SELECT FROM sagascope.asyncapi_document WHERE kind = 'import' LIMIT 1`;

/** Uses `saga_failure_time_idx`. A failure counts once it is grouped, which tells a saga's from others, and a root's from its children's. */
const COUNT_FAILURES = `
  SELECT count(fingerprint)::int AS count, count(*) > count(fingerprint) AS "isGrouping"
  FROM sagascope.saga_failure WHERE failed_at >= $1`;

/** The sagas that failed in the last 24 hours. */
interface RecentFailures {
  readonly count: number;
  /** Whether further failures wait to be grouped. */
  readonly isGrouping: boolean;
  /** Whether the failure rate of a group has risen. */
  readonly hasRisen: boolean;
}

/** The data for the navigation shell around every page. */
export interface ShellCounts {
  readonly projects: readonly string[];
  readonly instancesActive: number;
  readonly lettersOpen: number;
  readonly failures: RecentFailures;
  readonly workersAlive: number;
  readonly hasOnlySources: boolean;
  /** Whether the map has observed or imported services to draw, and the role may open it. */
  readonly hasServices: boolean;
}

export async function getShellCounts(
  { prisma, pool }: DatabaseHandles,
  isLimitedRole: boolean,
  { share }: Totals,
): Promise<ShellCounts> {
  const listProjects = `${PROJECTS} ${isLimitedRole ? "" : OF_FEEDS_AND_OBSERVERS} ORDER BY project`;
  const [roots, projects, lettersOpen, workersAlive, failures] = await Promise.all([
    share("roots", () => readRoots(prisma)),
    fromPg(pool).query<{ project: string }>("list projects", listProjects),
    countOpenLetters(fromPg(pool)),
    countWorkersAlive(prisma),
    countRecentFailures(pool),
  ]);
  return {
    projects: projects.map(({ project }) => project),
    instancesActive: roots.inFlight,
    lettersOpen,
    failures,
    workersAlive,
    hasOnlySources: await hasOnlySources(pool, isLimitedRole),
    hasServices: !isLimitedRole && (await hasServices(pool)),
  };
}

async function hasServices(pool: pg.Pool): Promise<boolean> {
  return (await fromPg(pool).query("check for services", FIND_SERVICE)).length > 0;
}

async function countRecentFailures(pool: pg.Pool): Promise<RecentFailures> {
  const since = new Date(bucketsOf("24h", new Date()).sinceMs);
  const [row] = await fromPg(pool).query<RecentFailures>("count failures", COUNT_FAILURES, [since]);
  const { count = 0, isGrouping = false } = row ?? {};
  const hasRisen = count > 0 && (await listFailureRises(fromPg(pool))).length > 0;
  return { count, isGrouping, hasRisen };
}
