import type { SagaReading } from "../../../client/client-store.ts";
import { ledgerOf } from "../../../operations/ledger/ledger-of.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { sagaModelOf } from "../../../sagas/saga-model.ts";
import { SAGA_RECORDS, type SagaRecordsRow, toSagaRecords } from "../operations/find-past.ts";
import type { Sql } from "../sql.ts";
import { type ChartVersion, readCharts, VERSION_COLUMNS } from "./read-charts.ts";

/** One statement, so that the snapshot and the calls agree. Otherwise a call that has just returned would look skipped. */
const READ = `
  SELECT i.status, i.phase, i.states, i.snapshot, ${SAGA_RECORDS} AS records,
         (SELECT to_json(v) FROM (SELECT ${VERSION_COLUMNS} FROM sagascope.machine_version WHERE id = i.chart_id) v) AS version
  FROM sagascope.instance i WHERE i.machine_id = $1 AND i.subject = $2`;

type Row = SagaReading["instance"] & {
  readonly records: SagaRecordsRow;
  readonly version: ChartVersion;
};

/** A saga with its unmasked ledger; undefined if the instance does not exist or is not a saga. */
export async function readLedger(
  sql: Sql,
  { machineId, subject }: InstanceKey,
): Promise<SagaReading | undefined> {
  const [row] = await sql.query<Row>("read ledger", READ, [machineId, subject]);
  if (row === undefined) return undefined;
  const { records, version, ...instance } = row;
  const chart = (await readCharts(sql, [version])).get(version.id)?.chart;
  const saga = chart && sagaModelOf(chart);
  return saga && { instance, ledger: ledgerOf(saga, instance, toSagaRecords(records)) };
}
