import { parseChart } from "../../../charts/parse-chart.ts";
import type { SagaReading } from "../../../client/client-store.ts";
import { ledgerOf } from "../../../operations/ledger/ledger-of.ts";
import type { InstanceKey } from "../../../ports/engine-store.ts";
import { sagaModelOf } from "../../../sagas/saga-model.ts";
import type { MemoryDatabase } from "../memory-database.ts";
import { findSagaRecords } from "../operations/find-work.ts";
import { loadWork } from "./load-work.ts";

/** A saga with its unmasked ledger; undefined if the instance does not exist or is not a saga. */
export function readLedger(db: MemoryDatabase, key: InstanceKey): SagaReading | undefined {
  const instance = loadWork(db, [key], []).instance(key);
  const stored = db.charts.rows().find(({ id }) => id === instance?.chartId);
  const saga = stored && sagaModelOf(parseChart(stored.chart));
  return (
    instance && saga && { instance, ledger: ledgerOf(saga, instance, findSagaRecords(db, key)) }
  );
}
