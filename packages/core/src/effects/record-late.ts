import type { JsonObject } from "../kernel/json.ts";
import { isPendingError } from "../kernel/pending-error.ts";
import { effectError } from "../planner/effect-error.ts";
import { hasReturned } from "../planner/errors.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import type { EffectStore } from "../ports/engine-store.ts";
import type { EffectRecord } from "../ports/records.ts";
import { type AbandonedCalls, endingOf } from "./abandoned-calls.ts";
import { startFollowUp } from "./follow-up.ts";
import { type LateSuccessDependencies, reportLateSuccess } from "./report-late-success.ts";
import type { CallRunDependencies } from "./runner-dependencies.ts";
import { NEVER_ABORTED, whenAvailable } from "./when-available.ts";

export interface LateResultDependencies extends LateSuccessDependencies {
  readonly store: LateSuccessDependencies["store"] &
    Pick<EffectStore, "recordLateResult" | "recordLateAnswer">;
  readonly abandoned: AbandonedCalls;
}

/**
 * Record the outcome of a call whose state was exited while it ran. It is stored on the effect row and does not step
 * the instance.
 */
export async function recordLate(
  deps: LateResultDependencies,
  effect: EffectRecord,
  outcome: EffectOutcome,
): Promise<void> {
  if (effect.whileDead !== undefined)
    return hasReturned(outcome) ? recordLateAnswer(deps, effect, outcome, true) : undefined;
  const late = lateOf(deps, effect, outcome);
  const ending = endingOf(effect, outcome);
  await whenAvailable(NEVER_ABORTED, () => deps.store.recordLateResult(effect.id, late, ending));
  if (hasReturned(outcome))
    await whenAvailable(NEVER_ABORTED, () => reportLateSuccess(deps, effect));
  await deps.abandoned.report(effect, outcome);
}

function lateOf(
  { env }: LateResultDependencies,
  effect: EffectRecord,
  outcome: EffectOutcome,
): JsonObject {
  const at = env.clock.now().toISOString();
  if (outcome.kind === "answered") return { at, output: outcome.output };
  const { name, message } = effectError(env, effect, outcome.error);
  return {
    at,
    error: `${name}: ${message}`,
    ...(hasReturned(outcome) ? { hasReturned: true } : {}),
  };
}

/**
 * Record a result that arrived after its attempt's timeout, with the attempt number. The next attempt may be pending or
 * running, so this is not used as the call's result: that attempt may succeed too, and the instance must receive only
 * one.
 *
 * @param isFound - whether an operator's lookup has found the result
 */
export async function recordLateAnswer(
  deps: LateResultDependencies,
  effect: EffectRecord,
  outcome: EffectOutcome,
  isFound = false,
): Promise<void> {
  const answer = {
    ...lateOf(deps, effect, outcome),
    attempt: effect.attempts,
    ...(isFound && { isFound }),
  };
  const ending = isFound ? "found" : "succeeded";
  await whenAvailable(NEVER_ABORTED, () => deps.store.recordLateAnswer(effect.id, answer, ending));
  await whenAvailable(NEVER_ABORTED, () =>
    reportLateSuccess(deps, effect, { kind: isFound ? "found" : "late" }),
  );
  await deps.abandoned.report(effect, outcome);
}

/** Record an outcome that arrived after its attempt's timeout, without waiting. A failure is logged. */
export function noteAfterTimeout(
  deps: CallRunDependencies,
  effect: EffectRecord,
  outcome: EffectOutcome,
): void {
  const thrown = outcome.kind === "failed" ? outcome.error : undefined;
  const write = isPendingError(thrown)
    ? startFollowUp(deps, effect, { after: effect.errors.length + 1, data: thrown.data })
    : hasReturned(outcome)
      ? recordLateAnswer(deps, effect, outcome)
      : deps.abandoned.reportLateError(effect, outcome);
  deps.trackLateWrite(effect, write);
}
