import type { Chart } from "../../../charts/chart.ts";
import { chartTraitsOf } from "../instances/chart-traits.ts";
import { type ChartVersion, readCharts } from "../instances/read-charts.ts";
import type { Sql } from "../sql.ts";

/** The chart versions that a reader has met, by id. */
interface KnownCharts {
  readonly hashes: ReadonlyMap<number, string>;
  readonly charts: ReadonlyMap<number, Chart>;
  readonly traits: string;
}

const NONE: KnownCharts = {
  hashes: new Map(),
  charts: new Map(),
  traits: chartTraitsOf(new Map()),
};

/** Runs a statement that needs the traits of its instances' charts, and repeats it if one of those is new. */
export type QueryWithTraits = <Row extends { readonly version: ChartVersion | null }>(
  query: (traits: string) => Promise<readonly Row[]>,
) => Promise<{ readonly rows: readonly Row[]; readonly charts: ReadonlyMap<number, Chart> }>;

export function cachingChartTraits(sql: Sql): QueryWithTraits {
  let latest = NONE;

  const withCharts = async (
    known: KnownCharts,
    versions: readonly ChartVersion[],
  ): Promise<KnownCharts> => {
    const [charts, hashes] = [new Map(known.charts), new Map(known.hashes)];
    for (const [id, { chart }] of await readCharts(sql, versions)) charts.set(id, chart);
    for (const { id, hash } of versions) hashes.set(id, hash);
    return { hashes, charts, traits: chartTraitsOf(charts) };
  };

  return async (query) => {
    for (let known = latest; ; ) {
      const rows = await query(known.traits);
      const unknown = new Map(
        rows.flatMap(({ version }) =>
          version && known.hashes.get(version.id) !== version.hash ? [[version.id, version]] : [],
        ),
      );
      if (unknown.size === 0) return { rows, charts: known.charts };
      known = await withCharts(latest, [...unknown.values()]);
      latest = known;
    }
  };
}
