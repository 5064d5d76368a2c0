// Finds the calls that must end without being sent again; `attemptWithKey` then ends them by their key's history.

import { keyHistoryOf } from "../ledger/key-history.ts";
import { versionOf } from "../planner/machines/machine-runtime.ts";
import { canEndDeadCall, endsDeadCall, staysDead } from "../planner/saga/end-dead-calls.ts";
import { isItem } from "../planner/saga/item-groups.ts";
import { ENDING, isEnding } from "../ports/ending-calls.ts";
import { CommitConflictError } from "../ports/errors.ts";
import type { EffectRecord } from "../ports/records.ts";
import { settleOnly } from "../ports/step-commit.ts";
import type { CallControl } from "./call-control.ts";
import type { CallRunDependencies } from "./runner-dependencies.ts";
import { whenAvailable } from "./when-available.ts";

/** Whether a call has been a dead letter, and was revived or retried by an operator. */
export function wasDead(effect: EffectRecord): boolean {
  return isEnding(effect) || effect.commandId !== undefined;
}

/**
 * The call to run for one that {@link wasDead}. An operator's retry ends like a revived call if its saga must compensate by now.
 *
 * @returns undefined if the call has been left to an operator again
 */
export async function checkEnding(
  deps: CallRunDependencies,
  effect: EffectRecord,
  control: CallControl,
): Promise<EffectRecord | undefined> {
  const { env, lanes, items } = deps;
  const lookup = versionOf(env.machines, effect);
  if (lookup.kind === "missing") return effect;
  const { runtime } = lookup;
  const read = <Value>(query: () => Promise<Value>) => whenAvailable(control.signal, query);
  const isUnneeded = async (): Promise<boolean> => {
    if (!canEndDeadCall(runtime, effect)) return false;
    if (isItem(effect)) return items.isStopped(effect, control);
    const instance = (await read(() => lanes.load([effect], []))).instance(effect);
    return instance !== undefined && endsDeadCall(runtime, instance, effect.ref);
  };
  if (!isEnding(effect) && !(await isUnneeded())) return effect;
  const calls = await read(() => lanes.findKeyCalls(effect, [effect.idempotencyKey]));
  if (!staysDead(runtime, effect, keyHistoryOf(calls)))
    return { ...effect, replay: { ...ENDING, ...effect.replay, isEnding: true } };
  if (!isEnding(effect)) return effect;
  // Its dead letter is still open, and says why it stopped.
  const { id: effectId, token, errors } = effect;
  const commit = settleOnly(effect, [{ kind: "effect-dead", effectId, token, errors }]);
  try {
    await read(() => lanes.commit([commit]));
  } catch (error) {
    if (!(error instanceof CommitConflictError)) throw error;
  }
  return undefined;
}
