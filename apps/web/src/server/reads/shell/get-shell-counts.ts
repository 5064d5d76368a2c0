import { countOpenLetters } from "@sagascope/core/internal";
import { fromPg } from "@sagascope/core/postgres";
import type { PrismaClient } from "@sagascope/database";
import type pg from "pg";
import { countWorkersAlive } from "../workers/count-workers-alive.ts";
import { hasOnlySources } from "./has-only-sources.ts";

const PROJECTS = `
  SELECT project FROM sagascope.machine UNION SELECT project FROM sagascope.letter_source
  UNION SELECT project FROM sagascope.subscription`;
/** The projects of feeds. A separate fragment, because a machine-limited role may not read the feed table. */
const OF_FEEDS = "UNION SELECT project FROM sagascope.feed";

/** The data for the navigation shell around every page. */
export interface ShellCounts {
  readonly projects: readonly string[];
  readonly instancesActive: number;
  readonly lettersOpen: number;
  readonly workersAlive: number;
  readonly hasOnlySources: boolean;
}

export async function getShellCounts(
  {
    prisma,
    pool,
  }: {
    readonly prisma: PrismaClient;
    readonly pool: pg.Pool;
  },
  isLimitedRole: boolean,
): Promise<ShellCounts> {
  const listProjects = `${PROJECTS} ${isLimitedRole ? "" : OF_FEEDS} ORDER BY project`;
  const [instancesActive, projects, lettersOpen, workersAlive] = await Promise.all([
    prisma.instance.count({ where: { status: "active" } }),
    fromPg(pool).query<{ project: string }>("list projects", listProjects),
    countOpenLetters(fromPg(pool)),
    countWorkersAlive(prisma),
  ]);
  return {
    projects: projects.map(({ project }) => project),
    instancesActive,
    lettersOpen,
    workersAlive,
    hasOnlySources: await hasOnlySources(pool, isLimitedRole),
  };
}
