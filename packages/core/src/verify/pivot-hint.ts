import { findStep, type SagaModel } from "../sagas/saga-model.ts";

/** Advice to append to a finding about a step that cannot be undone; empty unless a pivot would help. */
export function pivotHint(saga: SagaModel, name: string): string {
  const { pivot, steps } = saga;
  if (pivot !== undefined) return `; if it can run later, move it after the pivot '${pivot.name}'`;
  const step = findStep(saga, name);
  if (step === undefined || step.kind === "forEach") return "";
  if (step.group || step.choiceState || step.continueOn) return "";
  const later = steps.slice(steps.indexOf(step) + 1);
  if (later.some(({ compensation, child }) => compensation && !child)) return "";
  return "; if it is the point of no return, set 'pivot: true', so that later failures pause the saga";
}
