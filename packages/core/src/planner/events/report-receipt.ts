import type { Receipt } from "../../inbox/receipt.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { Plan } from "../plan.ts";
import type { PlanEnvironment } from "../plan-environment.ts";

/**
 * Add a receipt to the plan that reports an unused event. Without one, a redelivery would reopen the dead letter or be
 * used, although an operator may have refunded the payment by then. A project's own `dedupKey` may be meant to recur, so
 * it gets no such receipt. Nor does any event while 0.11 workers may run, because they would treat its replay as a duplicate.
 */
export function withReportReceipt(
  { canKeepEvents }: PlanEnvironment,
  { definition: { dedupKey = "id" } }: MachineRuntime,
  plan: Plan,
  receipt: Receipt | undefined,
): Plan {
  const { reason: reportedAs, commit } = plan;
  if (reportedAs !== "unused_event" && reportedAs !== "no_instance") return plan;
  if (!receipt || !commit || dedupKey !== "id" || !canKeepEvents?.()) return plan;
  const result = { revision: receipt.result.revision, states: [], reportedAs };
  return { ...plan, commit: { ...commit, receipt: { ...receipt, result } } };
}
