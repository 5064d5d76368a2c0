import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { statusCodesOf } from "../../dead-letters/status-codes.ts";
import { isOutcomeUnknown } from "../../kernel/unknown-outcome.ts";
import { pendingTimesOf } from "../../ports/pending-calls.ts";
import type { EffectRecord, PastCall } from "../../ports/records.ts";
import { type KeyOutcome, keyHistoryOf, keyOutcomeOf } from "../key-history.ts";
import { hasServiceResult, wasNotMade } from "../key-statements.ts";
import type { Attempts } from "./evidence.ts";
import { refusalOf } from "./stored-refusal.ts";

/**
 * Combine the calls that share a key. Without any call, the outcome is unknown.
 *
 * @param isPassed - whether the saga went on as if the last call had succeeded
 */
export function attemptsOfCalls(stored: readonly PastCall[], isPassed: boolean): Attempts {
  const calls = stored.map(withoutHarmlessInterruptions);
  const errors = calls.flatMap((call) => call.errors);
  const settled = keyOutcomeOf(calls);
  const outcome = outcomeOf(calls, settled, isPassed);
  const isFound = settled.isFound || (outcome === "refused" && settled.isRefused);
  const doubt = isFound ? undefined : errors.findLast(({ outcomeUnknown }) => outcomeUnknown);
  const error = doubt ?? errors.at(-1);
  const pending = calls.at(-1)?.pending;
  return {
    outcome,
    ...(isFound && { source: "lookup" }),
    attempts: calls.reduce((sum, call) => sum + countAttempts(call), 0),
    error: outcome === "succeeded" || pending ? undefined : error,
    ...(pending && { pending: pendingTimesOf(pending) }),
    isPending: calls.some(({ status }) => status === "pending" || status === "dead"),
    ...(calls.at(-1)?.status === "pending" && calls.every(wasNeverSent) && { isUnsent: true }),
    ...(awaitsRetry(calls.at(-1)) && keyHistoryOf(calls)?.isUnsent && { isUnconnected: true }),
  };
}

/** Whether a call's latest attempt has failed, and no worker has claimed the next. A replay counts its attempts from 1 again. */
function awaitsRetry(call: PastCall | undefined): boolean {
  if (call?.status !== "pending" || call.errors.length === 0) return false;
  return call.attempts === 0 || call.attempts === call.errors.at(-1)?.attempt;
}

/** The interrupted attempts of a call had no effect if its last attempt found that its child saga was never started. */
function withoutHarmlessInterruptions(call: PastCall): PastCall {
  const last = call.errors.at(-1);
  return last?.child && last.code === "CALL_NOT_MADE"
    ? { ...call, deaths: 0, errors: [last] }
    : call;
}

function outcomeOf(
  calls: readonly PastCall[],
  settled: KeyOutcome,
  isPassed: boolean,
): Attempts["outcome"] {
  if (calls.length === 0) return "unknown";
  if (settled.hasSucceeded) return "succeeded";
  if (isPassed || calls.some(({ isSupplied }) => isSupplied)) return "skipped";
  // A call that is running again asks its provider once more.
  if (settled.isRefused && calls.at(-1)?.status !== "pending") return "refused";
  if (calls.some(mayHaveTakenEffect)) return "unknown";
  return areRefusals(calls.flatMap(({ errors }) => errors)) ? "refused" : "assumed";
}

/** The service's decision on a key also covers the earlier requests with that key, but no later one. */
function areRefusals(errors: readonly ErrorRecord[]): boolean {
  return !isLastInconclusive(errors) && !refusalsOf(errors).includes(undefined);
}

/** Whether the last attempt that was made was turned away without a decision on its key. */
export function isLastInconclusive(errors: readonly ErrorRecord[]): boolean {
  return refusalsOf(errors).at(-1) === "inconclusive";
}

function refusalsOf(errors: readonly ErrorRecord[]): readonly ErrorRecord["refusal"][] {
  return errors.filter((error) => !wasNotMade(error)).map(refusalOf);
}

/**
 * Whether a provider has refused a call that has just failed, so that the ledger will list its key as `refused`. A call
 * that repeats the key of an earlier one lacks that call's evidence, so only a lookup decides it.
 */
export function isKeyRefused(effect: Pick<EffectRecord, "errors" | "deaths" | "call">): boolean {
  const { errors, call } = effect;
  const last = errors.at(-1);
  if (last?.found === "refused") return true;
  if (last === undefined || wasNotMade(last) || call.repeatsKey) return false;
  return !leavesDoubt(effect) && areRefusals(errors);
}

function leavesDoubt({ deaths, errors }: Pick<PastCall, "deaths" | "errors">): boolean {
  return deaths > 0 || errors.length === 0 || errors.some(({ outcomeUnknown }) => outcomeUnknown);
}

/** The call of a restarted child saga also stands for that child's earlier runs. */
function wasNeverSent({ attempts, deaths, errors, startedAtMs, child }: PastCall): boolean {
  return (
    startedAtMs === undefined && attempts + deaths + errors.length === 0 && child === undefined
  );
}

function mayHaveTakenEffect(call: PastCall): boolean {
  const { status, errors } = call;
  if (status === "cancelled" && wasNeverSent(call)) return false;
  // A call is also dead-lettered if it succeeded and the saga's next transition threw.
  const last = errors.at(-1);
  const hasFailed = status === "failed" || (status === "dead" && last && refusalOf(last));
  return !hasFailed || leavesDoubt(call);
}

/** A replay resets a call's counter, but keeps its errors. Both include attempts that the engine never made, so subtract those. */
function countAttempts(call: PastCall): number {
  const { attempts, errors, pending } = call;
  const recorded = errors.length + Number(hasServiceResult(call) || pending !== undefined);
  const notMade = errors.filter((error) => wasNotMade(error) || error.code === "KEY_EXPIRED");
  return Math.max(attempts, recorded) - notMade.length;
}

/** Releases before 0.3 did not record `outcomeUnknown`, so infer it from what they stored of each error. */
export function withInferredOutcomes(call: PastCall): PastCall {
  const errors = call.errors.map(
    (error): ErrorRecord =>
      !refusalOf(error) && looksUndecided(error) ? { ...error, outcomeUnknown: true } : error,
  );
  return { ...call, errors };
}

function looksUndecided({ causes = [], ...error }: ErrorRecord): boolean {
  const chain = [error, ...causes].reduceRight<object | undefined>(
    (cause, { name, code, message }) => ({
      name,
      code,
      cause,
      // A 503 stays assumed: its Retry-After was not stored, and it has no dead letter that could allow a restart.
      status: statusCodesOf(message)
        .map(Number)
        .find((status, at) => at === 0 && status !== 503),
    }),
    undefined,
  );
  return isOutcomeUnknown(chain);
}
