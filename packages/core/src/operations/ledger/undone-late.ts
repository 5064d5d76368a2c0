// A restart relies on a kept step, whose skipped compensation can still succeed afterwards.

import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import { isCompensationWithheld } from "../../planner/saga/withheld-compensation.ts";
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

/** A warning for each step of {@link listUndoneLate}. */
export function undoneLateFindings(read: SagaLedger | undefined): readonly Finding[] {
  const details = listUndoneLate(read).map((entry) => {
    const consequence =
      read && isCompensationWithheld(entry, read.records)
        ? "if it goes on. While its dead letter is open, no second compensation is sent: resolve that only after the saga has ended, or once you have repeated the step by hand"
        : "and would compensate it again under a new key: unless you have repeated the step by hand, first check that its service ignores a second compensation";
    return `step '${entry.step}' is already compensated, but the saga counts it as in effect ${consequence}`;
  });
  return [...new Set(details)].map((detail) => finding("Compensation", "warning", detail));
}
