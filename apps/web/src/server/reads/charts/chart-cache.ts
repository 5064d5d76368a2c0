import { type Chart, parseChart } from "@sagascope/core/charts";
import type { PrismaClient } from "@sagascope/database";

const CHARTS_MAX = 2_000;

/**
 * Cache what `derive` computes from a chart version. The cache key includes the content hash, because after a failover
 * or a restore the same id can refer to a different chart.
 *
 * @param fallback - the value for a chart that cannot be read; without it, the lookup throws
 * @returns a lookup by chart ids, whose result omits unknown ids
 */
export function createChartCache<Value>(derive: (chart: Chart) => Value, fallback?: Value) {
  const read = (chart: unknown): Value => {
    try {
      return derive(parseChart(chart));
    } catch (error) {
      if (fallback === undefined) throw error;
      return fallback;
    }
  };
  const byHash = new Map<string, Value>();
  return async (
    prisma: PrismaClient,
    chartIds: Iterable<number>,
  ): Promise<ReadonlyMap<number, Value>> => {
    const found = new Map<number, Value>();
    const wanted = [...new Set(chartIds)];
    if (wanted.length === 0) return found;
    const versions = await prisma.machineVersion.findMany({
      where: { id: { in: wanted } },
      select: { id: true, contentHash: true },
    });
    for (const { id, contentHash } of versions) {
      const value = byHash.get(`${id} ${contentHash}`);
      if (value !== undefined) found.set(id, value);
    }
    if (found.size === versions.length) return found;
    const missing = await prisma.machineVersion.findMany({
      where: { id: { in: wanted.filter((id) => !found.has(id)) } },
      select: { id: true, contentHash: true, chart: true },
    });
    if (byHash.size + missing.length > CHARTS_MAX) byHash.clear();
    for (const { id, contentHash, chart } of missing) {
      const value = read(chart);
      byHash.set(`${id} ${contentHash}`, value);
      found.set(id, value);
    }
    return found;
  };
}
