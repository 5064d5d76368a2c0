import type { ItemGroup } from "../charts/logic.ts";
import { isInfrastructureError } from "../kernel/infrastructure-error.ts";
import type { JsonValue } from "../kernel/json.ts";
import { loggingLosses, toTypedJson } from "../kernel/lost-values.ts";
import { copyOfContext, ownCopy } from "../kernel/own-copy.ts";
import { errorMessage } from "../kernel/thrown.ts";
import { withBug } from "../planner/errors.ts";
import { type MachineRuntime, versionOf } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { itemGroupOf } from "../planner/saga/item-groups.ts";
import { ItemStoppedError } from "../planner/saga/plan-item-result.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import { isEnding } from "../ports/ending-calls.ts";
import type { LaneStore } from "../ports/engine-store.ts";
import { CommitConflictError } from "../ports/errors.ts";
import type { ItemOfGroup, ItemStore } from "../ports/item-groups.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { EffectCall } from "../ports/step-commit.ts";
import type { CallControl } from "./call-control.ts";
import { endsWithoutAttempt, repeatsAttempt } from "./cancelled-while-queued.ts";
import { findService } from "./find-service.ts";
import { createGroupContexts } from "./group-contexts.ts";
import { groupReliesOnOperator } from "./group-reliance.ts";
import {
  itemsOfKey,
  itemsToUndo,
  outcomeOfGroup,
  outputOfUndo,
  type PlannedItem,
  planGroupStart,
} from "./plan-group.ts";
import { withReusedKeys } from "./reuse-item-keys.ts";
import { whenAvailable } from "./when-available.ts";

export interface ItemCallDependencies {
  readonly env: PlanEnvironment;
  readonly store: ItemStore;
  readonly inFlightBytes?: number | undefined;
  readonly lanes: Pick<LaneStore, "load" | "commit" | "findLedger">;
  readonly onResult: (effect: EffectRecord, outcome: EffectOutcome) => void;
  readonly onRescheduled: (delayMs: number) => void;
}

/** Runs `forEach` steps. Each has one group call, which represents the whole step, and one call per item. */
export interface ItemCalls {
  /** Whether a call is a `forEach` group or one of its items. */
  owns(effect: EffectRecord): boolean;
  /** @returns the call to make; undefined for a group, and for an item that must not start */
  prepare(effect: EffectRecord, control: CallControl): Promise<EffectRecord | undefined>;
  /** Whether a call is an item of a group that has stopped. */
  isStopped(effect: EffectRecord, control: CallControl): Promise<boolean>;
}

export function createItemCalls(deps: ItemCallDependencies): ItemCalls {
  const { store } = deps;
  // As much as running calls may take, because the contexts of running items are among these.
  const contexts = createGroupContexts(
    (groupId) => store.findGroupContext(groupId),
    (deps.inFlightBytes ?? Infinity) / 2,
  );

  const groupOf = (effect: EffectRecord) => {
    const lookup = versionOf(deps.env.machines, effect);
    if (lookup.kind === "missing") return undefined;
    const declared = itemGroupOf(lookup.runtime, effect.src);
    return declared && { runtime: lookup.runtime, declared };
  };

  const isStopped: ItemCalls["isStopped"] = async ({ kind, call: { forEach } }, { signal }) => {
    if (forEach === undefined || kind !== "invoke") return false;
    const group = await whenAvailable(signal, () => store.findGroupProgress(forEach.groupId));
    return group?.status !== "pending" || group.isStopped === true;
  };

  const prepareItem = async (effect: EffectRecord, item: ItemOfGroup, control: CallControl) => {
    const context = await whenAvailable(control.signal, () => contexts.get(item.groupId));
    const hasStopped = endsWithoutAttempt(effect) || (await isStopped(effect, control));
    const forEach = { ...item, isStopped: hasStopped, context };
    if (control.reason !== undefined) return undefined;
    const prepared = { ...effect, call: { ...effect.call, forEach } };
    if (!forEach.isStopped || repeatsAttempt(effect) || isEnding(effect)) return prepared;
    deps.onResult(prepared, { kind: "failed", error: new ItemStoppedError() });
    return undefined;
  };

  /** @returns undefined if the group now waits for its items */
  const runGroup = async (
    group: EffectRecord,
    runtime: MachineRuntime,
    declared: ItemGroup,
  ): Promise<EffectOutcome | undefined> => {
    const { total } = (await store.findGroupProgress(group.id)) ?? {};
    const records = await store.listItems(group, group.ref);
    const made = itemsOfKey(records, group.idempotencyKey);
    const repeatedItemKeys = [...made.values()].flatMap((one) =>
      one.groupKey === undefined ? [] : one.idempotencyKey,
    );
    const { undoes } = declared;
    const ofStep = undoes ? await store.listItems(group, undoes.step) : [];
    const withFactsOfItems = async (outcome: EffectOutcome): Promise<EffectOutcome> => {
      const items = [...made.values()];
      const relies =
        outcome.kind === "answered" &&
        (await groupReliesOnOperator(deps, { runtime, ref: group.ref, src: declared.src, items }));
      return { ...outcome, repeatedItemKeys, ...(relies && { reliesOnOperator: true }) };
    };
    const conclude = async (count: number): Promise<EffectOutcome> => {
      const step = runtime.saga?.calls.get(group.ref);
      const outcome = outcomeOfGroup(group, declared, count, made, step);
      if (undoes === undefined) return withFactsOfItems(outcome);
      if (outcome.kind !== "answered") return outcome;
      const ledger = await deps.lanes.findLedger(group);
      return { ...outcome, output: outputOfUndo(group, undoes, ofStep, ledger) };
    };
    if (total !== undefined) {
      contexts.delete(group.id);
      return conclude(total);
    }
    // A resumed group has no `reusedItemKeys`, and repeats the keys that its predecessor reused.
    const reused = group.call.reusedItemKeys ?? repeatedItemKeys;
    const all = undoes
      ? await withoutRecorded(deps, group, itemsToUndo(group, undoes, ofStep))
      : await withReusedKeys(store, await selectItems(deps.env, group), records, reused);
    const open = all
      .filter(({ index }) => made.get(index)?.status !== "done")
      .map((item) => (made.has(item.index) ? { ...item, isRepeated: true } : item));
    if (open.length === 0) return conclude(all.length);
    await deps.lanes.commit([
      planGroupStart(runtime, group, declared, open, all.length - open.length),
    ]);
    deps.onRescheduled(0);
    return undefined;
  };

  return {
    owns: (effect) => effect.call.forEach !== undefined || groupOf(effect) !== undefined,
    isStopped,
    async prepare(effect, control) {
      const { forEach } = effect.call;
      if (forEach !== undefined) return prepareItem(effect, forEach, control);
      const group = groupOf(effect);
      if (group === undefined) return effect;
      const outcome = await whenAvailable(control.signal, () =>
        runGroup(effect, group.runtime, group.declared),
      ).catch(failureOfGroup);
      if (outcome !== undefined && control.reason === undefined) deps.onResult(effect, outcome);
      return undefined;
    },
  };
}

/** A copy of an item's call, marked to show that its group stopped during the attempt. */
export function withStoppedGroup(effect: EffectRecord): EffectRecord {
  const { call } = effect;
  return {
    ...effect,
    call: { ...call, forEach: call.forEach && { ...call.forEach, isStopped: true } },
  };
}

/** The arguments that user code receives for a call, which it may change. An item's call gets its item and its group's context. */
export function argumentsOf(call: EffectCall) {
  const { forEach, ...own } = call;
  const input = ownCopy(call.input);
  const copies = {
    ...own,
    input,
    event: ownCopy(call.event as unknown as JsonValue, 1) as unknown as EffectCall["event"],
    context: copyOfContext(forEach?.context?.() ?? call.context),
    ...(call.progress !== undefined && { progress: ownCopy(call.progress) }),
  };
  if (forEach === undefined) return copies;
  return { ...copies, item: input, index: forEach.index, result: ownCopy(forEach.result) };
}

/** The items to compensate, without those that an operator has recorded as undone by hand. */
async function withoutRecorded(
  { lanes }: ItemCallDependencies,
  group: EffectRecord,
  items: readonly PlannedItem[],
): Promise<readonly PlannedItem[]> {
  const ledger = group.call.reliesOnOperator ? await lanes.findLedger(group) : undefined;
  const recorded = new Set(ledger?.filter((entry) => entry.recorded).map(({ key }) => key));
  return items.filter(({ stepIdempotencyKey }) => !recorded.has(stepIdempotencyKey));
}

async function selectItems(
  { machines, lossLog }: PlanEnvironment,
  group: EffectRecord,
): Promise<readonly JsonValue[]> {
  const select = findService(machines, group) as (call: object) => Promise<unknown>;
  const items = await select({ context: copyOfContext(group.call.context) });
  const owner = { machineId: group.machineId, step: group.ref };
  try {
    return loggingLosses(lossLog, owner, () => toTypedJson(items, "items")) as JsonValue[];
  } catch (error) {
    throw withBug(error as Error, new TypeError(errorMessage(error)));
  }
}

/**
 * Convert an error from running a group to its outcome. A commit conflict gives no outcome, because it means that this
 * worker no longer holds the group's lease.
 */
function failureOfGroup(error: unknown): EffectOutcome | undefined {
  if (error instanceof CommitConflictError) return undefined;
  if (isInfrastructureError(error)) throw error;
  return { kind: "failed", error };
}
