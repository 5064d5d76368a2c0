import { findContradicted } from "../../ledger/ledger-standing.ts";
import { isHeldBack } from "../ledger/contradiction-findings.ts";
import { answerLetter, onInstance, type SuggestedAction } from "./advice.ts";
import type { Explanation } from "./explanation.ts";
import { isAt } from "./place.ts";
import type { SubjectFacts } from "./subject-facts.ts";

/**
 * The actions for a saga that starts no further step, because a provider contradicts one that it relies on: end it, or say that
 * the step has been repeated by hand. Undefined for any other cause.
 */
export function contradictionActions(
  facts: SubjectFacts,
  { at, links, problem }: Explanation,
  usual: readonly SuggestedAction[],
): readonly SuggestedAction[] | undefined {
  const family = [...links.flatMap((link) => (link.kind === "child" ? link.at : [])), at];
  const held = family
    .map((one) => facts.instances.find(isAt(one)))
    .findLast((instance) => isHeldBack(instance?.reading));
  const entry = held?.ledger && findContradicted(held.ledger)?.entry;
  if (held === undefined || entry === undefined) return undefined;
  // An undo by hand is final, so answering the dead letter cannot let the saga continue.
  const letterId = entry.recorded ? undefined : entry.deadLetterId;
  const isStopped = isAt(at)(held) && ["stopped", "dead-letter"].includes(problem.kind);
  if (!isStopped && (letterId === undefined || problem.letterId !== letterId)) return undefined;
  // A pivot that may have taken effect has to be settled before the saga can compensate.
  const atPivot = problem.kind === "stopped" && problem.pivot === "at" && problem.isInDoubt;
  return [
    ...(atPivot
      ? usual.filter(({ onlyIf }) => onlyIf)
      : [onInstance("compensate", held, { kind: "compensate" })]),
    ...(letterId === undefined
      ? []
      : [{ ...answerLetter(letterId), answers: ["kept"], isRepeatedByHand: true } as const]),
  ];
}
