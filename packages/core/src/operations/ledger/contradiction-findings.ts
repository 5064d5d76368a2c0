import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { contradictionOf } from "../../planner/saga/contradicted-step.ts";
import { hasAcceptedCancellation } from "../../sagas/saga-state.ts";
import { type Finding, finding } from "../findings.ts";

/** Whether a saga would go on, if a provider did not contradict one of its steps. */
export function isHeldBack(read: SagaLedger | undefined): boolean {
  return contradictionFindings(read, "warning").length > 0;
}

/**
 * For a call that was not made because of a contradiction: whether that `stands`, stands in a saga that is `cancelled`, or has
 * been `lifted`. Undefined for any other call.
 */
export function holdOf(
  read: SagaLedger | undefined,
  callId: string,
): "stands" | "cancelled" | "lifted" | undefined {
  const call = read?.records.calls.find(({ id }) => id === callId);
  if (read === undefined || call?.errors.at(-1)?.code !== "STEP_CONTRADICTED") return undefined;
  if (contradictionOf(read.ledger) === undefined) return "lifted";
  return hasAcceptedCancellation(read.instance.snapshot) ? "cancelled" : "stands";
}

/** A finding if a running saga starts no further step. One that is being cancelled only has to end its calls. */
export function contradictionFindings(
  read: SagaLedger | undefined,
  weight: "warning" | "refusal",
): readonly Finding[] {
  if (read?.instance.phase !== "running" || hasAcceptedCancellation(read.instance.snapshot))
    return [];
  const error = contradictionOf(read.ledger);
  return error ? [finding("Evidence", weight, error.message)] : [];
}
