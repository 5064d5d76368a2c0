import { LATE_COMPENSATION, LATE_SUCCESS_AFTER_UNDO } from "../../dead-letters/saga-errors.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { PastLetter } from "../../ports/records.ts";

/** Whether an operator has answered `undone`, even if a late success has since reopened the dead letter. */
export function wasUndoneByHand(entry: LedgerEntry | undefined): boolean {
  return (
    entry?.recorded !== undefined ||
    entry?.answer === "undone" ||
    entry?.error?.name === LATE_SUCCESS_AFTER_UNDO
  );
}

/**
 * Whether a replay or an operator has undone a dead letter's step. The ledger cannot tell which, because the answer
 * `undone` is stored as `compensated` if the key has been used again; see `planResolution`.
 */
export function wasUndoneThroughLetter(
  letter: Partial<Pick<PastLetter, "resolution" | "errorName">> | undefined,
): boolean {
  return letter?.resolution === "compensated" && letter.errorName !== LATE_COMPENSATION;
}
