import { parseChart } from "../../charts/parse-chart.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord, SagaRecords } from "../../ports/records.ts";
import { type SagaModel, sagaModelOf } from "../../sagas/saga-model.ts";
import type { OperationDependencies } from "../operation-dependencies.ts";
import { ledgerOf } from "./ledger-of.ts";

/** A saga with everything that the checks of a repair read. A dry run and a diagnosis both check against it. Not masked. */
export interface SagaLedger {
  readonly saga: SagaModel;
  readonly instance: Pick<
    InstanceRecord,
    "machineId" | "subject" | "status" | "phase" | "states" | "snapshot"
  >;
  readonly records: SagaRecords;
  readonly ledger: readonly LedgerEntry[];
}

/** Derive a saga's ledger, and keep what it came from. */
export function sagaLedgerOf(
  saga: SagaModel,
  instance: SagaLedger["instance"],
  records: SagaRecords,
): SagaLedger {
  return { saga, instance, records, ledger: ledgerOf(saga, instance, records) };
}

/**
 * Undefined unless the instance exists and is a saga. Needs none of the saga's code.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function loadSagaLedger(
  { env, lanes, commands, charts }: OperationDependencies,
  key: InstanceKey,
): Promise<SagaLedger | undefined> {
  const instance = (await lanes.load([key], [])).instance(key);
  if (instance === undefined) return undefined;
  const lookup = env.machines.version(instance.machineId, instance.chartId);
  const chart =
    lookup.kind === "found"
      ? lookup.runtime.compiled.chart
      : await charts.findChart(instance.chartId).then((one) => one && parseChart(one.chart));
  const saga = chart && sagaModelOf(chart);
  const past = saga && (await commands.findPast?.(key));
  return saga && past && sagaLedgerOf(saga, instance, past);
}
