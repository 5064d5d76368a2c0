import type { BatchResult } from "../../dispatcher/batches/batch-result.ts";
import { itemSettlementsOf } from "../../ports/item-groups.ts";
import type { ServiceLimit } from "../../projects/service-limits.ts";

/** Whether a commit queued a call of a limited service, or ended one. */
export function changesLimited(limits: readonly ServiceLimit[], result: BatchResult): boolean {
  if (result.kind !== "committed") return false;
  const { work, plan } = result;
  const ended = work.kind === "effect-result" ? work.effect : undefined;
  return (
    plan.commit?.effects.some(({ isQueued }) => isQueued) === true ||
    ended?.permitId !== undefined ||
    limits.some(({ machineId, src }) => ended?.machineId === machineId && ended.src === src)
  );
}

/**
 * Whether a commit may have made a stored call due: a withdrawn or revived call, an item of a `forEach`, the group call that
 * represents those items, or the call of a child saga.
 */
export function makesCallsDue(result: BatchResult): boolean {
  if (result.kind !== "committed") return false;
  const settlements = result.plan.commit?.settlements ?? [];
  return (
    itemSettlementsOf(settlements).length > 0 ||
    settlements.some(
      ({ kind }) =>
        kind === "effect-withdrawn" || kind === "effect-revived" || kind === "child-ended",
    )
  );
}
