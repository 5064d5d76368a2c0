import { provesSuccess } from "../dead-letters/error-fields.ts";
import type { ErrorRecord } from "../dead-letters/letter.ts";
import { OWN_FAULT_AFTER_MS, workingMsBetween } from "../kernel/next-gate.ts";
import { type MachineCatalog, versionOf } from "../planner/machines/machine-runtime.ts";
import { type EffectPolicy, effectBackoffMs } from "../ports/effect-policy.ts";
import { groupRefOf } from "../ports/item-groups.ts";
import type { EffectRecord } from "../ports/records.ts";
import { pausesOnOutage } from "../sagas/error-policies.ts";
import { maySurviveFailure } from "../sagas/step-facts.ts";

/** The most errors that a call keeps. Each attempt rewrites them all, and attempts may be unlimited. */
const ERRORS_MAX = 100;

/** The fields of an error that say what became of its key. */
const EVIDENCE = [
  "refused",
  "refusal",
  "outcomeUnknown",
  "found",
  "hasLookup",
  "isUnsent",
] as const;

/** What a worker knows of the service of a call that waits out outages. */
export interface ServiceHealth {
  readonly isClosed: boolean;
  readonly answeredAtMs: number | undefined;
}

const NOTHING_EXEMPT = { ms: 0, attempts: 0 };

/**
 * Add to a failure what its call's retry policy must not count: the time spent waiting, and the time and attempts of an outage.
 * The time before an outage error counts only while the service was answering other calls.
 *
 * @param health - undefined unless the call waits out outages
 */
export function withExemption(
  { errors }: EffectRecord,
  failure: ErrorRecord,
  health: ServiceHealth | undefined,
): ErrorRecord {
  const earlier = latestRunOf([...errors, failure]).slice(0, -1);
  const { ms, attempts } = exemptionOf(earlier);
  const previous = earlier.at(-1) ?? failure;
  const [fromMs, toMs] = [Date.parse(previous.at), Date.parse(failure.at)];
  const isExempt = health && (failure.isOutage || (failure.isServerError && health.isClosed));
  // The call could not have been attempted earlier, so the delay that an outage requested is exempt too.
  const hasWaited = previous.precedesWait || (health && previous.isOutage && !isExempt);
  const workingMs = isExempt ? workingMsBetween(health.answeredAtMs, fromMs, toMs) : toMs - fromMs;
  const exempt = {
    ms: ms + toMs - fromMs - (hasWaited ? 0 : workingMs),
    attempts: attempts + (isExempt ? 1 : 0),
  };
  return exempt.ms + exempt.attempts > 0 ? { ...failure, exempt } : failure;
}

/** The attempts of a call that count towards its limit, including the current one. */
export function countedAttempts({ attempts, errors }: EffectRecord): number {
  return attempts - (attempts > 1 ? exemptionOf(latestRunOf(errors)).attempts : 0);
}

/**
 * The delay before a failed call's next attempt; undefined if its attempts or its time are used up.
 *
 * @param failure - the error of the attempt that has just ended, after {@link withExemption}
 */
export function nextAttemptInMs(
  policy: EffectPolicy,
  { attempts, errors }: EffectRecord,
  failure: ErrorRecord,
  waitsOutOutage: boolean,
  random?: () => number,
): number | undefined {
  const { exempt = NOTHING_EXEMPT, retryAfterMs, isOutage } = failure;
  if (attempts - exempt.attempts >= policy.attemptsMax) return undefined;
  const since = firstOfLatestRun([...errors, failure]) ?? failure;
  const elapsedMs = Date.parse(failure.at) - Date.parse(since.at) - exempt.ms;
  const limitMs = waitsOutOutage && isOutage ? OWN_FAULT_AFTER_MS : Infinity;
  const leftMs = (policy.retry?.maxElapsedMs ?? limitMs) - elapsedMs;
  if (leftMs <= (waitsOutOutage ? 0 : (retryAfterMs ?? 0))) return undefined;
  // A delay that the step's own code chose replaces the backoff, but one that a provider requests can only lengthen it.
  if (retryAfterMs !== undefined && !isOutage) return retryAfterMs;
  return Math.max(retryAfterMs ?? 0, Math.min(effectBackoffMs(policy, attempts, random), leftMs));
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

function latestRunOf(errors: readonly ErrorRecord[]): readonly ErrorRecord[] {
  const first = firstOfLatestRun(errors);
  return first === undefined ? [] : errors.slice(errors.lastIndexOf(first));
}

/** The latest exemption in a run. The last error may have none, as after a crash or a shutdown. */
function exemptionOf(run: readonly ErrorRecord[]): NonNullable<ErrorRecord["exempt"]> {
  return run.findLast(({ exempt }) => exempt)?.exempt ?? NOTHING_EXEMPT;
}
