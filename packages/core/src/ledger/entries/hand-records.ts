// An operator's record that an entry was undone by hand. It enters the ledger as the answer `undone`, and needs no dead letter.

import type { JsonValue } from "../../kernel/json.ts";
import { answerOfResolution, type HandRecord, type LedgerEntry } from "../../ports/ledger-entry.ts";
import type { PastCall } from "../../ports/records.ts";
import { waitRevisionsOf } from "../../ports/saga-snapshot.ts";
import type { Evidence } from "./evidence.ts";

/** The name under which an entry's record is stored. A wait has no key, and may take another event after a restart or rewind. */
export function recordNameOf(
  snapshot: unknown,
  { step, key }: Pick<LedgerEntry, "step" | "key">,
): string {
  const revisions = waitRevisionsOf(snapshot as JsonValue) ?? {};
  return key ?? `${step}@${Object.hasOwn(revisions, step) ? revisions[step] : 0}`;
}

/**
 * A key's evidence with its record. Recording also resolves the key's dead letter, so any other state of that dead letter is
 * later than the record, and outranks it.
 *
 * @param calls - of the whole saga
 */
export function withRecord(
  evidence: Evidence,
  { followsCompensation, hasSucceeded }: HandRecord,
  calls: readonly PastCall[],
): Evidence {
  const { key, letter, compensation } = evidence;
  const answer =
    letter?.resolution === "resolved"
      ? undefined
      : (answerOfResolution(letter?.resolution) ?? "undone");
  const isReplayed = calls.some((call) => call.replays && call.stepIdempotencyKey === key);
  return {
    ...evidence,
    answer: answer && { answer, revision: 0, declared: "resolved" },
    // The saga's own compensation has since been passed over without a request.
    compensation: followsCompensation || isReplayed ? compensation : undefined,
    isConfirmed: evidence.isConfirmed || hasSucceeded === true,
    isReused: false,
  };
}
