import type { Chart } from "../../charts/chart.ts";
import { requestsOf } from "../../charts/saga-requests.ts";
import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { statusCodesOf } from "../../dead-letters/status-codes.ts";
import { requestOfLetter } from "../../dispatcher/planning/request-letter.ts";
import { stepCallsOf } from "../../dispatcher/planning/saga-calls.ts";
import { isJsonObject, type JsonObject } from "../../kernel/json.ts";
import { isOutcomeUnknown } from "../../kernel/unknown-outcome.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import type { PastCall, PastRequestLetter } from "../../ports/records.ts";
import { type SagaModel, sagaModelOf } from "../../sagas/saga-model.ts";
import type { SagaFailure } from "../../sagas/saga-types.ts";
import { type ReviewedItems, reviewItems, withoutUnstartedItems } from "./review-items.ts";

/** The error that ended a saga, with the `cause` chain of the call that threw it. Not masked. */
export interface StepFailure extends SagaFailure, Pick<ErrorRecord, "causes"> {}

/** The external effects that a failed saga left behind, as step names. */
export interface FailureReview {
  /** The compensated steps, in the order of their compensations. A `forEach` is listed if any item was compensated. */
  readonly compensated: readonly string[];
  /** Steps that took effect and have no compensation. */
  readonly irreversible: readonly string[];
  /** Steps that took effect, and whose compensation failed or did not run. */
  readonly outstanding: readonly string[];
  /** Steps that may have taken effect, and were not compensated. */
  readonly unknown: readonly string[];
  /** Steps that may have taken effect, and whose dead letter an operator resolved without running the compensation. */
  readonly resolved: readonly string[];
  /** The refs of the calls behind these steps, such as `pay[2]`. */
  readonly items: ReviewedItems;
}

/** The failure recorded in a saga's snapshot; undefined if there is none, or if the snapshot is not a saga's. */
export function failureIn(
  snapshot: unknown,
  calls: readonly Pick<PastCall, "ref" | "errors">[] = [],
): StepFailure | undefined {
  const { error, compensated } = contextOf(snapshot);
  if (!isJsonObject(error) || typeof error.step !== "string" || !Array.isArray(compensated))
    return undefined;
  const { step } = error;
  const reason = String(error.reason ?? "error") as SagaFailure["reason"];
  const failure = { step, reason, type: String(error.type), message: String(error.message ?? "") };
  const ref = reason === "compensation" ? `compensate_${step}` : step;
  const thrown = calls.findLast((call) => call.ref === ref)?.errors.at(-1);
  return thrown?.message === failure.message ? { ...failure, causes: thrown.causes } : failure;
}

/**
 * Compare the steps that a finished saga executed with those that it compensated.
 *
 * @param calls - all of the instance's calls, oldest first
 * @param requestLetters - oldest first
 */
export function reviewFailure(
  chart: Chart,
  snapshot: unknown,
  calls: readonly PastCall[],
  requestLetters: readonly PastRequestLetter[] = [],
): FailureReview | undefined {
  const saga = sagaModelOf(chart);
  const failure = failureIn(snapshot);
  if (saga === undefined || failure === undefined) return undefined;
  const context = contextOf(snapshot);
  const compensated = (context.compensated as readonly unknown[]).map(String);
  const completed = Object.keys(isJsonObject(context.results) ? context.results : {});
  const hasCompensation = (step: string) => saga.compensations.some((one) => one.step === step);
  const bare = stepsWithoutCompensation(chart);
  // A `forEach` that failed has no result, but some of its items may have succeeded.
  const tookEffect = (step: string) =>
    completed.includes(step) ||
    calls.some(({ ref, status }) => status === "done" && groupRefOf(ref) === step);
  const isUnanswered =
    failure.reason === "timeout" && bare.includes(failure.step) && !tookEffect(failure.step);
  const isOld = isJsonObject(snapshot) && snapshot.stepCalls === undefined;
  const doubtful = (call: PastCall) =>
    mayHaveTakenEffect(call) || (isOld && call.errors.some(looksUndecided));
  const accounted = [...completed, ...compensated];
  const unsettled = unsettledCalls(saga, withoutUnstartedItems(calls), accounted, doubtful);
  const resolvedKeys = new Set(
    calls.filter((call) => call.isResolved).map((call) => call.idempotencyKey),
  );
  const refsOf = (isResolved: boolean) =>
    unsettled
      .filter(({ idempotencyKey }) => resolvedKeys.has(idempotencyKey) === isResolved)
      .map(({ ref }) => ref);
  const requests = reviewRequests(requestLetters);
  const unknown = [...refsOf(false), ...(isUnanswered ? [failure.step] : []), ...requests.unknown];
  const resolved = [...refsOf(true), ...requests.resolved];
  // The snapshot names the steps of this run, so that the items of a run before a restart are ignored.
  const reached = [...accounted, ...Object.keys(stepCallsOf(snapshot as JsonObject) ?? {})];
  const items = reviewItems(calls, reached);
  const notUndone = [...items.withoutSuccess, ...requests.unknown, ...requests.resolved];
  const order = saga.compensations.map(({ step }) => step);
  const bySaga = stepsOf([
    ...compensated.filter((step) => !notUndone.includes(step)),
    ...items.undone,
  ]).toSorted((one, other) => order.indexOf(one) - order.indexOf(other));
  const byReplay = [...compensatedByReplay(calls), ...requests.compensated].filter(
    (step) => hasCompensation(step) && !completed.includes(step),
  );
  const isSettled = (step: string) => !unknown.includes(step) && !resolved.includes(step);
  return {
    compensated: stepsOf([...bySaga, ...byReplay.filter(isSettled)]),
    irreversible: bare.filter(tookEffect),
    outstanding: stepsOf([...completed, ...items.kept]).filter(
      (step) => hasCompensation(step) && !compensated.includes(step),
    ),
    unknown: stepsOf(unknown),
    resolved: stepsOf(resolved),
    items: { compensated: items.undone, outstanding: items.kept, unknown, resolved },
  };
}

/** The distinct steps of these calls. */
function stepsOf(refs: readonly string[]): readonly string[] {
  return [...new Set(refs.map(groupRefOf))];
}

/** The request steps with an unknown outcome, by what became of each request's latest dead letter. */
function reviewRequests(
  letters: readonly PastRequestLetter[],
): Pick<FailureReview, "compensated" | "unknown" | "resolved"> {
  const latest = new Map(
    letters.flatMap((letter) => {
      const request = requestOfLetter(letter);
      return request === undefined ? [] : [[request.ofStep, { ...letter, ...request }] as const];
    }),
  );
  const stepsWith = (wanted: string | null): readonly string[] =>
    [...latest.values()].filter(({ resolution }) => resolution === wanted).map(({ step }) => step);
  return {
    compensated: stepsWith("compensated"),
    unknown: stepsWith(null),
    resolved: stepsWith("resolved"),
  };
}

/**
 * The refs of the calls that were compensated by replaying an unknown outcome's dead letter. Such a compensation has the
 * ref `<compensation>#<command>`, and is not recorded in the snapshot.
 */
function compensatedByReplay(calls: readonly PastCall[]): readonly string[] {
  const keys = new Set(
    calls
      .filter(({ ref, status }) => status === "done" && ref.includes("#"))
      .map(({ stepIdempotencyKey }) => stepIdempotencyKey),
  );
  return calls.filter(({ idempotencyKey }) => keys.has(idempotencyKey)).map(({ ref }) => ref);
}

/** The steps that call a service or send a command, and have no compensation. */
export function stepsWithoutCompensation(chart: Chart): readonly string[] {
  const saga = sagaModelOf(chart);
  if (saga === undefined) return [];
  const steps = new Set([...saga.calls.keys(), ...requestsOf(chart).map(({ step }) => step)]);
  return [...steps].filter((name) => !saga.compensations.some(({ step }) => step === name));
}

/**
 * The calls of steps that may have taken effect, and whose idempotency key neither succeeded nor was compensated.
 *
 * @param accounted - steps whose latest key has a result or a compensation in the saga, including results supplied by
 *   an operator
 */
function unsettledCalls(
  saga: SagaModel,
  calls: readonly PastCall[],
  accounted: readonly string[],
  isDoubtful: (call: PastCall) => boolean,
): readonly PastCall[] {
  const settledKeys = new Set([
    ...calls
      .filter(({ status }) => status === "done")
      .flatMap(({ idempotencyKey, stepIdempotencyKey }) => [idempotencyKey, stepIdempotencyKey]),
    ...accounted.map((step) => calls.findLast(({ ref }) => ref === step)?.idempotencyKey),
  ]);
  return calls
    .filter((call) => !settledKeys.has(call.idempotencyKey) && isDoubtful(call))
    .filter(({ ref }) => saga.calls.has(groupRefOf(ref)));
}

function mayHaveTakenEffect({ status, deaths, errors, hasSucceededLate }: PastCall): boolean {
  const isLost = errors.some(({ outcomeUnknown }) => outcomeUnknown);
  return status === "cancelled" || deaths > 0 || hasSucceededLate || isLost;
}

/**
 * Whether a stored error suggests an unknown outcome. Releases before 0.3 recorded neither `stepCalls` nor
 * `outcomeUnknown`, so this is inferred from the error's name, code and message.
 */
function looksUndecided({ causes = [], ...error }: ErrorRecord): boolean {
  const chain = [error, ...causes].reduceRight<object | undefined>(
    (cause, { name, code, message }) => ({
      name,
      code,
      cause,
      status: Number(statusCodesOf(message)[0]),
    }),
    undefined,
  );
  return isOutcomeUnknown(chain);
}

function contextOf(snapshot: unknown): JsonObject {
  return isJsonObject(snapshot) && isJsonObject(snapshot.context) ? snapshot.context : {};
}
