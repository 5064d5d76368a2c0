import { childSagasOf, hasKey, parentOfRow } from "@sagascope/core/internal";
import { Prisma, type PrismaClient } from "@sagascope/database";
import { selectsChildren } from "../../../lib/child-filter.ts";
import { createChartCache } from "../charts/chart-cache.ts";
import type { ChartName, InstanceFilter } from "./instance-filter.ts";

const getChildSagas = createChartCache(childSagasOf, []);

/** Which machines run child sagas, and which are run as such. */
export interface Families {
  readonly parents: readonly string[];
  readonly children: readonly string[];
  /**
   * A condition that row `i` is not a child saga. A child's subject is an idempotency key of its parent, so no snapshot has
   * to be read. A role that cannot see the parent still gets the child.
   */
  readonly isRoot: Prisma.Sql;
}

/** Undefined if none of the charts runs a child. */
export async function readFamilies(
  prisma: PrismaClient,
  charts: readonly Pick<ChartName, "chartId" | "machineId">[],
): Promise<Families | undefined> {
  const childSagas = await getChildSagas(
    prisma,
    charts.map(({ chartId }) => chartId),
  );
  const parents = [
    ...new Set(
      charts.flatMap(({ chartId, machineId }) =>
        childSagas.get(chartId)?.length ? machineId : [],
      ),
    ),
  ];
  if (parents.length === 0) return undefined;
  const keys = parents.map((machineId) => `${machineId.replace(/[\\%_]/g, "\\$&")}/%/%/%`);
  const children = [...new Set([...childSagas.values()].flat())];
  const isRoot = Prisma.sql`NOT (i.machine_id = ANY (${children}::text[])
    AND i.subject LIKE ANY (${[...keys, "sha256-%"]}::text[]))`;
  return { parents, children, isRoot };
}

/** {@link Families.isRoot}; undefined if the filter includes children, or no machine runs any. */
export async function readRootCondition(
  prisma: PrismaClient,
  filter: InstanceFilter,
  charts: readonly ChartName[],
): Promise<Prisma.Sql | undefined> {
  if (filter.children !== "hide" || selectsChildren(filter)) return undefined;
  return (await readFamilies(prisma, charts))?.isRoot;
}

/** A condition that row `i` has no parent that meets `condition`, which is itself written for a row `i`. */
export function isTopmost(condition: Prisma.Sql): Prisma.Sql {
  return Prisma.sql`NOT EXISTS (
    SELECT FROM (
      SELECT above.* FROM (
        SELECT ${Prisma.raw(parentOfRow("own"))} AS parent FROM sagascope.instance own
        WHERE own.machine_id = i.machine_id AND own.subject = i.subject OFFSET 0) link
      JOIN sagascope.instance above ON ${Prisma.raw(hasKey("above", "link.parent"))} OFFSET 0) AS i
    WHERE ${condition})`;
}
