// Ends a call without an attempt if `decideStep` says so.

import { NonRetryableError } from "../kernel/retry-errors.ts";
import { refusalOf } from "../ledger/entries/stored-refusal.ts";
import { keyHistoryOf } from "../ledger/key-history.ts";
import { decideStep } from "../ledger/step-history/step-decision.ts";
import { stepHistoryOf } from "../ledger/step-history/step-history.ts";
import { versionOf } from "../planner/machines/machine-runtime.ts";
import { contradictionOf } from "../planner/saga/contradicted-step.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import { awaitedChildOf } from "../ports/child-calls.ts";
import type { EffectRecord } from "../ports/records.ts";
import { readStepRecords } from "./read-step-records.ts";
import type { CallRunDependencies } from "./runner-dependencies.ts";

/** Whether the call repeats a refusal, or a provider may have contradicted a step of its saga. A call that has begun is followed to its end. */
export function needsStepGuard({ call, pending }: EffectRecord): boolean {
  const isFlagged = call.repeatsRefusal ?? call.reliesOnOperator ?? call.followsRestart;
  return isFlagged === true && (pending ?? awaitedChildOf(call.progress)) === undefined;
}

/** Whether a call is a saga's own compensation under the key of an earlier run's. */
export function repeatsUndo({ call }: EffectRecord): boolean {
  return Boolean(call.stepIdempotencyKey && call.repeatsKey && call.reliesOnOperator);
}

/** The outcome of a call that must not be made; undefined if it may. */
export async function guardStep(
  deps: CallRunDependencies,
  effect: EffectRecord,
): Promise<EffectOutcome | undefined> {
  if (effect.call.repeatsRefusal)
    return { kind: "failed", error: await earlierRefusal(deps, effect) };
  const lookup = versionOf(deps.env.machines, effect);
  const saga = lookup.kind === "found" ? lookup.runtime.saga : undefined;
  const undone = saga?.compensations.find(({ ref }) => ref === effect.ref)?.step;
  if ((effect.call.stepIdempotencyKey ?? undone) !== undefined)
    return (await isUnneeded(deps, effect, undone))
      ? { kind: "answered", output: null }
      : undefined;
  const error = contradictionOf(await deps.lanes.findLedger(effect));
  return error && !(await hasBegun(deps, effect)) ? { kind: "failed", error } : undefined;
}

/** It has the provider's own name and code, so that a later step's `when` decides as it did before the restart. */
async function earlierRefusal(
  { lanes }: CallRunDependencies,
  effect: EffectRecord,
): Promise<Error> {
  const calls = await lanes.findKeyCalls(effect, [effect.idempotencyKey]);
  const stored = calls
    .flatMap(({ errors }) => errors)
    .findLast((one) => refusalOf(one) === "definite");
  if (stored === undefined) return new NonRetryableError("it was refused before the restart");
  const { name, message, code } = stored;
  return Object.assign(new NonRetryableError(message), { name, code });
}

/** Whether a `forEach` has started its items, or a provider has accepted the call. */
async function hasBegun(
  { lanes, store }: CallRunDependencies,
  effect: EffectRecord,
): Promise<boolean> {
  if ((await store.findGroupProgress(effect.id))?.total !== undefined) return true;
  const calls = await lanes.findKeyCalls(effect, [effect.idempotencyKey]);
  return keyHistoryOf(calls)?.isAccepted === true;
}

/**
 * Whether a compensation has succeeded already, or has nothing left to undo.
 *
 * @param undone - the step to compensate; it identifies a ledger entry that has no key, such as a wait's
 */
async function isUnneeded(
  { lanes }: CallRunDependencies,
  effect: EffectRecord,
  undone: string | undefined,
): Promise<boolean> {
  const { idempotencyKey, call } = effect;
  const entry = (await lanes.findLedger(effect))?.find(({ key, step }) =>
    key === undefined ? step === undone : key === call.stepIdempotencyKey,
  );
  if (entry?.recorded || entry?.key === undefined) return entry?.recorded !== undefined;
  const instance = (await lanes.load([effect], [])).instance(effect);
  if (!instance || entry.child) return false;
  const history = stepHistoryOf({ instance, records: await readStepRecords(lanes, effect) }, entry);
  const own = history.undos.find(({ key }) => key === idempotencyKey);
  return own?.outcome === "confirmed" || (own?.outcome !== "open" && decideStep(history).isCleared);
}
