// What a provider may still say, or has since said, about a step that its saga has left.

import type { JsonValue } from "../../kernel/json.ts";
import { parentOf } from "../../ports/child-calls.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { pendingTimesOf } from "../../ports/pending-calls.ts";
import type { SagaRecords } from "../../ports/records.ts";
import { reliesOnOperator, runOf } from "../../ports/saga-snapshot.ts";
import { SAGA_STATES } from "../../sagas/saga-names.ts";
import { decideStep } from "../step-history/step-decision.ts";
import { stepHistoryOf } from "../step-history/step-history.ts";
import type { SagaPosition } from "./saga-progress.ts";

/** A function that marks an entry as pending while a follow-up asks about its step or its compensation. */
export function markFollowUps({
  calls,
  followUps = [],
}: SagaRecords): (entry: LedgerEntry) => LedgerEntry {
  const byKey = new Map(followUps.map(({ key, pending }) => [key, pending]));
  const marks = new Map<string | undefined, Pick<LedgerEntry, "pending" | "followed">>();
  for (const { idempotencyKey, stepIdempotencyKey, notes } of byKey.size > 0 ? calls : []) {
    const acceptance = notes?.findLast(({ kind }) => kind === "accepted");
    if (!byKey.has(idempotencyKey) || acceptance === undefined) continue;
    const sinceMs = Date.parse(acceptance.at);
    const untilMs = Math.max(sinceMs, byKey.get(idempotencyKey)?.sinceMs ?? 0);
    marks.set(stepIdempotencyKey ?? idempotencyKey, {
      pending: pendingTimesOf({ sinceMs, untilMs }),
      followed: stepIdempotencyKey === undefined ? "step" : "compensation",
    });
  }
  return (entry) => {
    const mark = entry.pending ? undefined : marks.get(entry.key);
    return mark ? { ...entry, ...mark } : entry;
  };
}

/** Mark an entry that a running or completed saga counts on, although its provider says otherwise, or an operator has undone it by hand. */
export function markContradiction(
  { status, states, snapshot: stored }: SagaPosition,
  records: SagaRecords,
  entry: LedgerEntry,
): LedgerEntry {
  const snapshot = stored as JsonValue;
  // A completed saga without a parent has no further step to block, so an undo by hand is no contradiction there.
  const isRecorded = entry.recorded && (status === "active" || parentOf(snapshot) !== undefined);
  const isReported = !entry.recorded && entry.deadLetterId && reliesOnOperator(runOf(snapshot));
  if (!isRecorded && !isReported) return entry;
  if (status !== "active" && !states.includes(SAGA_STATES.completed)) return entry;
  const history = stepHistoryOf({ instance: { status, snapshot }, records }, entry);
  return decideStep(history).isContradicted ? { ...entry, isContradicted: true } : entry;
}
