import { type SuggestedAction, withAnswer } from "../../../operations/diagnosis/advice.ts";
import type { LedgerEntry } from "../../../ports/ledger-entry.ts";
import { nameOfRow } from "../case.ts";
import type { Report } from "../world.ts";
import type { Action } from "./actions.ts";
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
import type { Operator } from "./operators.ts";

/** After this many times, the operator prefers the next piece of advice. */
const REPEATS_MAX = 2;

/**
 * Does only what the root's diagnosis advises, in its order, and looks into the books where the advice asks for that. A child
 * is diagnosed itself only if an XState machine invoked it, or for a dead letter that blocks nothing.
 */
export const advisedOperator: Operator = async (root, { world, taken }) => {
  const tops = membersOf(root).filter((member) => {
    const { parent } = member.order;
    return !parent || parent.order.saga.isXState || hasHarmlessLetter(member);
  });
  const diagnoses = await Promise.all(
    tops.map(({ order }) => world.backend.diagnose(order.subject)),
  );
  const repeatsOf = ({ order, command }: Action): number =>
    taken.filter(
      (one) =>
        one.isAdvised &&
        one.order === order &&
        JSON.stringify(one.command, withoutLetter) === JSON.stringify(command, withoutLetter),
    ).length;
  return diagnoses
    .flatMap(({ diagnosis }) => diagnosis?.causes ?? [])
    .filter(({ status }) => status === "blocked")
    .flatMap(({ problem, actions }) => {
      const isPastPivot = problem.kind === "stopped" && problem.pivot === "after";
      return actions.flatMap((advice) => follow(root, advice, isPastPivot));
    })
    .sort(
      (first, second) =>
        Math.floor(repeatsOf(first) / REPEATS_MAX) - Math.floor(repeatsOf(second) / REPEATS_MAX),
    );
};

/** Such as a cancellation that came too late, or a call that the saga has since compensated. */
function hasHarmlessLetter({ state, letters }: Report): boolean {
  return letters.some(
    ({ source, reason }) =>
      source === "envelope" || (reason === "unstorable_result" && state?.status !== "active"),
  );
}

/** A repair that fails again may get a new dead letter. */
function withoutLetter(key: string, value: unknown): unknown {
  return key === "letterId" ? undefined : value;
}

/** The truthful ways to follow one piece of advice, best first. */
function follow(root: Report, advice: SuggestedAction, isPastPivot: boolean): readonly Action[] {
  const { request, answers, onlyIf } = advice;
  const member = membersOf(root).find(({ order, letters, state }) =>
    request.kind === "instance"
      ? order.subject === request.target.subject
      : letters.some(({ id }) => id === request.target.letterId) ||
        state?.ledger?.some(({ deadLetterId }) => deadLetterId === request.target.letterId),
  ) as Report;
  const rows = rowsOf(member, advice);
  const standing = effectsOf(member, rows).filter(({ isUndone }) => !isUndone);
  const isWhole = childrenOf(member, rows).every((child) =>
    placesOf(child.order).every((place) => standingPlacesOf(child).includes(place)),
  );
  // A compensation that was skipped without an answer rules out a restart, so the rest of that child is done by hand.
  // So does a step that took effect and has no compensation, and after the pivot the saga cannot go back either.
  const isByHand = childrenOf(member, rows)
    .flatMap(membersOf)
    .flatMap(currentRows)
    .some(
      ({ state, declared, answer, isIrreversible }) =>
        (declared === "undone" && answer === undefined) ||
        (isPastPivot && isIrreversible && state === "applied"),
    );
  // If the pivot is a child, the question is about that child's own pivot.
  if (onlyIf === "no-effect" && standing.some(({ step }) => step.isPivot)) return [];
  if (
    onlyIf === "took-effect" &&
    (standing.length === 0 || (advice.kind === "skip" && !isWhole && !isByHand))
  )
    return [];
  const actionOf = (asked: SuggestedAction["request"]): Action => ({
    name: advice.kind === "skip" && !isWhole && !answers ? "skip child" : `advised ${advice.kind}`,
    order: member.order,
    isAdvised: true,
    isInEffect: standing.length > 0,
    command:
      asked.kind === "instance"
        ? {
            kind: "instance",
            action:
              advice.needsResult && asked.action.kind === "skip"
                ? { ...asked.action, output: { id: rows[0]?.key ?? null } }
                : asked.action,
          }
        : { kind: asked.kind as "replay" | "resolve", ...asked.target, answer: asked.answer },
  });
  if (answers === undefined) return [actionOf(request)];
  // The saga wants the effect gone, so the operator keeps it only if it cannot be undone.
  return trueAnswers(member, rows)
    .toReversed()
    .filter(({ answer }) => answers.includes(answer))
    .map(({ answer, undoes }) => ({
      ...actionOf(withAnswer(advice, answer)),
      about: member.order,
      undoes,
    }));
}

/** The ledger's rows that a piece of advice is about. */
function rowsOf(member: Report, { request, answers }: SuggestedAction): readonly LedgerEntry[] {
  if (request.kind !== "instance") return rowsOfLetter(member, request.target.letterId);
  const call = request.action.kind === "skip" ? request.action.call : undefined;
  if (answers !== undefined) {
    const failed = `compensate_${Object(Object(member.state?.context).error).step}`;
    return openCompensations(member).get(call ?? failed) ?? [];
  }
  return currentRows(member).filter((row) =>
    call === undefined ? row.isPending : nameOfRow(row) === call,
  );
}
