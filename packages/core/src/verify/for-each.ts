import type { PreparedWork } from "../dispatcher/batches/prepared-work.ts";
import { ItemsFailedError } from "../dispatcher/errors.ts";
import { idempotencyKeyOf } from "../dispatcher/planning/idempotency-key.ts";
import { itemGroupOf } from "../dispatcher/planning/item-groups.ts";
import type { Plan } from "../dispatcher/planning/plan.ts";
import { isCancelling } from "../instances/cancel-saga.ts";
import { itemRef } from "../ports/item-groups.ts";
import type { Model } from "./model.ts";
import { UNKNOWN } from "./unknown-data.ts";
import type { OpenCall, World } from "./world.ts";

/**
 * A `forEach` is one call of its chart, and the stores count its items. Items do not affect each other, so two
 * represent all of them: when the step fails, the first has succeeded and the second has failed.
 */
const FAILING_ITEM = 1;

/** Whether a call runs the items of a `forEach` step, as opposed to their compensation. */
export function isForEach({ runtime }: Model, { src }: Pick<OpenCall, "src">): boolean {
  const group = itemGroupOf(runtime, src);
  return group !== undefined && group.undoes === undefined;
}

/** Plan the failure of an item and then, unless the item pauses the saga, that of its step. Any other work is planned as it is. */
export function planWithItems(
  model: Model,
  { instance }: World,
  prepared: PreparedWork,
  plan: (work: PreparedWork) => Plan,
): Plan {
  const { work } = prepared;
  const isFailure = work.kind === "effect-result" && work.outcome.kind === "failed";
  if (!isFailure || !isForEach(model, work.effect)) return plan(prepared);
  const { effect } = work;
  const isStopped = isCancelling(model.runtime.compiled, instance?.snapshot ?? {});
  const item = {
    ...effect,
    ref: itemRef(effect.ref, FAILING_ITEM),
    call: { ...effect.call, forEach: { groupId: effect.id, index: FAILING_ITEM, isStopped } },
  };
  const ofItem = plan({ work: { ...work, effect: item } });
  if (ofItem.outcome === "dead_lettered") return ofItem;
  const outcome = { kind: "failed" as const, error: new ItemsFailedError(UNKNOWN) };
  const { commit, ...ofStep } = plan({ work: { ...work, outcome } });
  const deadLetters = [...(ofItem.commit?.deadLetters ?? []), ...(commit?.deadLetters ?? [])];
  return { ...ofStep, ...(commit && { commit: { ...commit, deadLetters } }) };
}

/**
 * The ledger key of an item with an unknown outcome. The step's compensation skips such an item, unless the step has
 * `compensateOnFailure`, so the item gets the key that its dead letter uses.
 */
export function failedItemKey({ runtime }: Model, call: OpenCall, subject: string): string {
  return itemGroupOf(runtime, call.src)?.compensation?.isOnFailure
    ? call.idempotencyKey
    : idempotencyKeyOf(runtime.machineId, subject, itemRef(call.ref, FAILING_ITEM), call.revision);
}
