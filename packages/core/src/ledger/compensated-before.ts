// A rewind can give a saga back the result of a step that it has compensated since.

import type { JsonValue } from "../kernel/json.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { PastCall } from "../ports/records.ts";
import { waitRevisionsOf } from "../ports/saga-snapshot.ts";
import { findStep, type SagaModel } from "../sagas/saga-model.ts";
import { ownerOfCall } from "./entries/ledger-of.ts";
import { undoesMissedEvent } from "./entries/missed-evidence.ts";
import { progressOf, type SagaPosition } from "./entries/saga-progress.ts";

/**
 * Whether a saga that turned back now would compensate this entry, although an earlier compensation has, or may have, undone it.
 * That never holds for a `recorded` entry, because workers skip its compensation.
 *
 * @param calls - the saga's own calls
 */
export function wasCompensatedBefore(
  saga: SagaModel,
  instance: SagaPosition,
  calls: readonly PastCall[],
  entry: LedgerEntry,
): boolean {
  const step = findStep(saga, entry.step);
  if (step?.compensation === undefined || entry.isSuperseded || entry.recorded) return false;
  const { result } = progressOf(step, instance);
  if (result === undefined) return false;
  const { item, state, answer, compensation, child } = entry;
  // The compensation of a `forEach` leaves out the failed items that it has tolerated.
  if (step.tolerate && item !== undefined && Object(Object(result)[item]).status !== "succeeded")
    return false;
  if (child !== undefined) return child.phase !== "completed" && compensation !== undefined;
  if (step.kind === "wait") {
    // A wait has no key, so its ledger entry lacks the compensations that the snapshot does not record.
    const takenAt = waitRevisionsOf(instance.snapshot as JsonValue)?.[step.name] ?? 0;
    return calls.some((call) => {
      const owner = ownerOfCall(saga, call);
      const isOurs = owner.isCompensation && owner.step === step.name && !undoesMissedEvent(call);
      return isOurs && call.revision > takenAt;
    });
  }
  if (state === "undone" || answer === "undone") return true;
  return compensation !== undefined && state !== "applied" && answer === undefined;
}
