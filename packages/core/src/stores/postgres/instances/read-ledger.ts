import type { SagaReading } from "../../../client/client-store.ts";
import { type SagaLedger, sagaLedgerOf } from "../../../ledger/entries/saga-ledger.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import type { ChildLedger } from "../../../ports/ledger-entry.ts";
import { sagaModelOf } from "../../../sagas/saga-model.ts";
import { SAGA_RECORDS, type SagaRecordsRow, toSagaRecords } from "../operations/find-past.ts";
import type { Sql } from "../sql.ts";
import { type ChartVersion, readCharts, VERSION_COLUMNS } from "./read-charts.ts";

/** One statement, so that the snapshot and the calls agree. Otherwise a call that has just returned would look skipped. */
export const ledgerColumnsSql = (records = SAGA_RECORDS): string => `
  i.machine_id AS "machineId", i.subject, i.status, i.phase, i.states, sagascope.whole(i.snapshot) AS snapshot, ${records} AS records,
  (SELECT to_json(v) FROM (SELECT ${VERSION_COLUMNS} FROM sagascope.machine_version WHERE id = i.chart_id) v) AS version,
  (SELECT to_json(m.may_remain) FROM sagascope.machine m WHERE m.machine_id = i.machine_id) AS "mayRemain"`;

const COLUMNS = ledgerColumnsSql();

const READ = `SELECT ${COLUMNS} FROM sagascope.instance i WHERE i.machine_id = $1 AND i.subject = $2`;

const READ_MANY = `
  SELECT ${COLUMNS} FROM unnest($1::text[], $2::text[]) AS k (machine_id, subject)
  CROSS JOIN LATERAL (
    SELECT * FROM sagascope.instance WHERE machine_id = k.machine_id AND subject = k.subject LIMIT 1) i`;

/** A row of {@link ledgerColumnsSql}. */
export type LedgerRow = SagaReading["instance"] &
  InstanceKey & {
    readonly records: SagaRecordsRow;
    readonly version: ChartVersion;
    readonly mayRemain: readonly string[] | null;
  };

/** Whose `compensate: false` and `readOnly` count: also the current code's, or only those of each instance's chart. */
type Declarations = "current" | "stored";

type Reading = SagaReading & SagaLedger & InstanceKey;

/** A saga with its family's unmasked ledger; undefined if the instance does not exist or is not a saga. */
export async function readLedger(
  sql: Sql,
  { machineId, subject }: InstanceKey,
): Promise<Reading | undefined> {
  const rows = await sql.query<LedgerRow>("read ledger", READ, [machineId, subject]);
  return (await readingsOf(sql, rows))[0];
}

/** Like {@link readLedger}, in one statement for each level of the families. Omits what is not a saga. */
export async function readLedgers(
  sql: Sql,
  keys: readonly InstanceKey[],
  declarations: Declarations = "current",
): Promise<readonly Reading[]> {
  if (keys.length === 0) return [];
  const values = [keys.map(({ machineId }) => machineId), keys.map(({ subject }) => subject)];
  const rows = await sql.query<LedgerRow>("read child ledgers", READ_MANY, values);
  return readingsOf(sql, rows, declarations);
}

/** The ledgers of those rows that are sagas. */
export async function readingsOf(
  sql: Sql,
  rows: readonly LedgerRow[],
  declarations: Declarations = "current",
): Promise<readonly Reading[]> {
  const charts = await readCharts(sql, [
    ...new Map(rows.map(({ version }) => [version.id, version])).values(),
  ]);
  const children = await readChildren(
    sql,
    rows.map(({ records }) => records),
    declarations,
  );
  return rows.flatMap(({ records: row, version, mayRemain, ...instance }) => {
    const chart = charts.get(version.id)?.chart;
    const saga = chart && sagaModelOf(chart);
    if (saga === undefined) return [];
    const { machineId, subject } = instance;
    const records = { ...toSagaRecords(row), children };
    const current = declarations === "current" && mayRemain ? mayRemain : [];
    return { ...sagaLedgerOf(saga, instance, records, current), machineId, subject, instance };
  });
}

/** One statement for each level of the family. */
async function readChildren(
  sql: Sql,
  parents: readonly SagaRecordsRow[],
  declarations: Declarations,
): Promise<ReadonlyMap<string, ChildLedger>> {
  const linked = parents.flatMap(({ calls }) => calls.flatMap(({ child }) => child ?? []));
  const machines = new Map(linked.map(({ subject, machineId }) => [subject, machineId]));
  const readings = await readLedgers(
    sql,
    [...machines].map(([subject, machineId]) => ({ machineId, subject })),
    declarations,
  );
  return new Map(
    readings.map(({ machineId, subject, instance: { phase }, ledger }) => [
      subject,
      { machineId, subject, phase, ledger },
    ]),
  );
}
