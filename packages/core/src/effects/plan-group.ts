import type { ItemGroup } from "../charts/logic.ts";
import { remainingOf } from "../dispatcher/batches/undone-step.ts";
import { estimateBytes } from "../kernel/estimate-bytes.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { ItemsFailedError } from "../planner/errors.ts";
import type { MachineRuntime } from "../planner/machines/machine-runtime.ts";
import { withQueue } from "../planner/queue-call.ts";
import { childFieldOf } from "../planner/saga/child-links.ts";
import { lookupMarkOf } from "../planner/saga/key-policy.ts";
import { unconfirmedBecause } from "../planner/saga/unknown-outcome-letter.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import {
  countOfItems,
  groupKeyOf,
  type ItemOfGroup,
  type ItemRecord,
  itemKeyOf,
  itemRef,
} from "../ports/item-groups.ts";
import { lateOutputOf } from "../ports/late-output.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { EffectRecord } from "../ports/records.ts";
import {
  type EffectCall,
  type EffectWrite,
  type StepCommit,
  settleOnly,
} from "../ports/step-commit.ts";
import { callLabel } from "../sagas/call-labels.ts";
import type { ModelStep } from "../sagas/saga-model.ts";
import { failuresMaxOf, type ItemOutcome } from "../sagas/tolerance.ts";
import { TRACKED_BYTES_MIN } from "./call-memory.ts";

/** Maximum failed items named in their group's error. */
const NAMED_MAX = 10;

/** An item to call a service for. */
export interface PlannedItem {
  readonly index: number;
  readonly item: JsonValue;
  /** The idempotency key of an earlier call that this one repeats. */
  readonly reusedKey?: string | undefined;
  /** Set if the group is resumed, and has called the item before. */
  readonly isRepeated?: boolean;
  /** Only for a compensation. */
  readonly result?: JsonValue | undefined;
  readonly stepIdempotencyKey?: string;
  /** Set if an operator supplied that result, so that the provider may have refused the item since. */
  readonly isSupplied?: true | undefined;
}

/**
 * The latest call of each item in the group whose idempotency key is `groupKey`, by item index. A resumed group reuses
 * its predecessor's key.
 */
export function itemsOfKey(
  records: readonly ItemRecord[],
  groupKey: string,
): ReadonlyMap<number, ItemRecord> {
  const own = records.filter(
    (one) => (one.groupKey ?? groupKeyOf(one.idempotencyKey)) === groupKey,
  );
  return new Map(own.map((one) => [one.index, one]));
}

/**
 * The items to compensate, last first.
 *
 * @param records - the calls of the step's items
 * @throws {ItemsFailedError} if the step has results for which no item was called
 */
export function itemsToUndo(
  { call }: EffectRecord,
  { step, isOnFailure }: NonNullable<ItemGroup["undoes"]>,
  records: readonly ItemRecord[],
): readonly PlannedItem[] {
  const made = itemsOfStep(call, records);
  const results = (call.context.results as JsonObject | undefined)?.[step];
  if (made.length === 0 && Array.isArray(results) && results.length > 0) {
    throw new ItemsFailedError(`step '${step}' has results, but no calls of items to compensate`);
  }
  return made
    .filter(({ status }) => status === "done" || (isOnFailure && status === "failed"))
    .sort((one, other) => other.index - one.index)
    .map(({ index, item, status, output, late, idempotencyKey, isSupplied }) => ({
      index,
      item,
      result: status === "done" ? output : lateOutputOf([late ?? null]).lateOutput,
      stepIdempotencyKey: idempotencyKey,
      isSupplied,
      reusedKey: call.undoKeys?.[idempotencyKey],
    }));
}

/** The items of the step that a compensation's call undoes. */
function itemsOfStep(call: EffectCall, records: readonly ItemRecord[]): readonly ItemRecord[] {
  const last = records.at(-1);
  if (last === undefined) return [];
  // Fall back to the key of the step's last item call, because a step whose compensation was added by a migration has
  // no recorded key.
  const key = call.stepIdempotencyKey ?? groupKeyOf(last.idempotencyKey);
  return [...itemsOfKey(records, key).values()];
}

/**
 * The output of a compensation whose items have all ended well: null, or the number of the step's items that may remain,
 * because their outcome is unknown or an operator skipped their compensation. The saga then does not report the step as
 * compensated.
 *
 * @param records - the calls of the step's items
 * @param ledger - undefined if the instance is not a stored saga
 */
export function outputOfUndo(
  { call }: EffectRecord,
  { step, isOnFailure }: NonNullable<ItemGroup["undoes"]>,
  records: readonly ItemRecord[],
  ledger: readonly LedgerEntry[] | undefined,
): JsonValue {
  const remaining = ledger && new Set(remainingOf(ledger, step).map(({ key }) => key));
  const left = itemsOfStep(call, records).filter(
    (item) =>
      remaining?.has(item.idempotencyKey) ??
      (!isOnFailure && item.status === "failed" && unconfirmedBecause(item) !== undefined),
  );
  return left.length === 0 ? null : { unconfirmedItems: left.length };
}

/**
 * Plan the start of a `forEach`: store a call for each item, let the first `concurrency` of them run, and suspend the
 * group call until the items finish.
 */
export function planGroupStart(
  runtime: MachineRuntime,
  group: EffectRecord,
  { src, concurrency }: ItemGroup,
  items: readonly PlannedItem[],
  succeeded: number,
): StepCommit {
  const { id: groupId, token, machineId, subject, revision } = group;
  const tolerate = runtime.saga?.calls.get(group.ref)?.tolerate;
  const failuresMax = tolerate && failuresMaxOf(tolerate, items.length + succeeded);
  const contextBytes = estimateBytes(group.call.context);
  const shared = { failuresMax, ...(contextBytes >= TRACKED_BYTES_MIN && { contextBytes }) };
  const effects = items.map((item) => itemWrite(runtime, group, src, item, shared));
  const open = Math.min(concurrency, items.length);
  const progress = { total: items.length + succeeded, succeeded, failed: 0, open };
  const waiting = effects.slice(open).map(({ ref }) => ref);
  const started = { machineId, subject, revision, groupId, token, progress, waiting };
  return settleOnly(group, [{ kind: "items-started", ...started }], { effects });
}

function itemWrite(
  runtime: MachineRuntime,
  {
    id: groupId,
    subject,
    revision,
    ref,
    call,
    idempotencyKey,
    causeEventId,
    causeDepth,
    replay,
  }: EffectRecord,
  src: string,
  { index, item, result, stepIdempotencyKey, reusedKey, isRepeated, isSupplied }: PlannedItem,
  shared: Pick<ItemOfGroup, "failuresMax" | "contextBytes">,
): EffectWrite {
  // A limit's key may come from the context, so it is computed before the context is removed.
  const write = withQueue(runtime, subject, {
    revision,
    ref: itemRef(ref, index),
    kind: "invoke",
    src,
    call: {
      input: item,
      event: { type: call.event.type },
      context: call.context,
      forEach: {
        groupId,
        index,
        result,
        ...shared,
        ...(reusedKey && { groupKey: idempotencyKey }),
      },
      ...childFieldOf(runtime, src),
      ...lookupMarkOf(runtime, ref),
      ...((isRepeated || reusedKey) && { repeatsKey: true }),
      stepIdempotencyKey,
      // A step is checked once, with its group. So is a compensation, unless it may have nothing to undo.
      ...(stepIdempotencyKey &&
        (reusedKey || isSupplied || call.followsRestart) && { reliesOnOperator: true }),
      distrustsErrors: call.distrustsErrors,
      pausesOnBugs: call.pausesOnBugs,
      correlationId: call.correlationId,
      traceparent: call.traceparent,
      priority: call.priority,
    },
    idempotencyKey: reusedKey ?? itemKeyOf(idempotencyKey, index),
    causeEventId,
    causeDepth,
    ...(isRepeated && replay?.checkedAt && { replay }),
  });
  return { ...write, isQueued: true, call: { ...write.call, context: {} } };
}

/**
 * The outcome that the chart receives once all items have ended: the results in item order, or an error that names the
 * failed items.
 */
export function outcomeOfGroup(
  { ref }: EffectRecord,
  { undoes }: ItemGroup,
  total: number,
  calls: ReadonlyMap<number, ItemRecord>,
  { tolerate, isReadOnly = false }: Partial<Pick<ModelStep, "tolerate" | "isReadOnly">> = {},
): EffectOutcome {
  const items = [...calls.values()].sort((one, other) => one.index - other.index);
  const done = items.filter(({ status }) => status === "done");
  const failed = items.filter(({ status }) => status === "failed");
  const isTolerated = tolerate !== undefined && failed.length <= failuresMaxOf(tolerate, total);
  if (isTolerated && done.length + failed.length === total)
    return { kind: "answered", output: items.map((item) => outcomeOfItem(item, isReadOnly)) };
  if (done.length === total) {
    return { kind: "answered", output: undoes ? null : done.map(({ output }) => output) };
  }
  const named = failed
    .slice(0, NAMED_MAX)
    .map(({ index, errors }) => `${itemRef(callLabel(ref), index)}: ${errors.at(-1)?.message}`);
  const message =
    failed.length === 0
      ? `stopped after ${countOfItems(done.length, total)}`
      : `${countOfItems(failed.length, total)} failed: ${named.join("; ")}${failed.length > NAMED_MAX ? "; …" : ""}`;
  const errors = failed.map((item) => item.errors.at(-1));
  const isReported = errors.every((error) => error?.child?.isReported);
  // A pending item is refused as a result of another's failure, which aborts it.
  const cause = errors.find((error) => error?.code !== "LOOKUP_REFUSED") ?? errors[0];
  const child = cause?.child && { ...cause.child, isReported };
  return { kind: "failed", error: new ItemsFailedError(message, cause, child) };
}

function outcomeOfItem(item: ItemRecord, isReadOnly: boolean): ItemOutcome<JsonValue> {
  if (item.status === "done") return { status: "succeeded", result: item.output };
  const { name = "Error", message = "", code } = item.errors.at(-1) ?? {};
  return {
    status: isReadOnly || unconfirmedBecause(item) === undefined ? "failed" : "unknown",
    error: { name, message, ...(code !== undefined && { code }) },
  };
}
