import type { StepResult } from "../../instances/step-result.ts";
import { unawaited } from "../../kernel/ignoring-rejections.ts";
import { isNonRetryable } from "../../kernel/retry-errors.ts";
import { isProgrammingError } from "../../kernel/unknown-outcome.ts";
import { isEnding, neverConnected } from "../../ports/ending-calls.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import type { EffectRecord, InstanceRecord } from "../../ports/records.ts";
import { LimitKeyError } from "../../projects/limit-key-error.ts";
import { pausesOnAnyError } from "../../sagas/error-policies.ts";
import { maySurviveFailure } from "../../sagas/step-facts.ts";
import {
  bugOf,
  ChildStartError,
  ItemsFailedError,
  KeyExpiredError,
  StepContradictedError,
} from "../errors.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import { canEndDeadCall, endsDeadCall, staysDead } from "./end-dead-calls.ts";
import { willRetry } from "./saga-events.ts";
import { mustStop } from "./stop-steps.ts";
import { unconfirmedBecause } from "./unknown-outcome-letter.ts";

/**
 * Whether the saga pauses at a failed step. The step's remaining attempts are used first, because an apparent bug may
 * be transient: a gateway's error page also causes a `SyntaxError`. A cancelled saga compensates instead, unless its
 * pivot may have taken effect.
 *
 * @param effect - with the error of its last attempt
 * @param step - the step that the failure would cause
 */
export function pausesSaga(
  runtime: MachineRuntime,
  effect: EffectRecord,
  instance: InstanceRecord,
  step: StepResult,
  error: unknown,
): boolean {
  const declared = runtime.saga?.calls.get(effect.ref);
  // The items of a `forEach` pause individually.
  if (declared === undefined || error instanceof ItemsFailedError) return false;
  if (neverConnected(effect) && endsDeadCall(runtime, instance, declared.name)) return false;
  if (declared.isPivot && (unconfirmedBecause(effect) !== undefined || isUndecided(effect, error)))
    return true;
  // A cancellation between a pivot's attempts ends it only if it would also end the paused pivot.
  const isCutShort = declared.isPivot && effect.errors.at(-1)?.code === "CALL_NOT_MADE";
  if (isCutShort && canEndDeadCall(runtime, effect) && staysDead(runtime, effect, undefined))
    return true;
  if (mustStop(runtime, instance, declared.name) || endsDeadCall(runtime, instance, declared.name))
    return false;
  return !willRetry(runtime, declared, step) && matchesPausePolicy(runtime, effect, error);
}

/**
 * Whether the last attempt was turned away without a decision. Its client may have sent an earlier request unseen, which
 * only the service's decision on the key rules out. The step's own code can still declare a refusal.
 */
function isUndecided({ errors }: EffectRecord, error: unknown): boolean {
  const { refusal, child } = errors.at(-1) ?? {};
  const isDeclared = isNonRetryable(error) || Object(error).outcomeUnknown === false;
  return child?.isAssumed === true || (refusal === "inconclusive" && !isDeclared);
}

/**
 * Whether this error pauses a step: by the `pauseOn` of the step, its saga or its parent, or because it follows the pivot. A bug
 * in a function that prepares the call always does, as a bug in `when` stops the saga. So does a repair that finds its
 * key expired, and a step that was not started because of a contradiction.
 */
export function matchesPausePolicy(
  runtime: MachineRuntime,
  { ref, call }: EffectRecord,
  error: unknown,
): boolean {
  if (error instanceof StepContradictedError) return true;
  const bug = bugOf(error);
  if (call.pausesOnBugs && isProgrammingError(bug ?? error)) return true;
  if (bug !== undefined && matchesDeclaredPause(runtime, groupRefOf(ref), bug)) return true;
  const isPreparationBug = error instanceof ChildStartError || error instanceof LimitKeyError;
  const needsAnswer = error instanceof KeyExpiredError && error.isOfRepair;
  return isPreparationBug || needsAnswer || matchesDeclaredPause(runtime, groupRefOf(ref), error);
}

/** The part of {@link matchesPausePolicy} that the saga's author declared. Only the author's functions read the error. */
export function matchesDeclaredPause(
  { compiled, saga }: MachineRuntime,
  step: string,
  error: unknown,
): boolean {
  const { isAfterPivot, tolerate } = saga?.calls.get(step) ?? {};
  if (isAfterPivot && tolerate === undefined) return true;
  const { pauseOn, steps } = compiled.logic;
  try {
    return Boolean(unawaited(pauseOn?.(error) || steps?.[step]?.pauseOn?.(error)));
  } catch {
    return true; // Pause: a `pauseOn` that throws is itself a programming error.
  }
}

/** Which failures of a call pause its saga. With `pivot-in-doubt`, all do. */
export type PauseRule = "pivot-in-doubt" | "any-error" | "some-errors" | "never";

/** Predict {@link pausesSaga} for a call whose next error is not known yet, in a saga that is not being cancelled. */
export function pauseRuleOf(
  { compiled, saga }: MachineRuntime,
  call: Pick<EffectRecord, "ref" | "errors" | "deaths">,
  inheritsPause = false,
): PauseRule {
  const step = saga?.calls.get(groupRefOf(call.ref));
  if (step === undefined || step.continueOn === "any-error") return "never";
  if (step.isPivot && step.child === undefined && unconfirmedBecause(call) !== undefined)
    return "pivot-in-doubt";
  const own = compiled.logic.steps?.[step.name]?.pauseOn;
  if ((step.isAfterPivot && step.tolerate === undefined) || pausesOnAnyError(own))
    return maySurviveFailure(step) ? "some-errors" : "any-error";
  return step.isPivot || own || compiled.logic.pauseOn || inheritsPause ? "some-errors" : "never";
}

/** Whether this call is an operator's replay of a saga step that had paused, or is being ended by its saga. */
export function wasPaused({ saga }: MachineRuntime, effect: EffectRecord): boolean {
  if (isEnding(effect)) return true;
  return (
    effect.commandId !== undefined &&
    effect.errors.at(-1)?.code !== "UNSTORABLE_RESULT" &&
    saga?.calls.has(effect.ref) === true
  );
}
