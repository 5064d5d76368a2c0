import { provesSuccess } from "../dead-letters/error-fields.ts";
import type { ErrorRecord } from "../dead-letters/letter.ts";
import { type MachineCatalog, versionOf } from "../planner/machines/machine-runtime.ts";
import { type EffectPolicy, effectBackoffMs } from "../ports/effect-policy.ts";
import { groupRefOf } from "../ports/item-groups.ts";
import type { EffectRecord } from "../ports/records.ts";
import { pausesOnOutage } from "../sagas/error-policies.ts";
import { maySurviveFailure } from "../sagas/step-facts.ts";

/** The most errors that a call keeps. Each attempt rewrites them all, and attempts may be unlimited. */
const ERRORS_MAX = 100;

/** The fields of an error that say what became of its key. */
const EVIDENCE = ["refused", "refusal", "outcomeUnknown", "found", "hasLookup"] as const;

/**
 * The delay before a failed call's next attempt; undefined if its attempts or its time are used up.
 *
 * @param failure - the error of the attempt that has just ended
 */
export function nextAttemptInMs(
  policy: EffectPolicy,
  { attempts, errors }: EffectRecord,
  failure: ErrorRecord,
  random?: () => number,
): number | undefined {
  if (attempts >= policy.attemptsMax) return undefined;
  const since = firstOfLatestRun([...errors, failure]) ?? failure;
  const elapsedMs = Date.parse(failure.at) - Date.parse(since.at);
  const leftMs = (policy.retry?.maxElapsedMs ?? Infinity) - elapsedMs;
  if (leftMs <= (failure.retryAfterMs ?? 0)) return undefined;
  return failure.retryAfterMs ?? Math.min(effectBackoffMs(policy, attempts, random), leftMs);
}

/**
 * Whether a saga's chart will call a failed step again. It errs towards false, because the key is older than the first failure.
 *
 * @param ageMs - of the call's key
 */
export function isRetriedByChart(
  machines: MachineCatalog,
  effect: EffectRecord,
  { retryAfterMs = 0 }: ErrorRecord,
  ageMs: number,
): boolean {
  const lookup = versionOf(machines, effect);
  if (lookup.kind === "missing") return false;
  const { saga, definition } = lookup.runtime;
  const retry = definition.logic.steps?.[effect.ref]?.retry;
  if (retry === undefined || saga?.calls.get(effect.ref)?.retryState === undefined) return false;
  const failures = (effect.call.earlierAttempts ?? 0) + 1;
  return failures < retry.maxAttempts && ageMs + retryAfterMs < (retry.maxElapsedMs ?? Infinity);
}

/** Whether a saga calls a step again, or pauses at it, because its call has ended with a retryable error. */
export function retriesOrPauses(
  machines: MachineCatalog,
  effect: EffectRecord,
  failure: ErrorRecord,
): boolean {
  const lookup = versionOf(machines, effect);
  if (lookup.kind === "missing") return false;
  const { saga, definition } = lookup.runtime;
  const step = saga?.calls.get(groupRefOf(effect.ref));
  if (step === undefined || maySurviveFailure(step)) return false;
  const pauses = pausesOnOutage(definition.logic.steps?.[step.name]?.pauseOn);
  return pauses || isRetriedByChart(machines, effect, failure, 0);
}

/** Add an error to a call's. Beyond the limit, drop the oldest one whose evidence a later error repeats. */
export function withError(
  errors: readonly ErrorRecord[],
  added: ErrorRecord,
): readonly ErrorRecord[] {
  const all = [...errors, added];
  if (all.length <= ERRORS_MAX) return all;
  const first = firstOfLatestRun(all);
  const lastLike = (error: ErrorRecord): ErrorRecord | undefined =>
    all.findLast((one) => EVIDENCE.every((field) => one[field] === error[field]));
  const success = all.findLast(provesSuccess);
  const dropped = all.find((one) => one !== first && one !== success && one !== lastLike(one));
  return all.filter((one) => one !== dropped);
}

/** A replay keeps a call's errors, and numbers its attempts from 1 again. */
function firstOfLatestRun(errors: readonly ErrorRecord[]): ErrorRecord | undefined {
  return errors.findLast(({ attempt }, at) => {
    const previous = errors[at - 1];
    return attempt === 1 || previous === undefined || attempt < previous.attempt;
  });
}
