// What an operator can do if a saga that has completed is no longer wanted.

import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { decideUndo, UNDO_NEEDS_UPGRADE, type UndoMember } from "../../planner/saga/decide-undo.ts";
import { laneKey } from "../../planner/work/work.ts";
import { onInstance, type SuggestedAction } from "./advice.ts";
import { declaredKeysFor } from "./key-advice.ts";
import { isAt } from "./place.ts";
import { hasRecordedSteps } from "./recorded-steps.ts";
import type { InstanceFacts, SubjectFacts } from "./subject-facts.ts";

/** How to reverse a completed saga. This is not among a cause's `actions`, because nothing is wrong with the saga. */
export interface Reversal {
  readonly text: string;
  /** Set if its dry run would pass, provided that a worker still has the saga's code. */
  readonly undo?: SuggestedAction;
  /** Set if an operator has already undone a step by hand. */
  readonly hasBegun?: true;
}

const IF_UNWANTED = "If it is no longer wanted,";
const BY_HAND = "reverse its steps by hand, and record each as undone";

/** Undefined unless the instance is a completed saga whose whole family the reader may see. */
export function reversalOf(
  facts: SubjectFacts,
  instance: InstanceFacts | undefined,
): Reversal | undefined {
  if (instance?.undoReading === undefined) return undefined;
  const { own, descendants, finishedMsAgo, isEnabled } = instance.undoReading;
  const memberOf = ({ saga, instance: one }: SagaLedger): UndoMember => {
    const known = facts.instances.find(isAt(one));
    return { instance: one, code: { saga, keys: declaredKeysFor(facts, known ?? one) } };
  };
  const byKey = new Map(descendants.map((one) => [laneKey(one.instance), one]));
  const hasHidden = [own, ...descendants].some(({ ledger }) =>
    ledger.some((one) => one.isChildMissing),
  );
  if (facts.isPartial && hasHidden) return undefined;
  const decision = decideUndo({
    ...memberOf(own),
    ledger: own.ledger,
    calls: own.records.calls,
    finishedMsAgo,
    root: undefined,
    descendant(key) {
      const child = byKey.get(laneKey(key));
      return child && memberOf(child);
    },
  });
  const isLate = decision.kind === "refused" && decision.cause === "window";
  const begun = hasRecordedSteps(own.ledger) && ({ hasBegun: true } as const);
  if (decision.kind === "refused" && !isLate)
    return {
      ...begun,
      text: `${IF_UNWANTED} ${BY_HAND}. Undo does not apply, because ${decision.why}.`,
    };
  if (!isEnabled)
    return {
      ...begun,
      text: `${IF_UNWANTED} it can be undone after the upgrade, because ${UNDO_NEEDS_UPGRADE}.`,
    };
  if (isLate)
    return {
      ...begun,
      text: `${IF_UNWANTED} an operator can force an undo, whose time limit has passed, or ${BY_HAND}.`,
    };
  return {
    ...begun,
    text: `${IF_UNWANTED} ${begun ? "an undo compensates only its other steps" : "it can be undone"}.`,
    undo: onInstance("undo", instance, { kind: "undo" }),
  };
}
