import type { TakenTransition } from "../charts/markers.ts";
import type { NewDeadLetter } from "../dead-letters/letter.ts";
import { createEnvelope } from "../envelope/create-envelope.ts";
import { START_EVENT } from "../envelope/event-names.ts";
import { LookupRefusedError } from "../planner/errors.ts";
import type { Plan } from "../planner/plan.ts";
import { planWork } from "../planner/plan-work.ts";
import { NOTHING_LOADED } from "../planner/planning-data.ts";
import { findChild } from "../planner/saga/child-links.ts";
import type { EffectOutcome, PreparedWork } from "../planner/work/work.ts";
import type { EffectRecord } from "../ports/records.ts";
import type { StepCommit } from "../ports/step-commit.ts";
import { directTopicOf } from "../projects/names.ts";
import { REQUEST_ID } from "../sagas/request-id.ts";
import { UNKNOWN_DELAY_MS } from "./abstract-code.ts";
import { failedItemKey, isForEach, planWithItems } from "./for-each.ts";
import type { Branch } from "./guard-choices.ts";
import { applyCall, type Ledger, reportCalls } from "./ledger.ts";
import type { Model } from "./model.ts";
import { isRefused } from "./refusals.ts";
import type { CallResult, PathStep, Stimulus } from "./report.ts";
import { applyReuse } from "./reuse.ts";
import { applySagaStep, timedOutRequests } from "./saga-steps.ts";
import { UNKNOWN, unknownValue } from "./unknown-data.ts";
import type { OpenCall, OpenTimer, World } from "./world.ts";

/** One move of the search: a stimulus, and the call or timer that it completes. */
export interface Move {
  readonly stimulus: Stimulus;
  readonly call?: OpenCall;
  readonly timer?: OpenTimer;
  /** For a reply, the request that it answers. */
  readonly requestId?: string;
}

/** The planner's result for a move. */
export interface Outcome
  extends Move,
    Pick<PathStep, "guards" | "interrupted">,
    Pick<Branch<Plan>, "hasGuessedEvent" | "writes"> {
  readonly isForEach: boolean;
  /** Whether the call, or each of its items, runs a child saga. */
  readonly isChild: boolean;
  readonly transitions: readonly TakenTransition[];
  /** The calls whose state the step left before their result. */
  readonly stoppedCalls: readonly OpenCall[];
  readonly entered: readonly string[];
  readonly letters: readonly Pick<NewDeadLetter, "reason" | "eventType">[];
  /** The types of the events that the step published. */
  readonly published: readonly string[];
  /** Why the step could not be taken, if the machine's code threw. */
  readonly thrown: string | undefined;
}

const SUBJECT = "subject";

const ERRORS: Readonly<Record<Exclude<CallResult, "success">, Error>> = {
  failure: errorOf(Error, { outcomeUnknown: false }),
  final_failure: errorOf(Error, { outcomeUnknown: false, nonRetryable: true }),
  timeout: errorOf(Error, { outcomeUnknown: true }),
  bug: errorOf(TypeError, { outcomeUnknown: true }),
  found_refused: Object.assign(new LookupRefusedError(""), { message: UNKNOWN, stack: undefined }),
};

function errorOf(Class: ErrorConstructor, facts: object): Error {
  return Object.assign(new Class(UNKNOWN), facts, { stack: undefined });
}

/**
 * Plan a move with the production planner, and apply its commit. Returns one result for each combination of the
 * unknowns: guard results, and whether interrupted compensations took effect.
 */
export function takeMove(model: Model, world: World, move: Move): readonly [Outcome, World][] {
  const work = workOf(model, move);
  const loaded = {
    ...NOTHING_LOADED,
    instance: () => world.instance,
    undo: () => "accepted" as const,
  };
  return model.choices
    .branches(world.assumptions, () =>
      planWithItems(model, world, work, (one) => planWork(model.env, one, loaded)),
    )
    .flatMap((branch) => applyPlan(model, world, move, branch));
}

function workOf({ runtime }: Model, { stimulus, call, timer, requestId }: Move): PreparedWork {
  const lane = { machineId: runtime.machineId, subject: SUBJECT };
  if (timer !== undefined)
    return { work: { kind: "timer", timer: { ...timer, ...lane, deliveries: 1, attempts: 0 } } };
  if (call !== undefined && stimulus.kind === "call") {
    const counters = { attempts: 1, deaths: 0, errors: [] };
    const effect: EffectRecord = {
      ...call,
      ...lane,
      ...counters,
      id: "call",
      token: "1",
      chartId: 1,
    };
    const outcome: EffectOutcome =
      stimulus.result === "success"
        ? { kind: "answered", output: unknownValue() }
        : { kind: "failed", error: ERRORS[stimulus.result] };
    return { work: { kind: "effect-result", effect, outcome } };
  }
  const { name: event } = stimulus;
  const { tree, initialContext } = runtime.compiled.internals;
  const hasData =
    event !== START_EVENT || tree !== undefined || "input" in initialContext(undefined);
  const data = hasData ? unknownValue() : undefined;
  const extensions = { [REQUEST_ID]: requestId };
  const envelope = createEnvelope({ id: "event", type: event, subject: SUBJECT, data, extensions });
  // Use a routed topic for chart events, because they can start an instance only through a route.
  const topic = stimulus.kind === "event" ? "routed" : directTopicOf(lane.machineId);
  const delivery = {
    id: "delivery",
    fence: { shard: 0, token: "1" },
    kind: "queue" as const,
    sink: lane.machineId,
    subject: SUBJECT,
    topic,
    event,
    envelope: "{}",
    deliveries: 1,
    attempts: 0,
    errors: [],
    dueInMs: 0,
  };
  return { work: { kind: "delivery", delivery }, decoded: { kind: "decoded", envelope } };
}

function applyPlan(
  model: Model,
  world: World,
  move: Move,
  { result: plan, guards, hasGuessedEvent, writes, assumptions }: Branch<Plan>,
): readonly [Outcome, World][] {
  const { commit, step, error } = plan;
  if (commit === undefined) return [];
  const { declared, runtime } = model;
  const written = commit.instance;
  const instance = written
    ? { ...written, machineId: runtime.machineId, subject: SUBJECT }
    : world.instance;
  const isOver = instance !== undefined && instance.status !== "active";
  const isStopped = ({ kind, ref }: OpenCall) =>
    kind === "invoke" && (isOver || commit.cancelledEffects.includes(ref));
  const isDead = commit.settlements.some(({ kind }) => kind === "effect-dead");
  const others = world.calls.filter((call) => call !== move.call);
  // Side-effect actions change nothing in the instance, so only those with a declared effect are followed.
  const started = commit.effects.filter((one) => one.kind === "invoke" || declared.nameOf(one));
  const calls = [
    ...others.filter((call) => !isStopped(call)),
    ...(isDead && move.call ? [{ ...move.call, isDead: true as const }] : []),
    ...started.filter(({ kind }) => kind === "action" || !isOver),
  ];
  // The engine undoes a child saga whose state is left. `findChildRisks` reports those that cannot be undone.
  const stopped = others.filter(
    (call) =>
      isStopped(call) && !call.isDead && declared.nameOf(call) && !findChild(runtime, call.src),
  );
  const isUndo = (call: OpenCall) => declared.undoes.has(declared.nameOf(call) ?? "");
  const ledger = ledgerAfter(model, world, move, plan);
  const { stimulus } = move;
  const failed = stimulus.kind === "call" && stimulus.result !== "success" ? move.call : undefined;
  const hasThrown = plan.reason === "max_attempts" && error?.message !== UNKNOWN;

  // Assume that an interrupted call took effect, which is the worst case. For an interrupted compensation either case
  // can be the worst, so explore both.
  return (stopped.some(isUndo) ? [true, false] : [true]).map((undoTookEffect) => {
    const applied = stopped.filter((call) => undoTookEffect || !isUndo(call));
    const all = applied.reduce((sum, call) => withCall(model, sum, call, false), ledger);
    const outcome: Outcome = {
      ...move,
      guards,
      hasGuessedEvent,
      writes,
      isForEach: move.call !== undefined && isForEach(model, move.call),
      isChild: model.saga?.calls.get(move.call?.ref ?? "")?.child !== undefined,
      interrupted: [
        ...stopped.map((call) => ({ call: call.ref, tookEffect: applied.includes(call) })),
        ...timedOutRequests(model, step).map((one) => ({ call: one.step, tookEffect: true })),
      ],
      transitions: step?.transitions ?? [],
      stoppedCalls: others.filter((call) => isStopped(call) && !call.isDead),
      entered: step?.entered ?? [],
      letters: commit.deadLetters.map(({ reason, eventType }) => ({ reason, eventType })),
      published: commit.events.map(({ envelope }) => envelope.type),
      thrown: hasThrown ? `${error?.name}: ${error?.message}` : undefined,
    };
    const next: World = {
      instance,
      calls,
      assumptions,
      timers: isOver ? [] : timersAfter(world.timers, move.timer, commit),
      ledger: reportCalls(
        applyReuse(model, world, all, step, failed),
        commit.deadLetters,
        world.instance,
      ),
      isReported: world.isReported || commit.deadLetters.some(({ source }) => source === "state"),
    };
    return [outcome, next];
  });
}

function ledgerAfter(
  model: Model,
  { ledger }: World,
  { stimulus, call }: Move,
  { step }: Plan,
): Ledger {
  const result = stimulus.kind === "call" ? stimulus.result : "failure";
  const isSuccess = result === "success";
  // The refusal covers the earlier attempts with the key too.
  if (call !== undefined && result === "found_refused")
    return applySagaStep(
      model,
      ledger.filter(({ key }) => key !== call.idempotencyKey),
      step,
    );
  const isRefusal = isSuccess ? isRefused(model, call, step) : result.endsWith("failure");
  if (call !== undefined && !isSuccess && isForEach(model, call)) {
    const first = withCall(model, ledger, call, true);
    const failed = { ...call, idempotencyKey: failedItemKey(model, call) };
    return isRefusal ? first : withCall(model, first, failed, false);
  }
  const next = call === undefined || isRefusal ? ledger : withCall(model, ledger, call, isSuccess);
  return applySagaStep(model, next, step);
}

function withCall(
  { declared }: Model,
  ledger: Ledger,
  call: OpenCall,
  isConfirmed: boolean,
): Ledger {
  const name = declared.nameOf(call);
  if (name === undefined) return ledger;
  const keys = { key: call.idempotencyKey, stepKey: call.call.stepIdempotencyKey };
  return applyCall(declared, ledger, { name, ...keys, isConfirmed });
}

/**
 * The pending timers after a commit. Each records the timers that must fire before it: those that were set no later and
 * have a shorter delay.
 */
function timersAfter(
  before: readonly OpenTimer[],
  fired: OpenTimer | undefined,
  { timers, cancelledTimers }: StepCommit,
): readonly OpenTimer[] {
  const gone = new Set([fired?.ref, ...cancelledTimers, ...timers.map(({ ref }) => ref)]);
  const kept = before
    .filter(({ ref }) => !gone.has(ref))
    .map((timer) => ({ ...timer, after: timer.after.filter((ref) => !gone.has(ref)) }));
  const known = [...kept, ...timers].filter(({ delayMs }) => delayMs !== UNKNOWN_DELAY_MS);
  const added = timers.map((timer) => {
    const earlier = known.includes(timer) ? known.filter((one) => one.delayMs < timer.delayMs) : [];
    return { ...timer, after: earlier.map(({ ref }) => ref) };
  });
  return [...kept, ...added];
}
