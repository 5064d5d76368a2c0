import { isCancelling } from "../instances/cancel-saga.ts";
import { wasTurnedAway } from "../ledger/key-statements.ts";
import { versionOf } from "../planner/machines/machine-runtime.ts";
import { isWithdrawn } from "../ports/call-limits.ts";
import { awaitedChildOf } from "../ports/child-calls.ts";
import { isEnding } from "../ports/ending-calls.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { LateSuccessDependencies } from "./report-late-success.ts";

/**
 * Whether the call repeats an earlier attempt: either one that a worker crash or shutdown interrupted, so that its
 * outcome is still unknown, or one that an operator asked to retry. So does a call that returns to its child saga, or is pending.
 */
export function repeatsAttempt({
  errors,
  deaths,
  commandId,
  attempts,
  call,
  pending,
}: EffectRecord): boolean {
  if ((pending ?? awaitedChildOf(call.progress)) !== undefined) return true;
  // Even after a crash in isolation: a stopped call only looks for its child, and runs none of the project's code.
  if (call.child !== undefined && deaths > 0) return true;
  if (commandId !== undefined && attempts === 1) return true;
  return errors.length === 0 ? deaths > 0 : errors.at(-1)?.code === "WORKER_STOPPING";
}

/** Whether a call must end without an attempt, and therefore needs no permit. */
export function endsWithoutAttempt(effect: EffectRecord): boolean {
  if (!isEnding(effect)) return isWithdrawn(effect) && !repeatsAttempt(effect);
  const { call, errors, deaths } = effect;
  // Its lookup counts against the limit.
  const isInDoubt =
    deaths > 0 || call.repeatsKey || call.earlierAttempts || !errors.every(wasTurnedAway);
  return !(isInDoubt && (call.hasLookup || errors.some(({ hasLookup }) => hasLookup)));
}

/**
 * Whether the call belongs to a step of a saga that has since been cancelled. Such a saga must not start any further
 * step.
 */
export async function isStepCancelled(
  { env, lanes }: LateSuccessDependencies,
  effect: EffectRecord,
): Promise<boolean> {
  const lookup = versionOf(env.machines, effect);
  if (lookup.kind === "missing" || !lookup.runtime.saga?.calls.has(effect.ref)) return false;
  const instance = (await lanes.load([effect], [])).instance(effect);
  return instance !== undefined && isCancelling(lookup.runtime.compiled, instance.snapshot);
}
