import {
  type AnyActorLogic,
  type AnyActorRef,
  type AnyEventObject,
  type AnyMachineSnapshot,
  createActor,
  type InspectionEvent,
} from "xstate";
import type { CompiledMachine } from "../../charts/compile-chart.ts";
import { PROMISE_RESOLVE } from "../../charts/xstate/actor-kind.ts";
import type { LoadedMachine } from "../../charts/xstate/loaded-machine.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { NotDurableError, reviveValue } from "../../kernel/stored-value.ts";
import { leafPaths, type StateNodeFacts } from "../configuration.ts";
import { StepFailedError } from "../errors.ts";
import { chartEventName, type EngineEvent } from "../machine-events.ts";
import { createStepRecord, dropFinalExits, endMicrostep, type StepRecord } from "../step-record.ts";
import type { PlannedEffect, StepResult } from "../step-result.ts";
import { ACTOR_REJECT, unpackOutput } from "./actor-call.ts";
import { adoptActor } from "./adopt-actor.ts";
import { hideEndedCalls } from "./ended-calls.ts";
import { keepErrorMasks } from "./error-masks.ts";
import {
  keepIfAwaitingCall,
  keepLiveTree,
  keptItsShape,
  type LiveTree,
  listsAll,
  takeLiveTree,
} from "./live-trees.ts";
import { plannedCall } from "./record-work.ts";
import { storeTree } from "./store-tree.ts";
import {
  guarded,
  isCall,
  isLive,
  type LiveActor,
  nodeOf,
  reviveOptionsOf,
  shortLived,
  type TreeNode,
  type TreeRun,
} from "./tree-run.ts";
import { dropDelayed } from "./tree-scheduler.ts";
import { DELAYED_EVENT, type TreeSnapshot, valuesOf } from "./tree-snapshot.ts";
import { type ChildList, createChildList } from "./tree-text.ts";

/**
 * One step of an XState machine and its children: restore the actors, deliver the event, and store them once they are
 * stable. Pure, as long as the machine's guards and assigns are.
 *
 * @param stored - undefined starts the machine, with the event's `input`
 * @param instanceId - the id of the instance being started
 * @throws any error that fails the root machine, and `NotDurableError`
 */
export function stepTree(
  machine: CompiledMachine,
  tree: LoadedMachine,
  stored: TreeSnapshot | undefined,
  event: EngineEvent & { readonly input?: JsonValue },
  instanceId = stored?.id,
): StepResult {
  const live = stored && takeLiveTree(machine, stored);
  const record = shortLived(createStepRecord(machine, event, event));
  const run = live?.run ?? createRun(tree, record, instanceId);
  run.record = record;
  if (stored?.delayed !== undefined || run.delayed.size > 0)
    run.delayed = new Map(Object.entries(stored?.delayed ?? {}));
  run.nextSerial = stored?.actors ?? 1;
  run.isRestoring = stored !== undefined;
  run.relays = 0;
  run.isOver = false;
  run.actions.length = 0;
  run.childEvents.length = 0;
  run.endedCalls.length = 0;
  try {
    const root = live && stored ? resume(live, stored) : start(run, stored, event);
    run.isRestoring = false;
    return keepErrorMasks(runStep(run, root, stored, event, live), stored);
  } finally {
    run.isOver = true;
  }
}

function createRun(
  root: LoadedMachine,
  record: StepRecord,
  instanceId: string | undefined,
): TreeRun {
  return {
    root,
    record,
    instanceId,
    nodes: new Map(),
    delayed: new Map(),
    actions: [],
    childEvents: [],
    endedCalls: [],
    nextSerial: 1,
    relays: 0,
    isRestoring: false,
    isOver: false,
  };
}

/** Create or restore the actors. */
function start(
  run: TreeRun,
  stored: TreeSnapshot | undefined,
  event: { readonly input?: JsonValue },
): TreeNode {
  const actor = createRoot(run, stored, event.input);
  actor.subscribe({ error: () => undefined }); // without an error listener, XState rethrows errors from a timer
  if (stored !== undefined) restoreValues(run);
  if (stored === undefined || stored.status === "active") actor.start();
  return run.nodes.get(actor) as TreeNode;
}

/**
 * Create the root actor. Its options and inspector are set from within its constructor, before its machine runs. If
 * they were passed, XState would copy them and each inspection event, which costs more than handling the event.
 */
function createRoot(run: TreeRun, snapshot: TreeSnapshot | undefined, input: unknown): AnyActorRef {
  const id = run.instanceId ?? run.record.machine.id;
  const getInitialSnapshot = (scope: LiveActor["_actorScope"]): unknown => {
    const actor = scope.self as LiveActor;
    const options = Object.assign(snapshot ? { id, snapshot } : { id, input }, actor.options);
    Object.assign(actor, { id, options, src: run.root.machine });
    Object.assign(actor.system, {
      _sendInspectionEvent: (inspected: InspectionEvent) => inspect(run, inspected),
    });
    adoptActor(run, actor);
    return snapshot === undefined
      ? actor.logic.getInitialSnapshot(actor._actorScope, input)
      : actor.logic.restoreSnapshot?.(snapshot as never, actor._actorScope);
  };
  return createActor({ getInitialSnapshot } as unknown as AnyActorLogic);
}

/** Reuse the previous step's actors. Values come from the snapshot, as after a restore. */
function resume({ run, ended }: LiveTree, stored: TreeSnapshot): TreeNode {
  const root = run.nodes.values().next().value as TreeNode;
  root.stored = stored;
  if (ended !== undefined) ended.stored = stored.children?.[ended.actor.id]?.snapshot;
  const options = reviveOptionsOf(run);
  for (const { actor, stored: own } of ended === undefined ? [root] : [root, ended]) {
    if (own !== undefined) Object.assign(actor.getSnapshot(), valuesOf(own, options));
  }
  return root;
}

function runStep(
  run: TreeRun,
  root: TreeNode,
  stored: TreeSnapshot | undefined,
  event: EngineEvent,
  live: LiveTree | undefined,
): StepResult {
  const before = root.actor.getSnapshot();
  const wereRunning = stored === undefined ? [] : live ? storedAsActive(root) : runningCalls(run);
  const ended = stored?.status === "active" ? deliver(run, root, event, wereRunning) : undefined;
  const isSameShape =
    keptItsShape(run, root, before, ended) && (live !== undefined || listsAll(root));
  if (!isSameShape) stopReplacedInvokes(run);
  if (run.failure !== undefined) throw run.failure.error;
  const { status, error } = root.actor.getSnapshot();
  if (status === "error") throw failureOf(run.record.machine, event, error);
  if (!isSameShape) {
    const stopped = wereRunning.filter((node) => node !== ended && !isLive(node));
    const changed = resultOf(run, root, stopped);
    keepIfAwaitingCall(run, root, changed.snapshot as unknown as TreeSnapshot);
    return changed;
  }
  const children = live && (live.children ?? createChildList(live.stored.children ?? {}));
  const result = resultOf(run, root, [], children);
  keepLiveTree({ run, ended, children, stored: result.snapshot as unknown as TreeSnapshot });
  return result;
}

/** A live tree's running calls, read from their stored status instead of each actor. */
function storedAsActive({ children }: TreeNode): readonly TreeNode[] {
  return children.filter(({ stored }) => stored?.status === "active");
}

function inspect(run: TreeRun, inspected: InspectionEvent): void {
  if (inspected.type === "@xstate.actor") adoptActor(run, inspected.actorRef as LiveActor);
  if (inspected.type !== "@xstate.microstep") return;
  const snapshot = inspected.snapshot as AnyMachineSnapshot;
  const record = run.nodes.get(inspected.actorRef)?.record ?? run.record;
  guarded(run, () => endMicrostep(record, snapshot.context));
  if (snapshot.status === "done") hideEndedCalls(run, snapshot);
}

function restoreValues(run: TreeRun): void {
  const options = reviveOptionsOf(run);
  for (const { actor, stored, children } of run.nodes.values()) {
    if (stored === undefined) continue;
    const snapshot = actor.getSnapshot();
    if (snapshot.status !== stored.status) throw snapshot.error;
    // Throw if a stored child was not restored, because XState silently skips a child whose logic it cannot find.
    const ids = new Set(children.map((child) => child.actor.id));
    const lost = Object.entries(stored.children ?? {}).find(([id]) => !ids.has(id));
    if (lost !== undefined) {
      throw new Error(`actor '${lost[1].src}' is running, and this version has no logic for it`);
    }
    Object.assign(snapshot, valuesOf(stored, options));
  }
}

/**
 * Deliver an event to its actor.
 *
 * @returns the promise or callback that the event ends, if any
 */
function deliver(
  run: TreeRun,
  root: TreeNode,
  event: EngineEvent,
  running: readonly TreeNode[],
): TreeNode | undefined {
  const { type, actorId, address } = event;
  if (actorId !== undefined) {
    const call = running.find(({ ref }) => ref === actorId);
    call?.actor.send(
      event.error === undefined
        ? { type: PROMISE_RESOLVE, data: unpackOutput(event.output, reviveOptionsOf(run, true)) }
        : { type: ACTOR_REJECT, data: thrownOf(event) },
    );
    return call;
  }
  if (type.startsWith(DELAYED_EVENT)) deliverDelayed(run, type.slice(DELAYED_EVENT.length));
  else if (address === undefined) root.actor.send(flatEvent(run, event));
  else {
    const sender = address.from === undefined ? root : nodeOf(run, address.from);
    const receiver = nodeOf(run, address.to);
    if (sender === undefined || !isLive(sender)) return undefined;
    if (receiver && isLive(receiver)) receiver.actor.send(flatEvent(run, event));
    else if (event.problem === undefined)
      run.childEvents.push({ to: address.to, type, data: event.payload ?? {} });
  }
  return undefined;
}

function deliverDelayed(run: TreeRun, ref: string): void {
  const delayed = run.delayed.get(ref);
  if (delayed === undefined) return;
  run.delayed.delete(ref);
  const event = reviveValue(delayed.event, delayed.revive, reviveOptionsOf(run));
  nodeOf(run, delayed.to)?.actor.send(event as AnyEventObject);
}

/**
 * Convert an event to XState's form, with the data's fields next to `type`. Data that has its own `type` field is also
 * passed whole, as `payload`.
 */
function flatEvent(run: TreeRun, { type, payload, revive, problem }: EngineEvent): AnyEventObject {
  if (problem !== undefined) throw new NotDurableError(problem);
  const fields = reviveValue(payload ?? {}, revive, revive && reviveOptionsOf(run)) as JsonObject;
  if (typeof fields !== "object" || Array.isArray(fields)) return { type, payload: fields };
  const isShadowed = Object.hasOwn(fields, "type") && fields.type !== type;
  return isShadowed ? { payload: fields, ...fields, type } : Object.assign(fields, { type });
}

function thrownOf(event: EngineEvent): unknown {
  return "thrown" in event ? event.thrown : Object.assign(new Error(), event.error);
}

function failureOf(machine: CompiledMachine, event: EngineEvent, error: unknown): unknown {
  if (event.error === undefined || error !== event.thrown) return error;
  const name = chartEventName(event.type, machine.internals.timers);
  return new StepFailedError(machine.id, name, "unhandled_service_error", error);
}

/**
 * On a transition to its own history state, XState re-enters an active state without exiting it, and loses track of the
 * actors that the state had invoked. Stop them, as any other re-entry would.
 */
function stopReplacedInvokes({ nodes }: TreeRun): void {
  for (const node of nodes.values()) {
    const { actor, parent } = node;
    const { children, _nodes } = (parent?.actor.getSnapshot() ?? {}) as AnyMachineSnapshot;
    if (children?.[actor.id] === actor || !isLive(node)) continue;
    if (_nodes?.some(({ invoke }) => invoke.some(({ id }) => id === actor.id))) actor._stop();
  }
}

function runningCalls({ nodes }: TreeRun): readonly TreeNode[] {
  return [...nodes.values()].filter((node) => isCall(node) && isLive(node));
}

function resultOf(
  run: TreeRun,
  root: TreeNode,
  stopped: readonly TreeNode[],
  unchanged?: ChildList,
): StepResult {
  const { record } = run;
  if (run.delayed.size > 0) {
    const live = new Set([...run.nodes.values()].filter(isLive).map(({ serial }) => serial));
    dropDelayed(run, ({ from, to }) => !live.has(from) || !live.has(to));
  }
  for (const { actor, loaded, record: own = record } of run.nodes.values()) {
    // An actor has no snapshot if its constructor threw, as it does for a duplicate `systemId`.
    if (loaded !== undefined && actor._snapshot !== undefined)
      endMicrostep(own, actor.getSnapshot().context ?? {});
  }
  const snapshot = storeTree(run, root, unchanged);
  const { _nodes: nodes, tags, status } = root.actor.getSnapshot() as AnyMachineSnapshot;
  if (status === "done") dropFinalExits(record, nodes.length - 1);
  return {
    snapshot: snapshot as unknown as JsonValue,
    status: status === "done" ? "done" : "active",
    states: leafPaths(nodes as readonly StateNodeFacts[]),
    tags: [...tags].sort(),
    context: (snapshot.context ?? {}) as JsonObject,
    transitions: record.transitions,
    entered: record.entered,
    exited: record.exited,
    effects: effectsOf(run),
    stoppedEffects: stopped.map(({ ref }) => ref),
    timers: [...record.timers.values()],
    stoppedTimers: [...record.stoppedTimers],
    publications: record.publications,
    ...(run.childEvents.length > 0 && { childEvents: [...run.childEvents] }),
  };
}

/**
 * The step's effects. New promises and callbacks come before actions, so that a callback starts before any event is
 * sent to it.
 */
function effectsOf(run: TreeRun): readonly PlannedEffect[] {
  const effects: PlannedEffect[] = [];
  for (const node of run.nodes.values()) {
    if (node.stored === undefined && isCall(node) && isLive(node))
      effects.push(plannedCall(run, node));
  }
  const actions = run.actions.filter(({ receiver }) => receiver === undefined || isLive(receiver));
  for (const [at, { effect }] of actions.entries())
    effects.push({ ...effect, ref: `${effect.src}#${at}` });
  return effects;
}
