import { childSagasOf } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { selectsChildren } from "../../../lib/child-filter.ts";
import { createChartCache } from "../charts/chart-cache.ts";
import type { ChartName, InstanceFilter } from "./instance-filter.ts";

const getChildSagas = createChartCache(childSagasOf, []);

/**
 * A condition that row `i` is not a child saga; undefined if the filter includes children, or no machine runs any. A
 * child's subject is an idempotency key of its parent, so no snapshot has to be read. A role that cannot see the parent
 * still gets the child.
 */
export async function readRootCondition(
  prisma: PrismaClient,
  filter: InstanceFilter,
  charts: readonly ChartName[],
): Promise<Prisma.Sql | undefined> {
  if (filter.children !== "hide" || selectsChildren(filter)) return undefined;
  const childSagas = await getChildSagas(
    prisma,
    charts.map(({ chartId }) => chartId),
  );
  const parents = charts.filter(({ chartId }) => childSagas.get(chartId)?.length);
  if (parents.length === 0) return undefined;
  const keys = parents.map(({ machineId }) => `${machineId.replace(/[\\%_]/g, "\\$&")}/%/%/%`);
  const children = [...new Set([...childSagas.values()].flat())];
  return Prisma.sql`NOT (i.machine_id = ANY (${children}::text[])
    AND i.subject LIKE ANY (${[...new Set(keys), "sha256-%"]}::text[]))`;
}
