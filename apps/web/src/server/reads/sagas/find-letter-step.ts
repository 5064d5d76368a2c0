import { itemIndexOf, ownerOfCall, progressOf, stepRefOfLetter } from "@sagascope/core/internal";
import { findStep, ownerNameOf } from "@sagascope/core/internal/sagas";
import type { DeadLetter, PrismaClient } from "@sagascope/database";
import { getSagaModels } from "./read-saga.ts";

/** The saga step that a dead letter concerns. */
export interface LetterStep {
  readonly name: string;
  /** The state that performs the step or, if that is what failed, its compensation. */
  readonly state: string;
  readonly isCompensation: boolean;
  /** The index of a `forEach` item. */
  readonly item?: number | undefined;
}

/** @param callRef - the ref of the dead letter's call, if it has one */
export async function findLetterStep(
  prisma: PrismaClient,
  letter: Pick<DeadLetter, "reason" | "chartId" | "workKey" | "states" | "snapshot">,
  callRef: string | undefined,
): Promise<LetterStep | undefined> {
  if (letter.reason === "too_late") return undefined; // no step failed
  const { chartId, workKey } = letter;
  const saga = chartId !== null && (await getSagaModels(prisma, [chartId])).get(chartId)?.saga;
  if (!saga) return undefined;
  const ref = stepRefOfLetter(workKey) ?? callRef;
  if (ref !== undefined) {
    const { step: name, isCompensation } = ownerOfCall(saga, { ref });
    const step = findStep(saga, name);
    const state = (isCompensation ? step?.compensation : step)?.state;
    return state === undefined
      ? undefined
      : { name: ownerNameOf(saga, name), state, isCompensation, item: itemIndexOf(ref) };
  }
  const [found, other] = saga.steps.flatMap((step) => {
    const at = progressOf(step, { ...letter, status: "active" });
    const isUndo = at.isAtCompensation || at.compensationFailure !== undefined;
    const state = at.isAtStep ? step.state : isUndo && step.compensation?.state;
    return state ? { name: ownerNameOf(saga, step.name), state, isCompensation: !at.isAtStep } : [];
  });
  return other === undefined ? found : undefined;
}
