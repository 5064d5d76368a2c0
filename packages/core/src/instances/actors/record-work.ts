import type { AnyEventObject } from "xstate";
import { builtinTypeOf } from "../../charts/builtin-actions.ts";
import { childOf } from "../../charts/child-mark.ts";
import type { ActorCall } from "../../charts/logic.ts";
import { markOf } from "../../charts/markers.ts";
import { matchesEvent } from "../../charts/matches-event.ts";
import { PROMISE_RESOLVE } from "../../charts/xstate/actor-kind.ts";
import { inlineNameOf } from "../../charts/xstate/describe-code.ts";
import { qualified, ROOT_MACHINE } from "../../charts/xstate/loaded-machine.ts";
import { START_EVENT } from "../../envelope/event-names.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { NotDurableError } from "../../kernel/stored-value.ts";
import { chartEventName, type MachineEvent } from "../machine-events.ts";
import type { ExecutedAction } from "../plan-actions.ts";
import { recordAction } from "../step-record.ts";
import type { PlannedEffect } from "../step-result.ts";
import { ACTOR_REJECT, LOG_ACTION, RECEIVE_ACTION } from "./actor-call.ts";
import {
  type Draft,
  guarded,
  nameOf,
  serialOf,
  storeIn,
  type TreeNode,
  type TreeRun,
} from "./tree-run.ts";

/** Built-in actions that only move events and actors within the tree. */
const INTERNAL_ACTIONS = new Set(
  ["raise", "cancel", "sendTo", "spawnChild", "stopChild", "emit"].map((name) => `xstate.${name}`),
);

/** The events with which the engine ends a call's actor. */
const CALL_ENDINGS: ReadonlySet<string> = new Set([PROMISE_RESOLVE, ACTOR_REJECT]);

/**
 * The action executor of a machine's actor. Side effects are recorded at the moment when XState would run them, so a
 * child that never starts has none.
 *
 * @param execute - XState's own executor
 */
export function executeAction(
  run: TreeRun,
  node: TreeNode,
  action: ExecutedAction,
  execute: (action: ExecutedAction) => void,
): void {
  if (markOf(action.exec) !== undefined) recordAction(node.record ?? run.record, action);
  else if (INTERNAL_ACTIONS.has(builtinTypeOf(action))) execute(action);
  else execute({ ...action, exec: () => guarded(run, () => recordSideEffect(run, node, action)) });
}

function recordSideEffect(run: TreeRun, node: TreeNode, action: ExecutedAction): void {
  const { type, info, params } = action;
  if (type === LOG_ACTION) {
    addAction(run, node, { src: type, event: { type: info.event.type }, params, context: {} });
    return;
  }
  const { name = ROOT_MACHINE, machine, actions } = node.loaded ?? {};
  const isNamed =
    action.exec !== undefined && machine?.implementations.actions[type] === action.exec;
  const src = isNamed ? qualified(name, type) : inlineNameOf(action.exec);
  if (src === undefined) {
    const problem =
      action.exec === undefined
        ? `action '${type}' has no implementation`
        : "a function given to enqueue() cannot be found again after a restart";
    throw new NotDurableError(
      `${nameOf(run, node)}, on event '${info.event.type}': ${problem}; add it to setup({ actions }) and enqueue it by name, with params`,
    );
  }
  const hash = actions?.get(src)?.inline?.hash;
  addAction(run, node, { src, hash, params, ...info });
}

/** Record an event that was sent to a callback. */
export function recordMessage(run: TreeRun, receiver: TreeNode, event: AnyEventObject): void {
  const message = { src: RECEIVE_ACTION, event, params: undefined, context: {} };
  addAction(run, receiver, message, receiver);
}

/**
 * Record an event for a `fromSaga` actor, whether or not it still runs. The stub of a stopped actor does not show
 * whether it was a saga, so its events are recorded too, and the planner decides.
 */
export function recordChildEvent(run: TreeRun, target: object, event: AnyEventObject): void {
  const node = run.nodes.get(target);
  if (node !== undefined && childOf(node.source?.logic.config) === undefined) return;
  const to = serialOf(run, target);
  const { type, ...fields } = event;
  if (to === undefined || CALL_ENDINGS.has(type)) return;
  if (type === START_EVENT)
    throw new NotDurableError(`'${type}' is reserved for the engine, so it cannot be sent`);
  const { json: data } = storeIn(run, `event '${type}'`, fields, node === undefined);
  run.childEvents.push({ to, type, data });
}

interface SideEffect {
  readonly src: string;
  readonly hash?: string | undefined;
  readonly context: object;
  readonly event: { readonly type: string };
  readonly params: unknown;
}

function addAction(run: TreeRun, node: TreeNode, effect: SideEffect, receiver?: TreeNode): void {
  const { src, hash, context, event, params } = effect;
  const { type, ...payload } = event;
  const values = { context, event: { payload }, ...(params === undefined ? {} : { params }) };
  const { json, revive } = storeIn(run, `action '${src}'`, values, true);
  const stored = json as { context: JsonObject; event: Pick<MachineEvent, "payload"> };
  const actor = callOf(run, node, receiver === undefined ? "action" : "message");
  actor.eventType = type;
  if (hash !== undefined) actor.hash = hash;
  if (revive.length > 0) actor.revive = revive;
  const name = chartEventName(type, (node.loaded ?? run.root).timers);
  run.actions.push({
    effect: {
      kind: "action",
      ref: src,
      src,
      input: null,
      ...stored,
      actor,
      event: { type: name, ...stored.event },
    },
    ...(receiver === undefined ? {} : { receiver }),
  });
}

/** The service call behind a promise or callback that this step started. */
export function plannedCall(run: TreeRun, node: TreeNode): PlannedEffect {
  const { actor, ref, source } = node;
  const { input } = actor.getSnapshot() as { readonly input?: unknown };
  const { json, revive } = storeIn(run, nameOf(run, node), input === undefined ? {} : { input });
  const call = callOf(run, node, source?.kind === "callback" ? "callback" : "promise");
  if (input === undefined) call.hasNoInput = true;
  if (isErrorHandled(node)) call.isErrorHandled = true;
  if (revive.length > 0) call.revive = revive;
  const { event, machine } = run.record;
  return {
    kind: "invoke",
    ref,
    src: source?.name ?? "",
    input: (json as JsonObject).input ?? null,
    event: { type: chartEventName(event.type, machine.internals.timers) },
    actor: call,
  };
}

/**
 * Whether any ancestor machine handles this actor's failure. All ancestors count, because an unhandled error fails the
 * parent machine, and its own parent may handle that.
 */
function isErrorHandled({ actor, parent }: TreeNode): boolean {
  if (parent === undefined) return false;
  const type = `xstate.error.actor.${actor.id}`;
  return parent.loaded?.errorKeys.some((key) => matchesEvent(type, key)) || isErrorHandled(parent);
}

/** A call of an actor, with the actors that it can reach. */
function callOf(
  run: TreeRun,
  { serial, actor, parent }: TreeNode,
  kind: ActorCall["kind"],
): Draft<ActorCall> {
  const call: Draft<ActorCall> = { kind, serial, id: actor.id };
  const ids: Record<number, string> = {};
  if (parent !== undefined) {
    call.parent = parent.serial;
    ids[parent.serial] = parent.actor.id;
  }
  const system: [string, number][] = [];
  for (const [systemId, other] of Object.entries(actor.system.getAll())) {
    const named = run.nodes.get(other as object);
    if (named === undefined) continue;
    system.push([systemId, named.serial]);
    ids[named.serial] = named.actor.id;
  }
  if (system.length > 0) call.system = Object.fromEntries(system);
  if (parent !== undefined || system.length > 0) call.ids = ids;
  return call;
}

/**
 * Record an `emit` as a publication: the event's type becomes the envelope's type, and its other fields become the
 * data.
 */
export function recordEmit(run: TreeRun, node: TreeNode, { type, ...data }: AnyEventObject): void {
  const { json } = storeIn(run, `event '${type}' that ${nameOf(run, node)} emits`, data);
  const hasData = Object.keys(data).length > 0;
  run.record.publications.push({ type, ...(hasData ? { data: json } : {}), source: "transition" });
}
