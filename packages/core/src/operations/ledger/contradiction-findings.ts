import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { findContradicted } from "../../ledger/ledger-standing.ts";
import { contradictionOf } from "../../planner/saga/contradicted-step.ts";
import { groupRefOf, itemIndexOf } from "../../ports/item-groups.ts";
import { hasAcceptedCancellation } from "../../sagas/saga-state.ts";
import { type Finding, finding } from "../findings.ts";

/** Whether a saga would go on, if a provider did not contradict one of its steps. */
export function isHeldBack(read: SagaLedger | undefined): boolean {
  return contradictionFindings(read, "warning").length > 0;
}

/**
 * Why a call was withheld because an earlier step is contradicted. `stands`: the contradiction still applies. `recorded`: the
 * earlier step was undone by hand. `cancelled`: it still applies, but the saga is cancelled. `lifted`: it no longer applies.
 * Undefined for any other call.
 */
export function holdOf(
  read: SagaLedger | undefined,
  callId: string,
): "stands" | "recorded" | "cancelled" | "lifted" | undefined {
  const call = read?.records.calls.find(({ id }) => id === callId);
  if (read === undefined || call?.errors.at(-1)?.code !== "STEP_CONTRADICTED") return undefined;
  const entry = findContradicted(read.ledger)?.entry;
  if (entry === undefined) return "lifted";
  if (hasAcceptedCancellation(read.instance.snapshot)) return "cancelled";
  return entry.recorded ? "recorded" : "stands";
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

/**
 * A warning if an operator supplies the result of a step that is known to have had no effect, or that a child saga has yet
 * to decide. No dead letter follows in either case.
 *
 * @param ref - of a call or item; for a request, the name of its step
 */
export function suppliedResultFindings(
  read: SagaLedger | undefined,
  ref: string,
): readonly Finding[] {
  const [name, index] = [groupRefOf(ref), itemIndexOf(ref)];
  const entry = read?.ledger.findLast(
    ({ step, item, isSuperseded }) => step === name && item === index && !isSuperseded,
  );
  if (entry === undefined || entry.isReadOnly) return [];
  const warning = (detail: string): readonly Finding[] => [finding("Evidence", "warning", detail)];
  if (entry.child?.phase === "running")
    return warning(
      `the saga goes on as if '${ref}' had succeeded, and does not stop if its child saga fails: to keep that check, skip the child's step instead`,
    );
  return entry.state === "refused" && !entry.child
    ? warning(
        `'${ref}' has had no effect, and the saga goes on as if it had succeeded: do this only if you have performed the step in another way`,
      )
    : [];
}
