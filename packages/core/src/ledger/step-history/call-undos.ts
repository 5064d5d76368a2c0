import { groupBy } from "../../kernel/group-by.ts";
import type { PastCall, PastLetter } from "../../ports/records.ts";
import { skipAnswersOf } from "../../ports/saga-snapshot.ts";
import { hasResult } from "../../sagas/saga-state.ts";
import { type KeyHistory, keyHistoryOf, keyOutcomeOf } from "../key-history.ts";
import { hasServiceResult } from "../key-statements.ts";
import type { Undo } from "./step-decision.ts";
import type { StoredStep, StoredUndos } from "./stored-step.ts";

/** The compensations of a call or item, from the calls' rows. */
export function callUndosOf(stored: StoredStep): StoredUndos {
  const { records, instance, entry, key, kept } = stored;
  const calls = records.calls.filter(({ idempotencyKey }) => idempotencyKey === key);
  // The saga skips the compensation of an entry that was undone by hand, without calling the service.
  const isUnsent = entry.recorded !== undefined && entry.compensation === undefined;
  const undoings = records.calls.filter(
    ({ stepIdempotencyKey, startedAtMs }) =>
      stepIdempotencyKey === key && startedAtMs !== undefined && !isUnsent,
  );
  const undos = [...groupBy(undoings, (call) => call.idempotencyKey)].map(([undoKey, own]) =>
    undoOf(stored, calls, undoKey, own),
  );
  const { isRefused } = keyOutcomeOf(calls);
  const last = calls.at(-1);
  const isSupplied =
    last?.isSupplied || (last?.status === "cancelled" && hasResult(instance.snapshot, entry.step));
  const isPassedOver = last?.answer ?? skipAnswersOf(instance.snapshot)?.[key]?.isStepSkipped;
  // A refusal that follows a skip opens a dead letter. Without one, the operator knew of it, and made up for the step.
  const isMadeUpFor = kept !== undefined || (isSupplied && entry.deadLetterId === undefined);
  return {
    undos,
    isRefused: isRefused && !isMadeUpFor,
    isReliedOn:
      undoings.length > 0
        ? undoings.every(({ revision }) => revision < (last?.revision ?? 0))
        : isSupplied && !isPassedOver,
  };
}

/**
 * @param calls - with the step's key
 * @param own - with the compensation's key
 */
function undoOf(
  stored: StoredStep,
  calls: readonly PastCall[],
  key: string,
  own: readonly PastCall[],
): Undo {
  const history = keyHistoryOf(own);
  const { hasSucceeded, isRefused, mayHaveTakenEffect } = history ?? {};
  const wasOpen = history?.isAccepted || own.some(isInDoubt);
  const isConfirmed = hasSucceeded || (key === stored.confirms && !isRefused);
  const unconfirmed = mayHaveTakenEffect ? (wasOpen ? "open" : "assumed") : "refused";
  const isLate = own.some((call) => call.hasSucceededLate) && !own.some(hasServiceResult);
  const isKeptSince = key !== stored.confirms && wasConfirmedBefore(stored.kept, own);
  // The answer to a repeat may be the stored one of an attempt that preceded the step.
  const mayBeStored = wasOpen && !isLate && isRepeatedAfterStep(calls, own);
  const order = orderOf(calls, own, history);
  const [confirmedAtMs = 0] = own.flatMap(({ lateResponsesAtMs = [] }) => lateResponsesAtMs);
  const isCrossed = !own[0]?.replays && countLateResponses(calls, confirmedAtMs) > 0;
  return {
    key,
    outcome: isConfirmed ? "confirmed" : unconfirmed,
    order: isKeptSince ? "before" : order === "unknown" && mayBeStored ? "overtaken" : order,
    isLate,
    ...(isCrossed && { isCrossed }),
  };
}

/**
 * Whether a compensation was confirmed before an answer. A later confirmation would have opened the dead letter again, unless
 * a further call had its key by then.
 */
function wasConfirmedBefore(answered: PastLetter | undefined, own: readonly PastCall[]): boolean {
  const earlier = own.filter(({ revision }) => revision <= (answered?.revision ?? -1));
  const repeatedAtMs = own[earlier.length]?.startedAtMs ?? Number.POSITIVE_INFINITY;
  const isTooLate =
    countLateResponses(earlier) > 0 && countLateResponses(earlier, repeatedAtMs) === 0;
  return keyOutcomeOf(earlier).hasSucceeded && !isTooLate;
}

function isInDoubt({ status, deaths, errors }: PastCall): boolean {
  return status === "cancelled" || deaths > 0 || errors.some((error) => error.outcomeUnknown);
}

/** Whether a restart has sent the step's key between two calls of a compensation. */
function isRepeatedAfterStep(calls: readonly PastCall[], own: readonly PastCall[]): boolean {
  const [from = 0, to = 0] = [own[0]?.revision, own.at(-1)?.revision];
  return calls.some(({ revision }) => from < revision && revision < to);
}

/**
 * A late response suggests that the step took effect just then. A success that a lookup finds does not, unless another lookup
 * had missed the step since the compensation was sent.
 */
function orderOf(
  calls: readonly PastCall[],
  [first]: readonly PastCall[],
  undo: KeyHistory | undefined,
): Undo["order"] {
  const sentAtMs = undo?.firstSentAtMs ?? 0;
  const count = countLateResponses(calls);
  const countBefore = countLateResponses(calls, sentAtMs);
  if (first?.replays?.isAfterSuccess) {
    // Release 0.6 stored no count. Whatever the clocks say, its replay followed at least one success.
    const known = first.replays.lateResponseCount ?? Math.max(1, countBefore);
    return count > known ? "overtaken" : "after";
  }
  if (calls.some((call) => hasServiceResult(call) && call.revision < (first?.revision ?? 0)))
    return count > countBefore ? "overtaken" : "after";
  const step = keyHistoryOf(calls);
  const wasMissed = step?.statements.some(
    (one) =>
      one.kind === "lookup" &&
      (one.found === "nothing" || one.found === "pending") &&
      (one.atMs ?? 0) > sentAtMs,
  );
  return count > 0 || (wasMissed && step?.isFound) ? "overtaken" : "unknown";
}

/** How many responses had reported a late success of these calls by `untilMs`. */
export function countLateResponses(
  calls: readonly PastCall[],
  untilMs = Number.POSITIVE_INFINITY,
): number {
  return calls
    .flatMap(({ lateResponsesAtMs = [] }) => lateResponsesAtMs)
    .filter((atMs) => atMs <= untilMs).length;
}
