import type { Chart } from "../../../charts/chart.ts";
import type { ClientStore } from "../../../client/client-store.ts";
import { shownStatusOf } from "../../../kernel/display-status.ts";
import { chartTraitsOf } from "../instances/chart-traits.ts";
import { displayStatusSql } from "../instances/display-status-sql.ts";
import { readCharts } from "../instances/read-charts.ts";
import { type LedgerRow, ledgerColumnsSql, readingsOf } from "../instances/read-ledger.ts";
import { remainsSql, type WithStoredRemains, withRemains } from "../instances/read-remains.ts";
import { shownAsSql } from "../instances/stop-sql.ts";
import { SAGA_RECORDS } from "../operations/find-past.ts";
import { RETRYING_WORK } from "../retries/retry-sql.ts";
import type { Sql } from "../sql.ts";

const TRAITS = "$3::jsonb";

/** One statement, so that the status, the snapshot and the ledger agree. */
const READ = `
  SELECT ${ledgerColumnsSql(`CASE WHEN (${TRAITS} -> 'sagas') @> to_jsonb(i.chart_id) THEN ${SAGA_RECORDS} END`)},
         ${displayStatusSql(TRAITS)} AS "displayStatus", ${remainsSql(TRAITS)} AS remains, ${shownAsSql(TRAITS)} AS "shownAs",
         ARRAY (SELECT r.ref FROM (${RETRYING_WORK}) r
                WHERE i.status = 'active' AND r.machine_id = i.machine_id AND r.subject = i.subject LIMIT 1) AS retries
  FROM sagascope.instance i WHERE i.machine_id = $1 AND i.subject = $2`;

type Row = LedgerRow & WithStoredRemains & { readonly retries: readonly string[] };

/** The chart versions of a machine that a client has met, by id. */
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

/** {@link ClientStore.readState}. The statement needs the traits of the instance's chart, and is repeated if that is new. */
export function stateReader(sql: Sql): ClientStore["readState"] {
  const byMachine = new Map<string, KnownCharts>();

  const withChart = async (known: KnownCharts, { version }: Row): Promise<KnownCharts> => {
    const charts = new Map(known.charts);
    for (const [id, { chart }] of await readCharts(sql, [version])) charts.set(id, chart);
    const hashes = new Map(known.hashes).set(version.id, version.hash);
    return { hashes, charts, traits: chartTraitsOf(charts) };
  };

  return async ({ machineId, subject }) => {
    for (let known = byMachine.get(machineId) ?? NONE; ; ) {
      const [row] = await sql.query<Row>("read state", READ, [machineId, subject, known.traits]);
      if (row === undefined) return undefined;
      if (known.hashes.get(row.version.id) !== row.version.hash) {
        known = await withChart(byMachine.get(machineId) ?? known, row);
        byMachine.set(machineId, known);
        continue;
      }
      const sagas = row.records === null ? [] : await readingsOf(sql, [row]);
      const [facts] = await withRemains(sql, [row], async () => sagas);
      return { ...sagas[0], instance: row, shownStatus: facts && shownStatusOf(facts) };
    }
  };
}
