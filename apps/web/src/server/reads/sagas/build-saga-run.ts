import type { ErrorRecord, JsonObject, LedgerEntry } from "@sagascope/core";
import { errorChainText, partOf, progressOf, type StepProgress } from "@sagascope/core/internal";
import { groupBy } from "@sagascope/core/internal/group-by";
import {
  hasAcceptedCancellation,
  hasTimedOut,
  isTerminated,
  type ModelStep,
  resendCounterOf,
  roundStandingOf,
  SAGA_STATES,
  stepsBetweenRounds,
} from "@sagascope/core/internal/sagas";
import { foldRounds } from "./fold-rounds.ts";
import { type CallRecord, isIn, type RunRecords, reachesService } from "./run-records.ts";
import type { Activity, SagaRun, StepRun } from "./saga-run.ts";
import { countEffects } from "./step-effects.ts";
import { timingOf } from "./step-timing.ts";

interface StepFacts {
  readonly step: ModelStep;
  readonly progress: StepProgress;
  /** The ledger entries of the keys that the saga uses now. */
  readonly entries: readonly LedgerEntry[];
  readonly calls: readonly CallRecord[];
}

/** Describe a saga by its declared steps. Pure. Effects are the ledger's; calls and history add times and retries. */
export function buildSagaRun(records: RunRecords, mask: (error: string) => string): SagaRun {
  const { saga, instance, startedAt, until } = records;
  const ledger = groupBy(records.ledger, ({ step }) => step);
  const calls = groupBy(records.calls, ({ step }) => step);
  const all = saga.steps.map(
    (step): StepFacts => ({
      step,
      progress: progressOf(step, instance),
      entries: (ledger.get(step.name) ?? []).filter(({ isSuperseded }) => !isSuperseded),
      calls: calls.get(step.name) ?? [],
    }),
  );
  const wasCompleted = partOf(contextOf(records).cancellation).step === SAGA_STATES.completed;
  const furthest =
    instance.phase === "completed" || wasCompleted
      ? all.length
      : all.findLastIndex((facts) => isReached(facts, records));

  const steps = all.map((facts, at): StepRun => {
    const { step } = facts;
    const masked = (activity: Activity): Activity => ({
      ...activity,
      error: activity.error && errorChainText(thrownError(activity.error, facts), mask),
    });
    const compensation = compensationOf(facts, records);
    const group = facts.calls.findLast(({ items, isCompensation }) => items && !isCompensation);
    return {
      name: step.name,
      ...masked(activityOf(facts, records, at < furthest)),
      ...outcomeOf(facts),
      ...timingOf(step, facts.calls, records, Object.values(stepsBetweenRounds(saga, step.name))),
      compensation: compensation && masked(compensation),
      effects: countEffects(ledger.get(step.name) ?? []),
      items: at <= furthest ? group?.items : undefined,
    };
  });
  const removed = [...ledger].filter(([name]) => !steps.some((step) => step.name === name));
  const position = { states: instance.states, isActive: instance.status === "active" };
  const named = foldRounds(saga, steps, position, (step) =>
    roundStandingOf(saga, step, instance.snapshot, mask),
  );
  return {
    declared: saga.steps,
    steps: [...named, ...removed.map(([name, entries]) => removedStep(name, entries))],
    ...position,
    isAbandoned: isAbandoned(records),
    isTerminated: isTerminated(instance, true),
    isCancelled: hasAcceptedCancellation(instance.snapshot),
    wasCompleted,
    startedAt,
    durationMs: Math.max(0, until.getTime() - startedAt.getTime()),
  };
}

function contextOf({ instance }: RunRecords): JsonObject {
  return (instance.snapshot as { readonly context?: JsonObject }).context ?? {};
}

/** How a step completed, if it can do so in several ways. */
function outcomeOf({
  step,
  progress: { result },
  entries,
}: StepFacts): Pick<StepRun, "tolerated" | "endedBy" | "hasTimedOut" | "isPassedOver"> {
  if (hasTimedOut(step, result)) return { hasTimedOut: true };
  if (step.kind === "wait" && step.namesEvent)
    return { endedBy: step.events.find((event) => event === partOf(result).event) };
  if (entries.length > 0 && entries.every(isAnsweredSkip)) return { isPassedOver: true };
  if (step.tolerate === undefined || !Array.isArray(result)) return {};
  const errors = result.filter((item) =>
    ["failed", "unknown"].some((status) => status === partOf(item).status),
  );
  return { tolerated: errors.length || undefined };
}

function isAnsweredSkip({ declared, answer }: LedgerEntry): boolean {
  return declared === "applied" && answer !== undefined;
}

/** How often a request's command was sent, if it was sent again; otherwise 0. */
function sendsOf({ name }: ModelStep, isCompensation: boolean, records: RunRecords): number {
  const resends = contextOf(records)[resendCounterOf(name, isCompensation)];
  return typeof resends === "number" ? resends + 1 : 0;
}

/** The ledger and the context keep an error's message. Its causes are stored with the call. */
function thrownError(
  message: string,
  { calls }: StepFacts,
): Pick<ErrorRecord, "message" | "causes"> {
  return (
    calls.flatMap(({ errors }) => errors).findLast((one) => one.message === message) ?? { message }
  );
}

function isAbandoned({ instance: { phase, snapshot } }: RunRecords): boolean {
  return phase === "running" ? hasAcceptedCancellation(snapshot) : phase !== "completed";
}

function isReached({ step, progress, entries }: StepFacts, { history }: RunRecords): boolean {
  const { isAtStep, isSkipped, isCancelledHere, result, failure } = progress;
  if (isAtStep || isSkipped || isCancelledHere || entries.length > 0) return true;
  if (result !== undefined || failure !== undefined) return true;
  // A failed compensation overwrites the failure of a wait, which has no ledger entry either.
  const rewind = history.findLastIndex(({ event }) => event === "operator.rewind");
  return history.slice(Math.max(0, rewind)).some(({ states }) => isIn(states, step.state));
}

/** @param isBehind - whether the saga has reached a later step */
function activityOf(facts: StepFacts, records: RunRecords, isBehind: boolean): Activity {
  const { step, progress, entries } = facts;
  const own = facts.calls.filter((call) => !call.isCompensation && reachesService(step, call));
  // With `keyPerAttempt`, each attempt is a ledger entry of its own. The calls of a step with `rounds` are not attempts.
  const attempts = Math.max(
    mostAttempts(entries),
    step.kind === "call" && !step.rounds ? own.length : sendsOf(step, false, records),
  );
  const failure = progress.failure?.message;
  const ofLedger = entries.find((entry) => entry.error)?.error?.message;
  // The failure of a `forEach` is a summary. The error of an item says more.
  const error = step.kind === "forEach" ? (ofLedger ?? failure) : (failure ?? ofLedger);
  if (progress.isAtStep) {
    if (
      step.kind === "request" &&
      records.instance.status === "active" &&
      isIn(records.instance.states, step.request.paused)
    )
      return { status: records.stop, attempts, error };
    const childStop = childStopOf(own);
    if (childStop) return { status: childStop, attempts };
    // Each attempt of a step is a call of its own, so only the saga knows that the one before it failed.
    const earlier = { attempts, error: step.retryState && error };
    if (step.retryState === undefined || !isIn(records.instance.states, step.retryState))
      return openActivity(
        earlier,
        step.state,
        "src" in step && !awaitsChild(step, own) && own,
        records,
      );
    if (records.instance.status !== "active") return { status: "stopped", attempts, error };
    const status = records.exhausted.includes(step.name) ? "failed" : "retrying";
    return { status, attempts, error, dueAt: timerIn(step.retryState, records) };
  }
  if (progress.isSkipped) return { status: "skipped", attempts: 0 };
  if (progress.result !== undefined || (step.kind === "sleep" && isBehind))
    return { status: "done", attempts, error: outcomeOf(facts).tolerated ? ofLedger : undefined };
  const { continued } = contextOf(records);
  if (Array.isArray(continued) && continued.includes(step.name))
    return { status: "continued", attempts, error };
  if (!isReached(facts, records))
    return { status: isBehind || isAbandoned(records) ? "notRun" : "pending", attempts: 0 };
  const isStopped = error === undefined && hasAcceptedCancellation(records.instance.snapshot);
  return { status: isStopped ? "stopped" : "failed", attempts, error };
}

function compensationOf(facts: StepFacts, records: RunRecords): Activity | undefined {
  const { step, progress, entries, calls } = facts;
  const undoings = entries.flatMap(({ compensation }) => compensation ?? []);
  const attempts = Math.max(mostAttempts(undoings), sendsOf(step, true, records));
  const error = undoings.find((one) => one.error)?.error?.message;
  if (progress.isAtCompensation && step.compensation) {
    const own = calls.filter((call) => call.isCompensation && reachesService(step, call));
    const childStop = childStopOf(own);
    if (childStop) return { status: childStop, attempts };
    const { state, request } = step.compensation;
    return openActivity({ attempts }, state, !request && !awaitsChild(step, own) && own, records);
  }
  const failure = progress.hasPassedCompensation ? undefined : progress.compensationFailure;
  return failure && { status: "failed", attempts, error: error ?? failure.message };
}

function childStopOf(calls: readonly CallRecord[]): CallRecord["childStop"] {
  return (["paused", "stuck"] as const).find((stop) => calls.some((one) => one.childStop === stop));
}

function awaitsChild({ child }: ModelStep, calls: readonly CallRecord[]): boolean {
  return child !== undefined && !calls.some(({ status }) => status === "dead");
}

/**
 * The status of the step or compensation that the saga is at.
 *
 * @param calls - false if it waits for an event, a timer or a child saga instead of calling a service
 */
function openActivity(
  { attempts, error }: Pick<Activity, "attempts" | "error">,
  state: string,
  calls: readonly CallRecord[] | false,
  records: RunRecords,
): Activity {
  if (records.instance.status !== "active") return { status: "stopped", attempts };
  if (!calls) return { status: "waiting", attempts, dueAt: timerIn(state, records) };
  const dead = calls.find(({ status }) => status === "dead");
  if (dead) return { status: records.stop, attempts, error: dead.errors.at(-1)?.message };
  const open = calls.filter(({ status, pending }) => status === "pending" && !pending);
  const [pending] = calls
    .flatMap((call) => call.pending ?? [])
    .sort((one, other) => one.until.getTime() - other.until.getTime());
  if (pending && open.length === 0) return { status: "accepted", attempts, pending };
  const [retried] = open
    .filter(({ errors }) => errors.length > 0)
    .sort((one, other) => one.dueAt.getTime() - other.dueAt.getTime());
  if (retried) {
    const dueAt = retried.isInFlight ? undefined : retried.dueAt;
    return {
      status: "retrying",
      attempts: retried.attempts,
      error: retried.errors.at(-1)?.message,
      dueAt,
    };
  }
  if (error !== undefined) return { status: "retrying", attempts, error };
  const isQueued = open.length > 0 && !open.some(({ isInFlight }) => isInFlight);
  return { status: isQueued ? "queued" : "running", attempts };
}

function timerIn(path: string, { timers }: RunRecords): Date | undefined {
  return timers.find(({ state }) => isIn([state], path))?.dueAt;
}

function mostAttempts(entries: readonly Pick<LedgerEntry, "attempts">[]): number {
  return entries.reduce((most, { attempts }) => Math.max(most, attempts), 0);
}

function removedStep(name: string, entries: readonly LedgerEntry[]): StepRun {
  return {
    name,
    status: "stopped",
    attempts: mostAttempts(entries),
    effects: countEffects(entries),
    spans: [],
    durationMs: undefined,
    runningMs: 0,
    compensationMs: 0,
  };
}
