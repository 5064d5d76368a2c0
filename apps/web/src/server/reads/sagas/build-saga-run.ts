import type { ErrorRecord, JsonObject, LedgerEntry } from "@sagascope/core";
import {
  errorChainText,
  type JudgedStep,
  judgeSteps,
  ledgerOf,
  partOf,
} from "@sagascope/core/internal";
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
import { RESTART_EVENT } from "../../../lib/event-words.ts";
import { foldRounds } from "./fold-rounds.ts";
import { type CallRecord, isIn, type RunRecords, reachesService } from "./run-records.ts";
import type { Activity, SagaRun, StepRun } from "./saga-run.ts";
import { countEffects } from "./step-effects.ts";
import { timingOf } from "./step-timing.ts";

interface StepFacts extends JudgedStep {
  readonly calls: readonly CallRecord[];
}

/** Describe a saga by its declared steps. Pure. Effects are the ledger's; calls and history add times and retries. */
export function buildSagaRun(records: RunRecords, mask: (error: string) => string): SagaRun {
  const { saga, instance, startedAt, until } = records;
  const ledger = groupBy(records.ledger, ({ step }) => step);
  const calls = groupBy(records.calls, ({ step }) => step);
  const entriesOfRun = groupBy(
    ledgerOfRun(records).filter(({ isSuperseded }) => !isSuperseded),
    ({ step }) => step,
  );
  const all = judgeSteps(saga, instance, records.ledger).map(
    (judged): StepFacts => ({
      ...judged,
      entries: entriesOfRun.get(judged.step.name) ?? [],
      calls: calls.get(judged.step.name) ?? [],
    }),
  );
  const wasCompleted = partOf(contextOf(records).cancellation).step === SAGA_STATES.completed;

  const steps = all.map((facts): StepRun => {
    const { step } = facts;
    const masked = (activity: Activity): Activity => ({
      ...activity,
      error: activity.error && errorChainText(thrownError(activity.error, facts), mask),
    });
    const compensation = compensationOf(facts, records);
    const group = facts.calls.findLast(({ items, isCompensation }) => items && !isCompensation);
    return {
      name: step.name,
      ...masked(activityOf(facts, records)),
      ...outcomeOf(facts),
      ...timingOf(step, facts.calls, records, Object.values(stepsBetweenRounds(saga, step.name))),
      compensation: compensation && masked(compensation),
      effects: countEffects(ledger.get(step.name) ?? []),
      items: facts.verdict === "unreached" ? undefined : group?.items,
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

/** A restart repeats some keys. Their attempts and errors from earlier runs are left out here. */
function ledgerOfRun({
  saga,
  instance,
  ledger,
  records,
  history,
}: RunRecords): readonly LedgerEntry[] {
  const restart = history.find(({ event }) => event === RESTART_EVENT);
  if (restart === undefined) return ledger;
  const calls = records.calls.filter(({ revision }) => revision >= restart.revision);
  return ledgerOf(saga, instance, { ...records, calls });
}

/** How many calls a step has made since the rewind that made it start again, if any did. */
function countCalls(calls: readonly CallRecord[], { history }: RunRecords): number {
  const latest = calls.at(-1)?.revision ?? 0;
  const rewind = history.findLast(
    ({ event, revision }) => event === "operator.rewind" && revision <= latest,
  );
  return calls.filter(({ revision }) => revision >= (rewind?.revision ?? 0)).length;
}

function contextOf({ instance }: RunRecords): JsonObject {
  return (instance.snapshot as { readonly context?: JsonObject }).context ?? {};
}

/** How a step completed, if it can do so in several ways. */
function outcomeOf({
  step,
  progress: { result },
  verdict,
}: StepFacts): Pick<StepRun, "tolerated" | "endedBy" | "hasTimedOut" | "isPassedOver"> {
  if (hasTimedOut(step, result)) return { hasTimedOut: true };
  if (step.kind === "wait" && step.namesEvent)
    return { endedBy: step.events.find((event) => event === partOf(result).event) };
  if (verdict === "passed-over") return { isPassedOver: true };
  if (step.tolerate === undefined || !Array.isArray(result)) return {};
  const errors = result.filter((item) =>
    ["failed", "unknown"].some((status) => status === partOf(item).status),
  );
  return { tolerated: errors.length || undefined };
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

function activityOf(facts: StepFacts, records: RunRecords): Activity {
  const { step, progress, entries, verdict } = facts;
  const own = facts.calls.filter((call) => !call.isCompensation && reachesService(step, call));
  // With `keyPerAttempt`, each attempt is a ledger entry of its own. The calls of a step with `rounds` are not attempts.
  const attempts = Math.max(
    mostAttempts(entries),
    step.kind === "call" && !step.rounds ? countCalls(own, records) : sendsOf(step, false, records),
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
  if (verdict === "skipped") return { status: verdict, attempts: 0 };
  if (verdict === "succeeded" || verdict === "passed-over")
    return { status: "done", attempts, error: outcomeOf(facts).tolerated ? ofLedger : undefined };
  if (verdict === "bypassed" || verdict === "unreached")
    return {
      status: verdict === "bypassed" || isAbandoned(records) ? "notRun" : "pending",
      attempts: 0,
    };
  // The saga is not at the step itself, so an open step is between its rounds.
  return { status: verdict === "open" ? "waiting" : verdict, attempts, error };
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
  const waiting = open.find(({ awaitedService }) => awaitedService);
  if (waiting) {
    const { awaitedService, errors } = waiting;
    return { status: "retrying", attempts, error: errors.at(-1)?.message ?? error, awaitedService };
  }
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
