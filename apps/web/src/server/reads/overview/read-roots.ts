import { Prisma, type PrismaClient } from "@sagascope/database";
import { listChartNames } from "../instances/instance-source.ts";
import { readFamilies } from "../instances/root-condition.ts";

/** What the totals need in order to count each family of sagas once, as the instance list does. */
export interface Roots {
  /** A condition that row `i` is not a child saga. */
  readonly isRoot: Prisma.Sql;
  /** The machines that have lately run only as children. The engine's counters cannot tell single instances apart. */
  readonly childMachines: readonly string[];
  readonly inFlight: number;
}

const SAMPLE_MAX = 20_000;

export async function readRoots(prisma: PrismaClient): Promise<Roots> {
  const families = await readFamilies(prisma, await listChartNames(prisma));
  const { isRoot = Prisma.sql`true`, children = [] } = families ?? {};
  // The subtraction reads only the children's rows, and counts the others in `instance_active_idx`.
  const [row] = await prisma.$queryRaw<{ started: string[]; inFlight: number }[]>`
    SELECT ARRAY(
             SELECT DISTINCT machine_id
             FROM (SELECT machine_id, subject FROM sagascope.instance ORDER BY started_at DESC LIMIT ${families ? SAMPLE_MAX : 0}) AS i
             WHERE ${isRoot}) AS started,
           (SELECT count(*)::int FROM sagascope.instance WHERE status = 'active')
           - (SELECT count(*)::int FROM sagascope.instance i WHERE i.status = 'active' AND NOT (${isRoot})) AS "inFlight"`;
  return {
    isRoot,
    childMachines: children.filter((machineId) => !row?.started.includes(machineId)),
    inFlight: row?.inFlight ?? 0,
  };
}
