// When a saga from `defineSaga` ends a dead-lettered call, instead of waiting for an operator to send it again.

import { isCancelling } from "../../instances/cancel-saga.ts";
import { isLastInconclusive } from "../../ledger/entries/call-attempts.ts";
import type { KeyHistory } from "../../ledger/key-history.ts";
import { wasNotMade } from "../../ledger/key-statements.ts";
import { endsInRefusal, isEnding, neverConnected } from "../../ports/ending-calls.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import type { EffectRecord, InstanceRecord } from "../../ports/records.ts";
import type { Settlement } from "../../ports/step-commit.ts";
import { isInLastStage, isIrreversible } from "../../sagas/saga-model.ts";
import { hasFailedInGroup } from "../../sagas/saga-state.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import { isItem, itemGroupOf } from "./item-groups.ts";

type Runtime = Pick<MachineRuntime, "compiled" | "saga">;
type Position = Pick<InstanceRecord, "snapshot" | "states">;

/** Whether a call is that of a step or item whose saga ends dead-lettered calls. Compensations always wait for an operator. */
export function canEndDeadCall(
  { compiled, saga }: Runtime,
  { kind, ref }: Pick<EffectRecord, "kind" | "ref">,
): boolean {
  return Boolean(
    compiled.logic.endsDeadCalls && kind === "invoke" && saga?.calls.has(groupRefOf(ref)),
  );
}

/** Whether such a saga has no use for a step's result: it is cancelled, or another branch has failed. */
export function endsDeadCall(runtime: Runtime, position: Position, step: string): boolean {
  const { compiled } = runtime;
  if (!compiled.logic.endsDeadCalls) return false;
  return isCancelling(compiled, position.snapshot) || followsFailedSibling(runtime, position, step);
}

/** Whether a step of such a saga is in a `parallel` group that has failed. */
export function followsFailedSibling(
  { compiled, saga }: Runtime,
  position: Pick<Position, "states">,
  step: string,
): boolean {
  const group = compiled.logic.endsDeadCalls && saga?.calls.get(step)?.group;
  return group !== undefined && hasFailedInGroup(position, group);
}

/**
 * Whether a call waits for an operator all the same, because compensating could refund what was delivered: it is a pivot
 * that may have taken effect, or an irreversible last step that has succeeded and whose result was lost.
 */
export function staysDead(
  { saga }: Runtime,
  call: Pick<EffectRecord, "ref" | "errors" | "deaths">,
  history: KeyHistory | undefined,
): boolean {
  const step = saga?.calls.get(groupRefOf(call.ref));
  if (saga === undefined || step === undefined || history?.isRefused) return false;
  if (step.isPivot) {
    if (history?.mayHaveTakenEffect) return true;
    const errors = call.errors.filter((error) => !wasNotMade(error));
    if (neverConnected({ ...call, errors })) return false;
    return !endsInRefusal(call) || isLastInconclusive(errors);
  }
  // The items of a `forEach` keep their results.
  const isGroup = step.kind === "forEach" && step.name === call.ref;
  const hasLostResult = history?.hasSucceeded === true && !history.hasResult && !isGroup;
  return hasLostResult && !step.child && isIrreversible(step) && isInLastStage(saga, step);
}

/** The settlements that revive the dead-lettered calls of the active steps for which {@link endsDeadCall} holds. */
export function revivalsOfStep(
  runtime: MachineRuntime,
  subject: string,
  position: Position,
): readonly Settlement[] {
  const { compiled, saga, machineId } = runtime;
  if (saga === undefined || !compiled.logic.endsDeadCalls) return [];
  const revivals: Settlement[] = [];
  for (const { name: ref, state, src, isPivot } of saga.calls.values()) {
    if (!position.states.includes(state) || !endsDeadCall(runtime, position, ref)) continue;
    revivals.push({ kind: "effect-revived", ref, onlyIfRefused: isPivot });
    if (itemGroupOf(runtime, src))
      revivals.push({ kind: "items-revived", machineId, subject, ref });
  }
  return revivals;
}

/** The settlement that revives the items that wait for an operator, if this item's group has stopped. */
export function revivalsOfItem(runtime: Runtime, item: EffectRecord): readonly Settlement[] {
  const { machineId, subject, ref } = item;
  return canEndDeadCall(runtime, item)
    ? [{ kind: "items-revived", machineId, subject, ref: groupRefOf(ref) }]
    : [];
}

/** The settlements that keep a call from waiting for an operator if its dead letter follows or crosses a cancellation. */
export function revivalsOfDeadLetter(
  runtime: Runtime,
  effect: EffectRecord,
  instance: InstanceRecord | undefined,
): readonly Settlement[] {
  if (isEnding(effect) || !canEndDeadCall(runtime, effect)) return [];
  if (isItem(effect)) return revivalsOfItem(runtime, effect);
  if (instance === undefined || staysDead(runtime, effect, undefined)) return [];
  const { machineId, subject, ref } = effect;
  return endsDeadCall(runtime, instance, ref)
    ? [{ kind: "effect-revived", ref }]
    : [{ kind: "instance-unchanged", machineId, subject, revision: instance.revision }];
}
