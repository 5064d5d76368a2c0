import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord, SagaRecords } from "../../ports/records.ts";
import type { SagaModel } from "../../sagas/saga-model.ts";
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

/**
 * Derive a saga's ledger, and keep what it came from.
 *
 * @param mayRemain - `stepsThatMayRemain` of the machine's current chart, which also holds for older ones
 */
export function sagaLedgerOf(
  saga: SagaModel,
  instance: SagaLedger["instance"],
  records: SagaRecords,
  mayRemain: readonly string[] = [],
): SagaLedger {
  const ledger = ledgerOf(saga, instance, records).map(
    (entry): LedgerEntry =>
      entry.isIrreversible && mayRemain.includes(entry.step)
        ? { ...entry, mayRemain: true }
        : entry,
  );
  return { saga, instance, records, ledger };
}
