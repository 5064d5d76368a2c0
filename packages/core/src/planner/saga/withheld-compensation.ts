import { LATE_COMPENSATION } from "../../dead-letters/saga-errors.ts";
import { findKeyHistory } from "../../ports/key-history.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { SagaRecords } from "../../ports/records.ts";

/**
 * Whether a restarted saga leaves out an entry's compensating call, because an open dead letter reports that an earlier
 * one has succeeded. The worker obeys this, and dry runs predict with it.
 *
 * The step may be in effect again if an operator has repeated it by hand and resolved that dead letter, or if its key
 * was sent after a lookup had found nothing.
 */
export function isCompensationWithheld(
  { key, deadLetterId, child }: LedgerEntry,
  records: SagaRecords,
): boolean {
  const letter = records.letters.find(({ id }) => id === deadLetterId);
  if (child || letter?.errorName !== LATE_COMPENSATION || letter.resolution !== null) return false;
  const history = findKeyHistory(records, key);
  return history !== undefined && history.finding !== "nothing";
}
