import { Prisma, type PrismaClient } from "@sagascope/database";
import { listChartNames } from "../instances/instance-source.ts";
import { readFamilies } from "../instances/root-condition.ts";

/** What the totals need in order to count each family of sagas once, as the instance list does. */
export interface Roots {
  /** A condition that row `i` is not a child saga. */
  readonly isRoot: Prisma.Sql;
  /** The machines that have lately run only as children. The engine's counters cannot tell single instances apart. */
  readonly childMachines: readonly string[];
  readonly childrenInFlight: number;
}

const SAMPLE_MAX = 20_000;

export async function readRoots(prisma: PrismaClient): Promise<Roots> {
  const families = await readFamilies(prisma, await listChartNames(prisma));
  if (families === undefined)
    return { isRoot: Prisma.sql`true`, childMachines: [], childrenInFlight: 0 };
  const { isRoot, children } = families;
  const [row] = await prisma.$queryRaw<{ started: string[]; childrenInFlight: number }[]>`
    SELECT ARRAY(
             SELECT DISTINCT machine_id
             FROM (SELECT machine_id, subject FROM sagascope.instance ORDER BY started_at DESC LIMIT ${SAMPLE_MAX}) AS i
             WHERE ${isRoot}) AS started,
           (SELECT count(*)::int FROM sagascope.instance i WHERE i.status = 'active' AND NOT (${isRoot})) AS "childrenInFlight"`;
  return {
    isRoot,
    childMachines: children.filter((machineId) => !row?.started.includes(machineId)),
    childrenInFlight: row?.childrenInFlight ?? 0,
  };
}
