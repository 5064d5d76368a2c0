import type { ErrorRecord } from "../dead-letters/letter.ts";
import { isCallback } from "../instances/actors/actor-call.ts";
import { systemTimers } from "../kernel/clock.ts";
import { areResultsLonger } from "../kernel/context-texts.ts";
import { isPendingError } from "../kernel/pending-error.ts";
import { inSpan } from "../kernel/tracing.ts";
import { decideKey } from "../ledger/key-decision.ts";
import { effectError } from "../planner/effect-error.ts";
import { endsAttempts } from "../planner/errors.ts";
import { handlesError, versionOf } from "../planner/machines/machine-runtime.ts";
import type { PlanEnvironment } from "../planner/plan-environment.ts";
import { itemGroupOf } from "../planner/saga/item-groups.ts";
import { keyFactsOfEffect, keyPolicyOf, keyPolicyOfCall } from "../planner/saga/key-policy.ts";
import type { EffectOutcome } from "../planner/work/work.ts";
import {
  type EffectPolicy,
  effectPolicyOf,
  ISOLATED_CRASHES_MIN,
  REQUESTS_WITH_LOOKUP,
} from "../ports/effect-policy.ts";
import { isEnding } from "../ports/ending-calls.ts";
import { WORKER_DIED } from "../ports/errors.ts";
import { groupRefOf } from "../ports/item-groups.ts";
import type { EffectRecord } from "../ports/records.ts";
import { DEFAULT_KEY_LIFETIME_MS } from "../sagas/key-lifetime.ts";
import { hasOneCall } from "../sagas/step-facts.ts";
import type { CallControl } from "./call-control.ts";
import { AttemptProgress, continuesStep, withEarlierProgress } from "./call-progress.ts";
import { callService, errorOf, spanOf } from "./call-service.ts";
import { endsWithoutAttempt, isStepCancelled, repeatsAttempt } from "./cancelled-while-queued.ts";
import { childCallOf, runChildCall } from "./child-calls.ts";
import { createCallHost } from "./create-call-host.ts";
import { checkEnding, wasDead } from "./ending-calls.ts";
import {
  CallKillsWorkerError,
  CallNotMadeError,
  SagaTooLargeError,
  StateLeftError,
  WorkerStoppingError,
} from "./errors.ts";
import { startFollowUp } from "./follow-up.ts";
import { type CallGate, gateOfCall } from "./gates/gate-of-call.ts";
import { ANSWER, gateOutcomeOf } from "./gates/gate-outcome.ts";
import { isHeldBack, parkAtGate, serviceStatusOf } from "./gates/park-at-gate.ts";
import { attemptWithKey, type GuardedAttempt, loadKeyHistory, needsHistory } from "./guard-key.ts";
import { guardStep, needsStepGuard, repeatsUndo } from "./guard-step.ts";
import { withStoppedGroup } from "./item-calls.ts";
import {
  countedAttempts,
  isRetriedByChart,
  nextAttemptInMs,
  retriesOrPauses,
  type ServiceHealth,
  withError,
  withExemption,
} from "./next-attempt.ts";
import { parkCall } from "./pending-calls.ts";
import { noteAfterTimeout, recordLate } from "./record-late.ts";
import { reportLateSuccess } from "./report-late-success.ts";
import { runLookup } from "./run-lookup.ts";
import type { CallRunDependencies } from "./runner-dependencies.ts";
import { isSuspectCall } from "./suspect-calls.ts";
import { NEVER_ABORTED, whenAvailable } from "./when-available.ts";

/** The limit on the JSON of a saga's results. A worker loads them as one text. */
const RESULTS_LENGTH_MAX = 64 * 2 ** 20;

/** Make one attempt of a call, which ends in a result, a retry, or a callback that keeps running. */
export async function runCall(
  deps: CallRunDependencies,
  claimed: EffectRecord,
  controller: CallControl,
): Promise<void> {
  const version = unknownVersionOf(deps.env, claimed);
  if (version !== undefined && !(await loadVersion(deps, claimed, version, controller))) return;
  const effect = wasDead(claimed) ? await checkEnding(deps, claimed, controller) : claimed;
  if (effect === undefined) return;
  // Such a call is never sent, and only its key's history says how it ends.
  const ends = isEnding(effect);
  const policy = policyOf(deps.env, effect);
  if (isPoisonCall(effect, policy)) {
    const error = new CallKillsWorkerError(effect.src, effect.deaths);
    // Undo the attempt that the claim counted, because it is never made.
    return deps.onResult({ ...effect, attempts: effect.attempts - 1 }, { kind: "failed", error });
  }
  // Check the saga itself too, because a call that got its permit just before the cancellation is not marked as
  // withdrawn.
  const mayBeCancelled = effect.permitId !== undefined && !repeatsAttempt(effect);
  const isCancelled =
    !ends &&
    ((endsWithoutAttempt(effect) && effect.call.forEach === undefined) ||
      (mayBeCancelled &&
        (await whenAvailable(controller.signal, () => isStepCancelled(deps, effect)))));
  const resumed = continuesStep(effect)
    ? await withEarlierProgress(deps.store, effect, controller)
    : effect;
  if (controller.reason !== undefined) return; // the call was ended or released during one of the reads above
  if (isCancelled) {
    const status = serviceStatusOf(deps.gates, gateOfCall(deps.env.machines, effect, policy));
    const error = new CallNotMadeError(effect.src, status);
    return deps.onResult(effect, { kind: "failed", error });
  }
  if (!ends && lacksRoom(deps.env, effect)) {
    const error = new SagaTooLargeError(effect.ref, RESULTS_LENGTH_MAX);
    return deps.onResult(effect, { kind: "failed", error });
  }
  if (!ends && needsStepGuard(effect)) {
    const outcome = await whenAvailable(controller.signal, () => guardStep(deps, effect));
    if (controller.reason !== undefined) return;
    if (outcome !== undefined) return settleAttempt(deps, effect, policy, controller, outcome);
  }
  const ready = deps.items.owns(effect) ? await deps.items.prepare(effect, controller) : resumed;
  if (ready === undefined) return;
  const child = childCallOf(deps.env, ready);
  if (child !== undefined) return runChildCall(deps, ready, child, controller);
  const keys = keyPolicyOfCall(deps.env.machines, ready);
  const facts = keyFactsOfEffect(deps.env.machines, ready);
  const history = needsHistory(ready, facts, deps.env.clock.now().getTime())
    ? await loadKeyHistory(deps, ready, controller)
    : undefined;
  if (controller.reason !== undefined) return;
  const firstSentAtMs =
    history?.firstSentAtMs ?? ready.startedAtMs ?? deps.env.clock.now().getTime();
  const attempt = { effect: ready, firstSentAtMs, timeoutMs: policy.timeoutMs };
  const { asks, hasLookup } = ready.call;
  const decision = history ? decideKey(history, facts) : "send";
  const gate = gateOfCall(deps.env.machines, ready, policy);
  // An operator's lookup and the poll of a pending call never wait, nor does an attempt whose outcome its key's history decides.
  const mayWait = !ends && !asks && !ready.pending && (decision === "send" || decision === "ask");
  if (gate && mayWait && isHeldBack(deps.gates, ready, gate)) {
    const lifetimeMs = facts.lifetimeMs ?? DEFAULT_KEY_LIFETIME_MS;
    const usedMs = history?.lifeMs ?? deps.env.clock.now().getTime() - firstSentAtMs;
    if (await parkAtGate(deps.gates, ready, gate, lifetimeMs - usedMs, controller)) return;
    if (controller.reason !== undefined) return;
  }
  const isUndecided = history?.finding || decision !== "send";
  if (ends || keys?.lookup || asks || hasLookup || isUndecided) {
    const guarded = { ...attempt, ...keys, lifetimeMs: facts.lifetimeMs, history };
    return runGuarded(deps, guarded, policy, controller);
  }
  const progress = new AttemptProgress(deps.store, ready, controller);
  const outcome = await call(
    deps,
    progress,
    attempt,
    controller,
    deps.admission.begin(ready, policy.timeoutMs),
  );
  if (progress.saving !== undefined) await progress.saving;
  return settleAttempt(deps, progress.effect, policy, controller, outcome);
}

/** Run an operator's lookup, or the attempt of a call whose key needs a decision. All its requests share one permit. */
async function runGuarded(
  deps: CallRunDependencies,
  attempt: Omit<GuardedAttempt, "send" | "isLast">,
  policy: EffectPolicy,
  controller: CallControl,
): Promise<void> {
  let { effect } = attempt;
  const gate = gateOfCall(deps.env.machines, effect, policy);
  const endPermit = deps.admission.begin(effect, policy.timeoutMs * (policy.requestsMax ?? 1));
  // A request that has timed out keeps the permit until it returns.
  let open = 1;
  const onSettled = (): void => {
    open -= 1;
    if (open === 0) endPermit?.();
  };
  const send = async (control: CallControl): Promise<EffectOutcome> => {
    open += 1;
    const progress = new AttemptProgress(deps.store, effect, control);
    const outcome = await call(deps, progress, attempt, control, onSettled);
    await progress.saving;
    effect = progress.effect;
    return outcome;
  };
  const isLast = (failure: ErrorRecord): boolean => {
    const ageMs = Date.parse(failure.at) - attempt.firstSentAtMs;
    const health = healthOf(deps, gate);
    const counted = withExemption(effect, failure, health);
    return (
      nextAttemptInMs(policy, effect, counted, health !== undefined, () => 0) === undefined &&
      !isRetriedByChart(deps.env.machines, effect, failure, ageMs)
    );
  };
  const isAsked = effect.call.asks !== undefined;
  const outcome = await (isAsked
    ? runLookup(deps, attempt, controller)
    : attemptWithKey(deps, { ...attempt, send, isLast }, controller)
  ).finally(onSettled);
  if (outcome.kind === "pending") {
    if (gate && !effect.pending) deps.gates.note(gate, ANSWER);
    const isParked = !controller.reason && (await parkCall(deps, effect, outcome, controller));
    if (isParked || isAsked || effect.pending || controller.reason instanceof WorkerStoppingError)
      return;
    return startFollowUp(deps, effect, { after: effect.errors.length, data: outcome.data });
  }
  if (!isAsked) return settleAttempt(deps, effect, policy, controller, outcome);
  if (controller.reason === undefined) deps.onResult(effect, outcome);
}

/** Whether a call is that of a saga's step, and the saga's results have reached their limit. Compensations always run. */
function lacksRoom({ machines }: PlanEnvironment, effect: EffectRecord): boolean {
  if (!areResultsLonger(effect.call.context, RESULTS_LENGTH_MAX)) return false;
  const lookup = versionOf(machines, effect);
  return lookup.kind === "found" && lookup.runtime.saga?.calls.has(effect.ref) === true;
}

/**
 * Load the version of a call's instance. No other version can stand in for it, because the call's name may mean other
 * work there. A call that this worker cannot run is released, which does not use an attempt.
 *
 * @returns whether the call may run now
 */
async function loadVersion(
  deps: CallRunDependencies,
  effect: EffectRecord,
  chartId: number,
  control: CallControl,
): Promise<boolean> {
  await whenAvailable(control.signal, () => deps.prepareCharts([chartId]));
  if (control.reason !== undefined) return false;
  const isHeld = unknownVersionOf(deps.env, effect) !== undefined;
  // Without the version, the runner could apply neither its limits nor the isolation of a suspected poison call.
  if (!isHeld && !isSuspectCall(effect)) return deps.admission.admits(effect);
  const delayMs = isHeld ? deps.heldDelayMs() : 0;
  await whenAvailable(control.signal, () => deps.store.releaseEffects([effect.id], delayMs));
  if (!isHeld) deps.onRescheduled(0);
  return false;
}

async function settleAttempt(
  deps: CallRunDependencies,
  effect: EffectRecord,
  policy: EffectPolicy,
  controller: CallControl,
  outcome: EffectOutcome,
): Promise<void> {
  const { reason } = controller;
  if (reason instanceof WorkerStoppingError) return; // already released; another worker retries it
  if (reason instanceof StateLeftError) {
    return recordLate(deps, effect, outcome);
  }
  const gate = gateOfCall(deps.env.machines, effect, policy);
  if (outcome.kind === "answered") {
    if (gate) deps.gates.note(gate, ANSWER);
    // Before the result, so that a crash cannot lose the report.
    const kind = repeatsUndo(effect)
      ? "repeated"
      : effect.call.replays?.isAfterSuccess && "replayed";
    if (kind) await whenAvailable(NEVER_ABORTED, () => reportLateSuccess(deps, effect, { kind }));
    if (!isCallback(effect.call)) deps.onResult(effect, outcome);
    return;
  }
  if (isEnding(effect)) return deps.onResult(effect, outcome);
  const failure = effectError(deps.env, effect, outcome.error);
  const health = healthOf(deps, gate);
  const record = withExemption(effect, failure, health);
  const evidence = gate && gateOutcomeOf(effect, gate, record, outcome.error);
  if (gate && evidence) deps.gates.note(gate, evidence);
  deps.log.failed(effect, record);
  const delayMs = nextAttemptInMs(policy, effect, record, health !== undefined, deps.random);
  if (
    record.isUnmarkedRefusal &&
    (delayMs !== undefined || retriesOrPauses(deps.env.machines, effect, record))
  )
    deps.log.unmarkedRefusal(effect);
  if (delayMs === undefined || endsAttempts(outcome.error)) {
    return deps.onResult(effect, outcome);
  }
  if (effect.call.forEach !== undefined && (await deps.items.isStopped(effect, controller))) {
    return deps.onResult(withStoppedGroup(effect), outcome);
  }
  // Do not retry if the saga was cancelled. Check the saga itself, because a call is not marked as withdrawn if it was
  // a dead letter at the time, or if it was queued again to get the permit for a repeated attempt.
  const mayBeCancelled =
    effect.commandId !== undefined || (effect.permitId !== undefined && repeatsAttempt(effect));
  const isLast =
    mayBeCancelled && (await whenAvailable(controller.signal, () => isStepCancelled(deps, effect)));
  if (isLast) return deps.onResult(effect, outcome);
  const errors = withError(effect.errors, record);
  const awaitsService = health && (health.isClosed || (record.isOutage && record.retryAfterMs));
  const waitsAt = gate && awaitsService ? { target: gate.target, part: gate.part } : undefined;
  await whenAvailable(controller.signal, () =>
    deps.store.rescheduleEffect(effect, delayMs, errors, waitsAt),
  );
  deps.onRescheduled(delayMs);
  const wasCancelled = () => deps.abandoned.wasCancelledInDoubt({ ...effect, errors });
  if (await whenAvailable(controller.signal, wasCancelled)) await recordLate(deps, effect, outcome);
}

/** Undefined unless the call waits out outages. */
function healthOf({ gates }: CallRunDependencies, gate?: CallGate): ServiceHealth | undefined {
  if (!gate?.waitsOutOutage || !gates.isEnabled()) return undefined;
  return { isClosed: gates.isClosed(gate), answeredAtMs: gates.answeredAtMs(gate) };
}

/** Whether the call has used all of its attempts, and the last one crashed its worker in isolation. */
export function isPoisonCall(effect: EffectRecord, { attemptsMax }: EffectPolicy): boolean {
  const { errors } = effect;
  if (attemptsMax === Infinity) {
    const latest = errors.slice(-ISOLATED_CRASHES_MIN);
    return latest.filter(({ name }) => name === WORKER_DIED).length === ISOLATED_CRASHES_MIN;
  }
  return (
    errors.at(-1)?.name === WORKER_DIED &&
    countedAttempts(effect) > Math.max(attemptsMax, ISOLATED_CRASHES_MIN)
  );
}

function call(
  deps: CallRunDependencies,
  { effect, save }: AttemptProgress,
  {
    timeoutMs,
    firstSentAtMs,
    pending,
  }: Pick<GuardedAttempt, "timeoutMs" | "firstSentAtMs" | "pending">,
  controller: CallControl,
  onSettled: (() => void) | undefined,
): Promise<EffectOutcome> {
  const { env, timers = systemTimers } = deps;
  const onLate = (outcome: EffectOutcome) => noteAfterTimeout(deps, effect, outcome);
  const host = effect.call.actor && createCallHost(deps, effect, controller);
  const make = () =>
    callService(
      {
        machines: env.machines,
        timers,
        onLate,
        onSettled,
        firstSentAtMs,
        saveProgress: save,
        host,
        log: deps.log,
        isShortOfMemory: deps.isShortOfMemory,
        findKeyCalls: (key) =>
          whenAvailable(controller.signal, () => deps.lanes.findKeyCalls(effect, [key])),
      },
      effect,
      timeoutMs,
      controller,
    );
  return inSpan(() => spanOf(effect), make, pending === undefined ? errorOf : errorUnlessPending);
}

function errorUnlessPending(outcome: EffectOutcome): unknown {
  const error = errorOf(outcome);
  return isPendingError(error) ? undefined : error;
}

/** The chart id of the call's instance, if this worker has not loaded that version or has no code for it. */
export function unknownVersionOf(
  { machines }: PlanEnvironment,
  { machineId, chartId }: EffectRecord,
) {
  const isKnown = chartId === undefined || machines.version(machineId, chartId).kind === "found";
  return isKnown ? undefined : chartId;
}

/**
 * The call's retry and timeout policy, taken from its instance's version. An error that this version does not handle is
 * retried, even if a newer version handles it.
 */
export function policyOf({ machines }: PlanEnvironment, effect: EffectRecord): EffectPolicy {
  const lookup = versionOf(machines, effect);
  if (lookup.kind === "missing") return effectPolicyOf({}, false);
  const { definition, saga } = lookup.runtime;
  const ref = effect.call.asks?.ref ?? effect.ref;
  const step = saga?.calls.get(groupRefOf(ref));
  // Treat replayed compensations and `forEach` items as having their errors handled, so that a replayed compensation
  // gets the same number of attempts as it has in its saga.
  const answered =
    (effect.call.replays ?? effect.call.forEach) !== undefined ||
    handlesError(lookup.runtime, effect);
  const src = itemGroupOf(lookup.runtime, effect.src)?.src ?? effect.src;
  const declared = definition.services?.[src];
  const retry = definition.logic.retries?.[src];
  const timeoutMs = definition.logic.timeouts?.[src];
  const own = step?.kind === "call" && hasOneCall(step) && definition.logic.steps?.[step.name];
  const policy = effectPolicyOf(
    { declared, retry, timeoutMs, ...own },
    answered && !step?.isAfterPivot,
  );
  if (keyPolicyOf(lookup.runtime, ref)?.lookup === undefined) return policy;
  // See `timersToSet`.
  const ofStep = step?.timer?.delayMs ?? Infinity;
  return {
    ...policy,
    timeoutMs: Math.min(policy.timeoutMs, ofStep),
    requestsMax: REQUESTS_WITH_LOOKUP,
  };
}
