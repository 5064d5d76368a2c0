import { isSaga } from "../../../client/instance-outcome.ts";
import { maskKeptErrors } from "../../../instances/actors/error-masks.ts";
import { redactWhatFits } from "../../../kernel/redaction/redact-what-fits.ts";
import { maskLedger } from "../../../ledger/entries/ledger-of.ts";
import { withLettersOfCauses } from "../../../ledger/ledger-standing.ts";
import type { OperatorNote } from "../../../operations/notes.ts";
import type { LedgerEntry } from "../../../ports/ledger-entry.ts";
import { readDisplayRedaction } from "../projects/read-redaction.ts";
import type { Sql } from "../sql.ts";
import { findInstance, type InstanceView } from "./find-instance.ts";
import { listInstanceNotes } from "./instance-notes.ts";
import { readLedger } from "./read-ledger.ts";

/** An instance whose context, ledger and notes are masked. */
export interface ShownInstance extends Omit<InstanceView, "snapshot" | "context"> {
  readonly context: unknown;
  readonly ledger?: readonly LedgerEntry[] | undefined;
  /** Absent from the answers of consoles before 0.12.0. */
  readonly notes?: readonly OperatorNote[];
}

/** Read an instance for display; undefined if it does not exist. */
export async function findShownInstance(
  sql: Sql,
  machineId: string,
  subject: string,
): Promise<ShownInstance | undefined> {
  const found = await findInstance(sql, machineId, subject);
  if (found === undefined) return undefined;
  const { snapshot, context, ...instance } = found;
  const redactor = (await readDisplayRedaction(sql)).of(machineId);
  const saga = isSaga(snapshot) ? await readLedger(sql, found) : undefined;
  return {
    ...instance,
    context: redactWhatFits(redactor, maskKeptErrors(context, snapshot)).value,
    notes: await listInstanceNotes(sql, machineId, subject),
    ...(saga && {
      ledger: maskLedger(withLettersOfCauses(saga.ledger), redactor, saga.instance.snapshot),
    }),
  };
}
