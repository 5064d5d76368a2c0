import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { SagascopeError } from "../../kernel/errors.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import type { EffectRecord } from "../../ports/records.ts";
import { type Settlement, settleOnly } from "../../ports/step-commit.ts";
import { concluded, concludedAudit, doneSettlements, resolved } from "../conclude-call.ts";
import { deadLetterCallPlan } from "../dead-letter-call.ts";
import { effectError, isUnstorable } from "../effect-error.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { Plan } from "../plan.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import type { EffectResultWork } from "../work/effect-result-work.ts";
import { revivalsOfItem } from "./end-dead-calls.ts";
import { itemEnded, stepOfItem } from "./item-groups.ts";
import { matchesPausePolicy } from "./pause-saga.ts";
import { reportUnknownOutcome } from "./report-unknown-outcome.ts";
import { isRefusedWithoutLookup, leavesNoDoubt, unconfirmedOf } from "./unknown-outcome-letter.ts";

/** Recorded for an item's attempt that was skipped because its group had stopped. */
export class ItemStoppedError extends SagascopeError {
  readonly code = "ITEM_STOPPED";
  readonly fault = "message";

  constructor() {
    super("another item failed, or the saga was cancelled");
  }
}

/** Record the outcome of one item of a `forEach`. It takes no step, and neither reads nor writes the instance. */
export function planItemResult(env: PlanEnvironment, work: EffectResultWork): Plan {
  const { effect, outcome } = work;
  if (outcome.kind === "answered") {
    const settlements = [
      ...doneSettlements(effect, outcome.output),
      itemEnded(effect, "succeeded"),
    ];
    const audit = concludedAudit(effect, "processed", true);
    return { outcome: "processed", commit: settleOnly(effect, settlements, { audit }) };
  }
  if (effect.chartId === undefined)
    return { outcome: "held", why: "the instance no longer exists" };
  const lookup = env.machines.version(effect.machineId, effect.chartId);
  if (lookup.kind === "missing") return { outcome: "held", why: lookup.why };
  const { runtime } = lookup;
  const { error } = outcome;
  if (work.mustGiveUp || isUnstorable(error))
    return deadLetterCallPlan(env, work, runtime, undefined, error);
  if (error instanceof ItemStoppedError) {
    if (effect.errors.length > 0) return failedPlan(env, runtime, effect, effect.errors);
    const cut: Settlement = {
      kind: "effect-cut",
      effectId: effect.id,
      status: "pending",
      token: effect.token,
    };
    const settlements = [cut, ...resolved(effect), itemEnded(effect, "unstarted")];
    return { outcome: "processed", commit: settleOnly(effect, settlements) };
  }
  const mayPause = stepOfItem(runtime, effect.ref) !== undefined && !effect.call.forEach?.isStopped;
  if (mayPause && matchesPausePolicy(runtime, effect, error))
    return deadLetterCallPlan(env, work, runtime, undefined, error, "paused");
  const errors = [...effect.errors, effectError(env, effect, error)];
  return failedPlan(env, runtime, effect, errors, isRefusedWithoutLookup(errors, error));
}

/**
 * Plan an item's failure. It stops the remaining items of its step, unless the step tolerates it. A failed item
 * compensation does not stop the other compensations.
 */
function failedPlan(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  effect: EffectRecord,
  errors: readonly ErrorRecord[],
  lacksLookup = false,
): Plan {
  const { id: effectId, token, machineId, subject, ref } = effect;
  const step = stepOfItem(runtime, ref);
  const stop: Settlement = {
    kind: "items-stopped",
    machineId,
    subject,
    ref: groupRefOf(ref),
    failedMin: effect.call.forEach?.failuresMax,
  };
  // A stopped group was waiting for this item to end, so a failure without an effect is what the operator wanted.
  // The chart compensates every failed group, so only the group's own option says whether that covers a failed item.
  const isReadOnly = runtime.saga?.calls.get(groupRefOf(ref))?.isReadOnly;
  const isWanted =
    step &&
    effect.call.forEach?.isStopped &&
    leavesNoDoubt({ isReadOnly, compensation: step.compensation }, unconfirmedOf(effect, errors));
  const settlements: readonly Settlement[] = [
    { kind: "effect-failed", effectId, token, errors },
    ...resolved(effect),
    ...(isWanted ? concluded(effect, "processed") : concluded(effect, "failed", errors.at(-1))),
    ...(step === undefined ? [] : [stop, ...revivalsOfItem(runtime, effect)]),
    itemEnded(effect, "failed"),
  ];
  const doubt = step && !step.compensation?.isOnFailure && unconfirmedOf(effect, errors);
  const deadLetters = doubt
    ? reportUnknownOutcome(
        env,
        runtime,
        { subject, revision: effect.revision },
        {
          call: effect,
          evidence: { kind: doubt.kind ?? "unconfirmed", why: doubt.message, lacksLookup },
        },
      )
    : [];
  const audit = concludedAudit(effect, isWanted ? "processed" : "failed");
  const commit = settleOnly(effect, settlements, { deadLetters, audit });
  return { outcome: "processed", commit, error: errors.at(-1) };
}
