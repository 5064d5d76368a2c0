import type { AnyActorLogic, AnyEventObject, AnyStateMachine, Snapshot } from "xstate";
import { PROMISE_RESOLVE } from "../../charts/xstate/actor-kind.ts";
import type { ActorSource } from "../../charts/xstate/loaded-machine.ts";
import { InvalidConfigError } from "../../kernel/errors.ts";
import { NotDurableError } from "../../kernel/stored-value.ts";
import { createStepRecord, type StepRecord } from "../step-record.ts";
import { ACTOR_REJECT } from "./actor-call.ts";
import { withEndedCalls } from "./ended-calls.ts";
import { sessionIdOf } from "./instance-id.ts";
import { recordChildEvent, recordMessage } from "./record-work.ts";
import { reducerTransition } from "./reducer-logic.ts";
import { recordingScope } from "./step-scope.ts";
import {
  guarded,
  isCall,
  type LiveActor,
  nameOf,
  shortLived,
  type TreeNode,
  type TreeRun,
  warnOfLateEvent,
} from "./tree-run.ts";
import { foreignActor, treeScheduler } from "./tree-scheduler.ts";
import { childRef, ROOT_REF, type StoredActor } from "./tree-snapshot.ts";

/**
 * The maximum number of events that actors may send within one step, which stops actors that send each other events
 * endlessly.
 */
const RELAYS_MAX = 100_000;
const ACTOR_INTERNALS = ["_actorScope", "_parent", "_processingStatus", "_send", "_stop"];
/** `CallLogic` needs no scope, so a cached tree does not keep the one that XState created. */
const UNUSED_SCOPE = {} as LiveActor["_actorScope"];

/**
 * Intercept an actor while XState constructs it, before its logic runs. However it was started (`invoke`, `spawn`,
 * `spawnChild` or a restore), it gets logic and a scope that have no effects outside the step.
 */
export function adoptActor(run: TreeRun, actor: LiveActor): void {
  requireInternals(run, actor);
  const parent = actor._parent === undefined ? undefined : run.nodes.get(actor._parent);
  const source = parent === undefined ? undefined : sourceOf(run, parent, actor);
  const stored = actor.options.snapshot as StoredActor | undefined;
  const serial = parent === undefined ? 0 : (stored?.serial ?? run.nextSerial++);
  identify(run, actor, serial);
  const loaded =
    parent === undefined ? run.root : source?.kind === "machine" ? source.loaded : undefined;
  const node = shortLived<TreeNode>({
    actor,
    serial,
    parent,
    source,
    stored,
    loaded,
    children: [],
    ref: parent === undefined ? ROOT_REF : childRef(parent.ref, actor.id),
    record: parent === undefined || loaded === undefined ? undefined : childRecord(run),
  });
  run.nodes.set(actor, node);
  parent?.children.push(node);
  if (parent === undefined) adoptSystem(run, actor);
  actor.logic = logicOf(run, node);
  actor._actorScope = isCall(node) ? UNUSED_SCOPE : recordingScope(run, node);
}

/**
 * Fail the step if an actor lacks a private member that a step uses. The engine's XState is pinned, but `spawn` and
 * `spawnChild` create actors with the application's own version.
 */
function requireInternals(run: TreeRun, actor: LiveActor): void {
  const missing = ACTOR_INTERNALS.find((name) => !(name in actor));
  if (missing === undefined) return;
  const problem = `is a version whose actors lack '${missing}': install xstate@5.33.3`;
  run.failure ??= { error: new InvalidConfigError("xstate", problem) };
  throw run.failure.error;
}

/**
 * Assign deterministic ids. XState would take the session id, and the id of an unnamed actor, from a process-wide
 * counter.
 */
function identify({ instanceId }: TreeRun, actor: LiveActor, serial: number): void {
  const sessionId = instanceId === undefined ? undefined : sessionIdOf(instanceId, serial);
  if (actor.id === actor.sessionId) actor.id = sessionId ?? `x:${serial}`;
  if (sessionId !== undefined) actor.sessionId = sessionId;
}

function sourceOf(run: TreeRun, parent: TreeNode, { src }: LiveActor): ActorSource | undefined {
  const actors = parent.loaded?.actors;
  const found =
    typeof src === "string"
      ? actors?.get(src)
      : [...(actors?.values() ?? [])].find(({ logic }) => logic === src);
  if (found !== undefined) return found;
  run.failure ??= {
    error: new NotDurableError(
      `${nameOf(run, parent)} spawns logic that has no name, so it cannot be found again after a restart; add it to setup({ actors })`,
    ),
  };
  return undefined;
}

function childRecord({ record }: TreeRun): StepRecord {
  const { machine, event, eventCopy, transitions, publications } = record;
  return { ...createStepRecord(machine, event, eventCopy), transitions, publications };
}

function adoptSystem(run: TreeRun, { system }: LiveActor): void {
  system.scheduler = treeScheduler(run);
  const relay = (source: LiveActor | undefined, target: LiveActor, event: AnyEventObject): void => {
    if (run.isOver) warnOfLateEvent(run, event.type);
    if (run.isOver || run.isRestoring || run.failure !== undefined) return;
    const sender = source === undefined ? undefined : run.nodes.get(source);
    run.relays += 1;
    if (run.relays > RELAYS_MAX) {
      const message = `Infinite loop detected: actors sent each other more than ${RELAYS_MAX} events`;
      run.failure = { error: new Error(message) };
    } else if (sender !== undefined && target.system !== undefined && target.system !== system) {
      run.failure = { error: foreignActor(run, sender, event) };
    } else {
      guarded(run, () => recordChildEvent(run, target, event));
      target._send(event);
    }
  };
  // XState's `_relay` would also report each event to the inspector. See step-scope.ts for why `relay` is not inline.
  (system as unknown as { _relay: unknown })._relay = relay;
}

function logicOf(run: TreeRun, node: TreeNode): AnyActorLogic {
  const { loaded, source } = node;
  if (loaded !== undefined) return machineLogic(loaded.machine);
  if (source?.kind !== "reducer") return new CallLogic(run, node);
  const transition = reducerTransition(run, node, source.logic);
  return { ...source.logic, transition, restoreSnapshot };
}

/**
 * Restore only an actor's status. Its values are filled in once the whole tree is restored, because they may refer to
 * any actor in the tree.
 */
function restoreSnapshot(stored: unknown): never {
  return { status: (stored as StoredActor).status } as never;
}

function machineLogic(machine: AnyStateMachine): AnyActorLogic {
  const { transition, getInitialSnapshot, getPersistedSnapshot, start } = machine;
  return {
    transition: (snapshot, event, scope) => withEndedCalls(transition(snapshot, event, scope)),
    getInitialSnapshot,
    getPersistedSnapshot,
    start,
    restoreSnapshot(stored, scope) {
      const { status, value, children, historyValue } = stored as unknown as StoredActor;
      if (value === undefined) return restoreSnapshot(stored);
      const bare = { status, value, children, historyValue, context: {} };
      return machine.restoreSnapshot(bare as never, scope as never);
    },
  };
}

/** A stub for a promise or callback. The real logic runs after the commit. */
class CallLogic implements AnyActorLogic {
  readonly #run: TreeRun;
  readonly #node: TreeNode;
  readonly restoreSnapshot = restoreSnapshot;

  constructor(run: TreeRun, node: TreeNode) {
    this.#run = run;
    this.#node = node;
  }

  getInitialSnapshot(_scope: unknown, input: unknown): object {
    return { status: "active", input };
  }

  getPersistedSnapshot(snapshot: Snapshot<unknown>): Snapshot<unknown> {
    return snapshot;
  }

  transition(snapshot: Snapshot<unknown>, event: AnyEventObject): object {
    if (snapshot.status !== "active") return snapshot;
    if (event.type === PROMISE_RESOLVE) return this.#end({ status: "done", output: event.data });
    if (event.type === ACTOR_REJECT) return this.#end({ status: "error", error: event.data });
    if (event.type === "xstate.stop") return this.#end({ status: "stopped" });
    if (this.#node.source?.kind === "callback")
      guarded(this.#run, () => recordMessage(this.#run, this.#node, event));
    return snapshot;
  }

  #end(snapshot: object): object {
    this.#run.endedCalls.push(this.#node);
    return snapshot;
  }
}
