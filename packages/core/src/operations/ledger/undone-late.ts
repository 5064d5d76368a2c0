// A restart relies on a kept step, whose skipped compensation can still succeed afterwards.

import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { type Finding, finding } from "../findings.ts";
import type { SagaLedger } from "./saga-ledger.ts";
import { progressOf } from "./saga-progress.ts";

/** The entries that a running saga counts on, although their services have confirmed a compensation. */
export function listUndoneLate(read: SagaLedger | undefined): readonly LedgerEntry[] {
  if (read?.instance.phase !== "running") return [];
  const { saga, instance, ledger, records } = read;
  const reports = records.letters.filter(({ errorName }) => errorName === LATE_COMPENSATION);
  const reached = saga.steps.filter((step) => {
    const { isAtStep, result } = progressOf(step, instance);
    return isAtStep || result !== undefined;
  });
  return ledger.filter(
    ({ step, isSuperseded, deadLetterId }) =>
      !isSuperseded &&
      reports.some(({ id }) => id === deadLetterId) &&
      reached.some(({ name }) => name === step),
  );
}

/** A warning for each step of these entries from {@link listUndoneLate}. */
export function undoneLateFindings(entries: readonly LedgerEntry[]): readonly Finding[] {
  return [...new Set(entries.map(({ step }) => step))].map((step) =>
    finding(
      "Compensation",
      "warning",
      `step '${step}' is already compensated, but the saga counts it as in effect, and would compensate it again under a new key: first check that its service ignores a second compensation`,
    ),
  );
}
