// An operator's record that an entry was undone by hand. It enters the ledger as the answer `undone`, and needs no dead letter.

import type { JsonValue } from "../../kernel/json.ts";
import type { HandRecord } from "../../ports/hand-record.ts";
import { answerOfResolution, type LedgerEntry } from "../../ports/ledger-entry.ts";
import type { PastCall } from "../../ports/records.ts";
import { waitRevisionsOf } from "../../ports/saga-snapshot.ts";
import type { Evidence } from "./evidence.ts";

/**
 * The name under which an entry's `HandRecord` is stored: the entry's idempotency key. A wait has no key, and may take another
 * event after a restart or rewind, so its name is the step and the revision at which it took the event.
 */
export function recordNameOf(
  snapshot: unknown,
  { step, key }: Pick<LedgerEntry, "step" | "key">,
): string {
  const revisions = waitRevisionsOf(snapshot as JsonValue) ?? {};
  return key ?? `${step}@${Object.hasOwn(revisions, step) ? revisions[step] : 0}`;
}

/**
 * Apply an operator's `HandRecord` to the evidence about a key. Recording also resolves the key's dead letter as `undone`, so a
 * dead letter in any other state has changed since, and takes precedence.
 *
 * @param calls - all calls of the saga, not only those with this key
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
    // A compensation after the record was skipped without calling the service, so it is no evidence unless an operator replayed
    // it.
    compensation: followsCompensation || isReplayed ? compensation : undefined,
    isConfirmed: evidence.isConfirmed || hasSucceeded === true,
    isReused: false,
  };
}
