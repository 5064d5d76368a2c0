import type { Chart } from "../../../charts/chart.ts";
import { parseChart } from "../../../charts/parse-chart.ts";
import type { Sql } from "../sql.ts";

/** The columns of `sagascope.machine_version` that make a {@link ChartVersion}. */
export const VERSION_COLUMNS = "id, version, machine_id || ' ' || content_hash AS hash";

export interface ChartVersion {
  readonly id: number;
  readonly version: string;
  readonly hash: string;
}

/** A chart that has not been parsed. */
export interface StoredChart {
  readonly id: number;
  readonly chart: unknown;
}

const LIST_CHARTS = "SELECT id, chart FROM sagascope.machine_version WHERE id = ANY ($1::int[])";

const CHARTS_MAX = 2_000;
const READ_CHARTS =
  "SELECT machine_id || ' ' || content_hash AS hash, chart FROM sagascope.machine_version WHERE id = ANY ($1)";

/** A cache of parsed charts, keyed by machine and content hash because chart ids differ between databases. */
const chartsByKey = new Map<string, Chart>();

/** The parsed charts of these versions, by id. */
export async function readCharts(
  sql: Sql,
  versions: readonly ChartVersion[],
): Promise<ReadonlyMap<number, { readonly version: string; readonly chart: Chart }>> {
  const charts = new Map(versions.map(({ hash }) => [hash, chartsByKey.get(hash)]));
  const missing = versions.filter(({ hash }) => !charts.get(hash)).map(({ id }) => id);
  if (missing.length > 0) {
    const rows = await sql.query<{ hash: string; chart: unknown }>("read charts", READ_CHARTS, [
      missing,
    ]);
    if (chartsByKey.size > CHARTS_MAX) chartsByKey.clear();
    for (const { hash, chart } of rows) {
      const parsed = parseChart(chart);
      charts.set(hash, parsed);
      chartsByKey.set(hash, parsed);
    }
  }
  return new Map(
    versions.flatMap(({ id, version, hash }) => {
      const chart = charts.get(hash);
      return chart === undefined ? [] : [[id, { version, chart }] as const];
    }),
  );
}

/** The charts of these versions, as they are stored. */
export function listStoredCharts(
  sql: Sql,
  ids: readonly number[],
): Promise<readonly StoredChart[]> {
  return sql.query<StoredChart>("list charts", LIST_CHARTS, [ids]);
}
