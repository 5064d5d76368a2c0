import {
  type SuggestedAction,
  type SuggestedRequest,
  withAnswer,
} from "../../../../packages/core/src/operations/diagnosis/advice.ts";
import type { SubjectDiagnosis } from "../../../../packages/core/src/operations/diagnosis/diagnose.ts";
import type { DiagnosedCause } from "../../../../packages/core/src/operations/diagnosis/diagnosis.ts";
import type { LedgerEntry } from "../../../../packages/core/src/ports/ledger-entry.ts";
import { BEHAVIOURS } from "../behaviours.ts";
import { nameOfRow } from "../case.ts";
import type { Report, World } from "../world.ts";
import type { Action } from "./actions.ts";
import type { Operator } from "./desk.ts";
import {
  childrenOf,
  currentRows,
  effectsOf,
  membersOf,
  openCompensations,
  placesOf,
  rowsOfLetter,
  standingPlacesOf,
  trueAnswers,
} from "./findings.ts";

/** Does only what the root's diagnosis advises, in its order, and looks into the books where the advice asks for that. */
export const advisedOperator: Operator = async (root, { world }) => {
  const causes = await readCauses(world, root);
  const blocked = causes.filter(({ status }) => status === "blocked");
  return followAll(root, blocked, world).map((action) => ({ ...action, isBest: true }));
};

const diagnoses = new WeakMap<Report, Promise<SubjectDiagnosis>>();

/** The causes in a saga's diagnosis, which is read once for each report. */
export async function readCauses(
  { backend }: World,
  report: Report,
): Promise<readonly DiagnosedCause[]> {
  if (!diagnoses.has(report)) diagnoses.set(report, backend.diagnose(report.order.subject));
  return (await diagnoses.get(report))?.diagnosis?.causes ?? [];
}

/** The truthful ways to follow the advice of these causes, best first. */
export function followAll(
  root: Report,
  causes: readonly DiagnosedCause[],
  { providers }: World,
): readonly Action[] {
  return causes.flatMap(({ at, problem, actions }) => {
    const isPastPivot = problem.kind === "stopped" && problem.pivot === "after";
    // A cancellation waits for the result of a kept key that has expired, even if a late refund has undone it.
    const awaitsResult =
      problem.kind === "stopped" && at.cancellation !== undefined && actions.length === 1;
    return actions
      .filter(({ isKeyExpired }) => !isKeyExpired || hadNoEffect(root, problem, providers))
      .flatMap((advice) => follow(root, advice, { isPastPivot, awaitsResult }));
  });
}

/** Whether the books support the answer that the calls which a problem's repair would repeat have had no effect. */
function hadNoEffect(
  root: Report,
  { kind, step, key, isCompensation }: DiagnosedCause["problem"],
  providers: World["providers"],
): boolean {
  const isUndo = kind !== "stopped" || isCompensation === true;
  // A row shows no error if an earlier compensation of its key has succeeded late.
  const open = membersOf(root).flatMap(({ state }) =>
    (state?.ledger ?? []).filter((row) => {
      const hasFailed =
        row.compensation?.error ??
        (state?.value === "compensationFailed" && !row.isSuperseded && row.compensation);
      return key ? row.key === key : row.step === step && hasFailed;
    }),
  );
  return !providers.requests.some(
    (one) =>
      one.isCompensation === isUndo &&
      open.some((row) => row.key === one.stepKey) &&
      providers.hasReceived(one) &&
      BEHAVIOURS[one.behaviour].takesEffect,
  );
}

/** The request of a piece of advice, with the result that it asks for. */
export function withResult(
  { request, needsResult }: SuggestedAction,
  id: string | null,
): SuggestedRequest {
  if (request.kind !== "instance" || !needsResult) return request;
  const result = request.action.kind === "skip" ? { output: { id } } : { payload: { id } };
  return { ...request, action: { ...request.action, ...result } };
}

function follow(
  root: Report,
  advice: SuggestedAction,
  { isPastPivot, awaitsResult }: Readonly<Record<"isPastPivot" | "awaitsResult", boolean>>,
): readonly Action[] {
  const { request, answers, onlyIf } = advice;
  const member = membersOf(root).find((one) =>
    request.kind === "instance"
      ? one.order.subject === request.target.subject
      : one.letters.some(({ id }) => id === request.target.letterId) ||
        rowsOfLetter(one, request.target.letterId).length > 0,
  ) as Report;
  const rows = rowsOf(member, advice);
  const standing = effectsOf(member, rows).filter(({ isUndone }) => !isUndone);
  const isWhole = childrenOf(member, rows).every((child) =>
    placesOf(child.order).every((place) => standingPlacesOf(child).includes(place)),
  );
  // If the pivot is a child, the question is about that child's own pivot.
  const hasPivotEffect = standing.some(({ step }) => step.isPivot);
  if (onlyIf === "no-effect" && hasPivotEffect) return [];
  // A compensation that was skipped without an answer rules out a restart, so the rest of that child is done by hand.
  // So does a step that took effect and has no compensation, and once a pivot is in effect the saga cannot go back either.
  const isByHand = childrenOf(member, rows)
    .flatMap(membersOf)
    .flatMap(currentRows)
    .some(
      ({ state, declared, answer, isIrreversible }) =>
        (declared === "undone" && answer === undefined) ||
        ((isPastPivot || hasPivotEffect) &&
          isIrreversible &&
          (state === "applied" || declared === "applied" || answer === "kept")),
    );
  const tookEffect = (awaitsResult ? effectsOf(member, rows) : standing).length > 0;
  if (
    onlyIf === "took-effect" &&
    (!tookEffect || (advice.kind === "skip" && !isWhole && !isByHand))
  )
    return [];
  const isChildSkip = advice.kind === "skip" && !isWhole && !answers;
  const name = isChildSkip ? "skip child" : `advised ${advice.kind}`;
  const action = { name, order: member.order, checked: rows, isInEffect: standing.length > 0 };
  if (answers === undefined) {
    const command = withResult(advice, rows[0]?.key ?? null);
    return [{ ...action, command, ...(onlyIf === "no-effect" && { rows }) }];
  }
  if (advice.isRepeatedByHand) {
    const repeats = effectsOf(member, rows).filter(({ isUndone }) => isUndone);
    return [{ ...action, command: withAnswer(advice, "kept"), about: member.order, rows, repeats }];
  }
  const truths = trueAnswers(member, rows);
  // No answer fits a child with both an irreversible effect and a skipped refund that succeeded unseen.
  if (truths.length === 0 && advice.kind !== "pass-over" && childrenOf(member, rows).length > 0)
    return [{ ...action, command: request }];
  // The saga wants the effect gone, so the operator keeps it only if it cannot be undone.
  return truths
    .toReversed()
    .filter(({ answer }) => answers.includes(answer))
    .map(({ answer, undoes }) => ({
      ...action,
      command: withAnswer(advice, answer),
      about: member.order,
      rows,
      undoes,
    }));
}

/** The ledger's rows that a piece of advice is about. */
function rowsOf(
  member: Report,
  { kind, request, answers }: SuggestedAction,
): readonly LedgerEntry[] {
  if (request.kind !== "instance") return rowsOfLetter(member, request.target.letterId);
  const call = request.action.kind === "skip" ? request.action.call : undefined;
  if (answers !== undefined && kind === "skip") {
    const failed = `compensate_${Object(Object(member.state?.context).error).step}`;
    return openCompensations(member).get(call ?? failed) ?? [];
  }
  return currentRows(member).filter((row) =>
    call === undefined ? row.isPending : nameOfRow(row) === call,
  );
}
