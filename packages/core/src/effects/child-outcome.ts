import type { ChildCall } from "../charts/logic.ts";
import type { JsonValue } from "../kernel/json.ts";
import {
  awaitsOperator,
  leavesOf,
  remainsInEffect,
  standingOf,
} from "../ledger/ledger-standing.ts";
import { lacksCompensation, remainsByDesign } from "../ledger/left-effects.ts";
import { withChildReport } from "../planner/errors.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import { PARTLY_UNDONE, parentOf } from "../ports/child-calls.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { InstanceRecord } from "../ports/records.ts";
import { reliesOnOperator, runOf } from "../ports/saga-snapshot.ts";
import { isTerminated } from "../sagas/saga-state.ts";
import type { ChildFailure, SagaContext } from "../sagas/saga-types.ts";
import { ChildSagaError } from "./errors.ts";

/**
 * The outcome of the call that ran a child saga, or undid it, once the child has ended. The child counts as having no
 * effect only if its ledger shows none.
 *
 * @param ledger - undefined if the child is not a saga
 * @param isReplay - whether an operator asked to undo the child because its outcome is unknown
 */
export function outcomeOfChild(
  { isUndo }: ChildCall,
  child: InstanceRecord,
  ledger: readonly LedgerEntry[] | undefined,
  isReplay = false,
): EffectOutcome {
  const { context } = child.snapshot as unknown as {
    readonly context: SagaContext<unknown, JsonValue>;
  };
  const assumed = ledger?.filter((entry) => standingOf(entry) === "assumed-cleared") ?? [];
  const isAssumed = assumed.length > 0;
  const fail = (
    problem: string,
    isUnknown: boolean | undefined,
    isReported = false,
  ): EffectOutcome => {
    const failure = failureOf(child, context);
    const error = new ChildSagaError(child.machineId, problem, isUnknown);
    return {
      kind: "failed",
      error: withChildReport(error, {
        ...(failure && { failure }),
        isReported,
        ...(isAssumed && { isAssumed }),
      }),
    };
  };
  if (child.phase === "completed") {
    if (isUndo)
      return fail(
        "cannot be undone, because its pivot or an irreversible last step has succeeded",
        false,
      );
    const reliance =
      reliesOnOperator(runOf(child.snapshot)) && ({ reliesOnOperator: true } as const);
    return { kind: "answered", output: context.results, ...reliance };
  }
  if (ledger === undefined)
    return fail("did not complete, and the store has no ledger to show its effects", true);
  const ending = endingOf(child, context);
  const left = ledger.filter(isLeft);
  const remain = (entries: readonly LedgerEntry[]): string =>
    `${ending}; ${[...new Set(entries.map(({ step }) => `'${step}'`))].join(", ")} may still be in effect`;
  if (child.phase === "failed") return fail(left.length > 0 ? remain(left) : ending, true, true);
  // The status Effect remains reports a step without a compensation, but a terminated child does not have that status. And a
  // parent that cannot undo its child stops before its earlier compensations.
  const isShownByStatus = !isUndo && !isTerminated(child, true);
  if (left.some((entry) => isUnreported(entry, isShownByStatus))) return fail(remain(left), true);
  if (isReplay && (isAssumed || left.some(awaitsOperator)))
    return fail(remain([...left, ...assumed]), true);
  // Only a skip lets a parent go on after its child has failed.
  if (isUndo && !isReplay && child.phase === "compensated")
    return fail(
      "has nothing to undo, because it failed and an operator supplied the step's result",
      false,
    );
  // A saga also goes on compensating past an unknown outcome, and past what an operator has settled.
  if (isUndo) return { kind: "answered", output: left.length > 0 ? PARTLY_UNDONE : null };
  if (left.length > 0) return fail(remain(left), true, true);
  // A child that has its parent's policy assumes nothing that the parent would doubt.
  const isJudged = !isAssumed || parentOf(child.snapshot)?.distrustsErrors;
  return fail(ending, isJudged ? false : undefined);
}

/** Whether an entry is or may be in effect, other than by effects that are declared to stay. */
function isLeft(entry: LedgerEntry): boolean {
  if (!remainsInEffect(entry)) return false;
  const leaves = leavesOf([entry]).filter((leaf) => remainsInEffect(leaf.entry));
  const isDeclared = leaves.length > 0 && leaves.every((leaf) => remainsByDesign(leaf.entry));
  return !isDeclared || awaitsOperator(entry);
}

/**
 * Whether an effect remains that has no dead letter in the child's family, and that no operator has settled.
 *
 * @param isShownByStatus - whether a step without a compensation counts as reported
 */
function isUnreported(entry: LedgerEntry, isShownByStatus: boolean): boolean {
  const isSettled = entry.state === "declared" && entry.declared !== "applied";
  if (!isLeft(entry) || isSettled || awaitsOperator(entry)) return false;
  if (isShownByStatus && lacksCompensation(entry)) return false;
  const { phase, ledger = [] } = entry.child ?? {};
  if (phase === "failed") return false;
  return (
    phase === "completed" ||
    !ledger.some(remainsInEffect) ||
    ledger.some((one) => isUnreported(one, isShownByStatus))
  );
}

function failureOf(
  { machineId, subject }: InstanceRecord,
  { error }: SagaContext<unknown, unknown>,
): ChildFailure | undefined {
  if (!error) return undefined;
  const { child: deeper, ...own } = error;
  return deeper
    ? { ...deeper, path: [own.step, ...deeper.path] }
    : { ...own, machineId, subject, path: [own.step] };
}

function endingOf(child: InstanceRecord, { error }: SagaContext<unknown, unknown>): string {
  if (isTerminated(child, true)) return "was terminated";
  if (child.status === "cancelled") return "was cancelled";
  const what = error?.reason === "compensation" ? "the compensation of step" : "step";
  return `failed at ${what} '${error?.step}': ${error?.message}`;
}
