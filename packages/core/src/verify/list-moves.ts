import { isDeferred } from "../charts/deferrals.ts";
import { matchesEvent } from "../charts/matches-event.ts";
import { CANCEL_EVENT, START_EVENT, UNDO_EVENT } from "../envelope/event-names.ts";
import { isCallback } from "../instances/actors/actor-call.ts";
import { isCancelling } from "../instances/cancel-saga.ts";
import { deferredEventsOf } from "../instances/deferred-events.ts";
import { ledgerOf } from "../ledger/entries/ledger-of.ts";
import { takesEvent } from "../planner/machines/machine-runtime.ts";
import { findChild } from "../planner/saga/child-links.ts";
import { decideUndo } from "../planner/saga/decide-undo.ts";
import { itemGroupOf } from "../planner/saga/item-groups.ts";
import { keyPolicyOf } from "../planner/saga/key-policy.ts";
import type { InstanceRecord } from "../ports/records.ts";
import { replyTypesOf, requestsOf } from "../sagas/chart-requests.ts";
import type { Model } from "./model.ts";
import type { CallResult } from "./report.ts";
import { replyIdOf } from "./saga-steps.ts";
import type { Move } from "./take-move.ts";
import { isActive, type OpenCall, type World } from "./world.ts";

/** The events that can arrive from outside the instance. */
export interface Alphabet {
  readonly events: readonly string[];
  /** The events whose routes may create the instance. */
  readonly starting: readonly string[];
}

/**
 * List the moves (call results, events, timers, cancellation and undo) that can happen next, successes first.
 *
 * @param isReduced - leave out moves that cannot lead to a new finding or a shorter path
 */
export function listMoves(
  model: Model,
  world: World,
  alphabet: Alphabet,
  isReduced: boolean,
): readonly Move[] {
  const { runtime } = model;
  const { instance } = world;
  const eventMove = (name: string): Move => ({ stimulus: { kind: "event", name } });
  const replies = replyTypesOf(requestsOf(runtime.compiled.chart));
  if (instance === undefined) {
    const name = runtime.compiled.logic.startEvent ?? START_EVENT;
    const routed = alphabet.starting.filter((event) => event !== name && !replies.includes(event));
    return [...routed.map(eventMove), { stimulus: { kind: "start", name } }];
  }
  const calls = world.calls.filter(({ isDead }) => !isDead);
  const branches = isReduced ? parallelStepsOf(model, world) : [];
  if (branches.length > 1) return branches.slice(0, 2).map((call) => callMove(call, "success"));

  const deferred = deferredEventsOf(instance.snapshot).map(({ type }) => type);
  const wouldBeKept = (event: string) =>
    instance.status === "active" &&
    isDeferred(runtime.compiled.internals.deferrals, instance.states, event) &&
    !accepts(model, instance.states, event);
  // The reduced search defers only one event at a time. Handling a deferred event is equivalent to its arrival at that
  // moment, so one at a time is enough to find events that are never handled.
  const isRedundant = (event: string) =>
    (isReduced ? deferred.length > 0 : deferred.includes(event)) && wouldBeKept(event);
  const arrivals = (event: string): readonly Move[] => {
    if (!replies.includes(event)) return [eventMove(event)];
    const requestId = replyIdOf(model, world, event);
    return requestId === undefined ? [] : [{ ...eventMove(event), requestId }];
  };
  // The reduced search skips cancellation here, because a saga ignores it once it is compensating or has already
  // accepted one.
  const isUndoing =
    model.saga !== undefined &&
    (instance.phase !== "running" || isCancelling(runtime.compiled, instance.snapshot));
  const canCancel =
    instance.status === "active" && takesEvent(runtime, CANCEL_EVENT) && !(isReduced && isUndoing);
  const moves: readonly Move[] = [
    ...calls.flatMap((call) => resultsOf(model, call).map((result) => callMove(call, result))),
    ...alphabet.events.filter((event) => !isRedundant(event)).flatMap(arrivals),
    ...world.timers
      .filter(({ after }) => after.length === 0)
      .map(
        (timer): Move => ({
          stimulus: { kind: "timer", name: timer.label, ref: timer.ref },
          timer,
        }),
      ),
    ...(canCancel && !isRedundant(CANCEL_EVENT)
      ? [{ stimulus: { kind: "cancel" as const, name: CANCEL_EVENT } }]
      : []),
    ...(canUndo(model, instance)
      ? [{ stimulus: { kind: "cancel" as const, name: UNDO_EVENT } }]
      : []),
  ];
  return isReduced ? moves.filter((move) => !abandonsSecondStep(model, world, move)) : moves;
}

/** Whether the saga has completed and would accept an undo. For a running saga, the cancellation move covers an undo. */
function canUndo({ saga }: Model, instance: InstanceRecord): boolean {
  if (saga === undefined || instance.phase !== "completed") return false;
  const ledger = ledgerOf(saga, instance, { calls: [], letters: [] });
  const unread = { calls: [], finishedMsAgo: 0, root: undefined, descendant: () => undefined };
  return decideUndo({ instance, code: { saga, keys: {} }, ledger, ...unread }).kind === "undo";
}

/**
 * Whether the move would give a second `keyPerAttempt` step an unknown outcome. A saga continues after such an attempt,
 * whose effect stays in place. That does not affect its other steps, so the reduced search needs only one such step per
 * path.
 */
function abandonsSecondStep(
  { saga, runtime }: Model,
  { ledger }: World,
  { stimulus, timer }: Move,
): boolean {
  const isUnknown = stimulus.kind === "call" && ["timeout", "bug"].includes(stimulus.result);
  const name = runtime.compiled.logic.keyPerAttempt?.find((step) =>
    timer === undefined
      ? isUnknown && step === stimulus.name
      : saga?.calls.get(step)?.state === timer.state,
  );
  return name !== undefined && ledger.some((one) => one.name !== name && !one.isConfirmed);
}

/**
 * The running steps of a saga's `parallel` stage, while all are in their first attempt.
 *
 * The search uses this list to avoid trying every order of the steps. They share no data and do not interrupt each
 * other, so their order does not matter. What happens to one step's effect depends only on its own attempts, on whether
 * any step failed, and on cancellation. It is therefore enough that each step in turn is the last one running, and then
 * meets every failure, timer and event. Letting only the first or the second running step succeed reaches each such
 * state, and visits a quadratic number of states instead of an exponential one.
 */
function parallelStepsOf({ saga, runtime }: Model, { calls }: World): readonly OpenCall[] {
  const stages = runtime.graph.states.filter(({ kind }) => kind === "parallel");
  const isInStage = (state = "") => stages.some(({ path }) => state.startsWith(`${path}.`));
  return calls.filter(({ ref, isDead }) => !isDead && isInStage(saga?.calls.get(ref)?.state));
}

function resultsOf({ saga, runtime }: Model, call: OpenCall): readonly CallResult[] {
  if (isCallback(call.call)) return ["failure"];
  // What a failed child leaves behind is a finding of that child.
  if (saga === undefined && findChild(runtime, call.src)) return ["success", "failure"];
  const step = saga?.calls.get(call.ref);
  const { pauseOn, steps } = runtime.compiled.logic;
  const ownPauseOn = steps?.[call.ref]?.pauseOn;
  return [
    ...(["success", "failure", "timeout"] as const),
    ...((step?.retryState ?? ownPauseOn) === undefined ? [] : (["final_failure"] as const)),
    // A lookup that finds the call applied is a success. Only one call of a `forEach` stands for all its items.
    ...(keyPolicyOf(runtime, call.ref)?.lookup && !itemGroupOf(runtime, call.src)
      ? (["found_refused"] as const)
      : []),
    ...(step === undefined || (pauseOn ?? ownPauseOn) === undefined ? [] : (["bug"] as const)),
  ];
}

function callMove(call: OpenCall, result: CallResult): Move {
  return { stimulus: { kind: "call", name: call.ref, result }, call };
}

/** Whether an active state has a transition on an event, ignoring guards. */
export function accepts({ runtime }: Model, states: readonly string[], event: string): boolean {
  return runtime.graph.transitions.some(
    (one) => one.kind === "event" && matchesEvent(event, one.event) && isActive(one.from, states),
  );
}
