import type { ClientStore, WaitingCall } from "../../../client/client-store.ts";
import {
  type StoredStatus,
  statusColumnsSql,
  withLatestEffects,
} from "../instances/latest-effects.ts";
import { type LedgerRow, ledgerColumnsSql, readingsOf } from "../instances/read-ledger.ts";
import { SAGA_RECORDS } from "../operations/find-past.ts";
import { RETRYING_WORK, WAITS_OF_INSTANCE } from "../retries/retry-sql.ts";
import type { Sql } from "../sql.ts";
import { cachingChartTraits, type QueryWithTraits } from "./chart-traits-cache.ts";

/** The parameter with the traits of the charts. */
export const TRAITS = "$3::jsonb";

/** The columns of a {@link StatusRow}, for a row `i` of `sagascope.instance`. */
export const STATUS_COLUMNS = `
  ${statusColumnsSql(TRAITS)},
  ARRAY (SELECT DISTINCT split_part(r.ref, '[', 1) FROM (${RETRYING_WORK}) r
         WHERE i.status = 'active' AND r.machine_id = i.machine_id AND r.subject = i.subject ORDER BY 1) AS retries,
  ${WAITS_OF_INSTANCE} AS waits`;

/** An instance's status, with the calls that it is retrying. */
export type StatusRow = StoredStatus & {
  readonly retries: readonly string[];
  readonly waits: readonly WaitingCall[] | null;
};

/** Whether a row `i` of `sagascope.instance` is a saga. */
export const IS_SAGA = `(${TRAITS} -> 'sagas') @> to_jsonb(i.chart_id)`;

/** One statement, so that the status, the snapshot and the ledger agree. */
const READ = `
  SELECT ${ledgerColumnsSql(`CASE WHEN ${IS_SAGA} THEN ${SAGA_RECORDS} END`)}, ${STATUS_COLUMNS}
  FROM sagascope.instance i WHERE i.machine_id = $1 AND i.subject = $2`;

/** {@link ClientStore.readState}. */
export function stateReader(sql: Sql): ClientStore["readState"] {
  const byMachine = new Map<string, QueryWithTraits>();

  return async ({ machineId, subject }) => {
    const withTraits = byMachine.get(machineId) ?? cachingChartTraits(sql);
    byMachine.set(machineId, withTraits);
    const { rows } = await withTraits((traits) =>
      sql.query<LedgerRow & StatusRow>("read state", READ, [machineId, subject, traits]),
    );
    const [row] = rows;
    if (row === undefined) return undefined;
    const sagas = row.records === null ? [] : await readingsOf(sql, [row]);
    const [facts] = await withLatestEffects(sql, [row], async () => sagas);
    return { ...sagas[0], instance: row, shownStatus: facts?.shownStatus, waits: row.waits };
  };
}
