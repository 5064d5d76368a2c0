import { finding } from "../findings.ts";
import { type ActionContext, type InstancePlan, refusedPlan, reportOf } from "./action-context.ts";
import type { RecordAction } from "./instance-action.ts";

/** Record that the effect of a ledger entry was undone by hand. */
export function planRecord(situation: ActionContext<RecordAction>): InstancePlan {
  const refusal = finding("Answer", "refusal", "this worker cannot record an answer yet");
  return refusedPlan(situation.command, reportOf(situation, [refusal]));
}
