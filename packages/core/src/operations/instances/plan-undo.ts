import { finding } from "../findings.ts";
import { type ActionContext, type InstancePlan, refusedPlan, reportOf } from "./action-context.ts";
import type { UndoAction } from "./instance-action.ts";

/** Undo a saga as `client.undo` does. */
export function planUndo(situation: ActionContext<UndoAction>): InstancePlan {
  const findings = [finding("Saga", "refusal", "this worker cannot undo a saga")];
  return refusedPlan(situation.command, reportOf(situation, findings));
}
