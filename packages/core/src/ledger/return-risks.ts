// What a saga would repeat or overlook if it returned to an earlier revision.

import type { JsonValue } from "../kernel/json.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import { findStepCall, reusedKeysOf, runOf } from "../ports/saga-snapshot.ts";
import { findStep, type SagaModel } from "../sagas/saga-model.ts";
import type { SagaLedger } from "./entries/saga-ledger.ts";
import { progressOf } from "./entries/saga-progress.ts";
import { standingOf } from "./ledger-standing.ts";

/**
 * - `later`: it was started after the revision, and may be in effect.
 * - `running`: the revision waits for it, and it may be in effect.
 * - `ahead`: an earlier run made it, it may be in effect, and the revision has yet to reach its step.
 * - `undone`: the revision waits for it or holds its result, and its compensation has been sent since.
 * - `undoing`: the revision waits for its compensation, which may have been made.
 */
export type ReturnRisk = "later" | "running" | "ahead" | "undone" | "undoing";

/** An earlier revision of a saga. */
interface Earlier {
  readonly revision: number;
  readonly phase: string;
  readonly states: readonly string[];
  readonly snapshot: JsonValue;
}

/**
 * The entries that a return puts at risk.
 *
 * @param saga - of the chart that the revision ran on
 */
export function returnRisksOf(
  { instance, records, ledger }: SagaLedger,
  saga: SagaModel,
  earlier: Earlier,
): readonly { readonly entry: LedgerEntry; readonly risk: ReturnRisk }[] {
  const then = { ...earlier, status: "active" };
  const firstCalls = new Map(records.calls.toReversed().map((call) => [call.idempotencyKey, call]));
  const riskOf = (entry: LedgerEntry): ReturnRisk | undefined => {
    const { key = "", compensation, state, answer } = entry;
    const step = findStep(saga, entry.step);
    if (step === undefined || entry.isReadOnly || entry.isMissed) return undefined;
    const progress = progressOf(step, then);
    const firstCall = firstCalls.get(key);
    const mayBeInEffect = standingOf(entry) !== "cleared";
    const isKnown = firstCall
      ? firstCall.revision <= earlier.revision
      : entry.key === findStepCall(earlier.snapshot, step.name)?.requestId;
    if (!isKnown) return mayBeInEffect ? "later" : undefined;
    const wasUndone = compensation !== undefined || state === "undone" || answer === "undone";
    if (progress.isAtCompensation) return wasUndone ? "undoing" : undefined;
    if (progress.hasPassedCompensation) return undefined;
    if (progress.isAtStep || progress.result !== undefined) {
      if (wasUndone) return "undone";
      return progress.isAtStep && mayBeInEffect ? "running" : undefined;
    }
    const isAhead = earlier.phase === "running" && !progress.isSkipped;
    const keepsKey = reusedKeysOf(runOf(instance.snapshot), step.name)?.includes(key);
    return isAhead && mayBeInEffect && !keepsKey ? "ahead" : undefined;
  };
  const listed = ledger.flatMap((entry) => {
    const risk = riskOf(entry);
    return risk ? { entry, risk } : [];
  });
  // Only the snapshot records a request, so the ledger no longer lists one that a restart or a rewind has replaced.
  const unlisted = saga.steps.flatMap((step) => {
    const { call, result, isAtStep, isAtCompensation, hasPassedCompensation } = progressOf(
      step,
      then,
    );
    const key = call?.requestId;
    const isHeld =
      (isAtStep || result !== undefined) && !isAtCompensation && !hasPassedCompensation;
    if (key === undefined || step.isReadOnly || !isHeld || ledger.some((one) => one.key === key))
      return [];
    return {
      entry: { step: step.name, key, state: "unknown", attempts: 1 },
      risk: "undone",
    } as const;
  });
  return [...listed, ...unlisted];
}
