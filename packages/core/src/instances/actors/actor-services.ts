import type { ActorCall, MachineLogic, ServiceCall } from "../../charts/logic.ts";
import {
  type ActorSource,
  type LoadedMachine,
  machinesOf,
  type PlainAction,
} from "../../charts/xstate/loaded-machine.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { NotDurableError, reviveValue } from "../../kernel/stored-value.ts";
import { withSignal } from "../../kernel/with-signal.ts";
import { LOG_ACTION, packOutput, RECEIVE_ACTION } from "./actor-call.ts";
import type { ActorService, CallHost, FlatEvent } from "./call-host.ts";

/** What identifies one call of a promise, callback or action. */
export type DurableCall = Pick<ServiceCall, "machineId" | "subject" | "idempotencyKey" | "attempt">;

type Call = Parameters<ActorService>[0];

const CALL = Symbol.for("sagascope.call");
/** A callback restarts within seconds of a failover; its events wait for that. */
const RECEIVE_RETRIES = { maxAttempts: 30, delayMs: () => 1_000 };

/**
 * The idempotency key, subject and attempt of the call that a `fromPromise`, `fromCallback` or action function is running in.
 *
 * @param self - the `self` among the function's arguments
 * @returns undefined when plain XState runs the machine
 */
export function durableCall(self: object): DurableCall | undefined {
  return (self as { readonly [CALL]?: DurableCall })[CALL];
}

/** The services and side-effect actions of a machine and its children. */
export function actorLogicOf(
  tree: LoadedMachine,
  log: (...values: unknown[]) => void,
): Pick<MachineLogic, "services" | "actions" | "retries"> {
  const machines = machinesOf(tree);
  const services = machines
    .flatMap(({ actors }) => [...actors.values()])
    .flatMap((source) => {
      if (source.kind === "promise") return [[source.name, promiseService(source)]];
      return source.kind === "callback" ? [[source.name, callbackService(source)]] : [];
    });
  const actions = machines.flatMap(({ actions }) =>
    [...actions].map(([name, action]) => [name, actionService(action)]),
  );
  return {
    services: Object.fromEntries(services),
    actions: {
      ...Object.fromEntries(actions),
      [LOG_ACTION]: logService(log),
      [RECEIVE_ACTION]: receive,
    },
    retries: { [RECEIVE_ACTION]: RECEIVE_RETRIES },
  };
}

function promiseService({ name, logic }: ActorSource): ActorService {
  return async (call, _params, host) => {
    const create = logic.config as (args: object) => unknown;
    return packOutput(await create(withSignal(call, actorArguments(call, host))), name);
  };
}

function callbackService({ logic }: ActorSource): ActorService {
  return async (call, _params, host) => {
    const { serial: from, parent: to = 0 } = call.actor;
    const listeners = new Set<(event: FlatEvent) => void>();
    const dispose = (logic.config as (args: object) => unknown)({
      ...actorArguments(call, host),
      sendBack: (event: FlatEvent) => host.send(event, { to, from }),
      receive: (listener: (event: FlatEvent) => void) => void listeners.add(listener),
    });
    host.keep({
      receive(event) {
        for (const listener of listeners) listener(event);
      },
      dispose: () => (typeof dispose === "function" ? dispose() : undefined),
    });
    return undefined;
  };
}

/** The context is frozen: in XState a change would stick, and here it would be lost without a word. */
function actionService({ run, inline }: PlainAction): ActorService {
  return async (call, _params, host) => {
    const { context, event, params } = valuesOf(call, host);
    // Inline functions are named by their place in a list, which may have been reordered since.
    const found = inline?.list.get(call.actor.hash ?? "");
    const meant = call.actor.hash === inline?.hash ? run : (found ?? run);
    await meant({ context: deepFreeze(context), event, ...references(call, host) }, params);
    return undefined;
  };
}

function logService(log: (...values: unknown[]) => void): ActorService {
  return async (call, _params, host) => {
    const { label, value } = valuesOf(call, host).params as JsonObject;
    log(...(label ? [label, value] : [value]));
    return undefined;
  };
}

const receive: ActorService = async (call, _params, host) => {
  const callback = host.findCallback(call.actor.serial);
  if (callback === undefined) throw new Error(`callback '${call.actor.id}' is not running`);
  callback.receive(valuesOf(call, host).event);
  return undefined;
};

function actorArguments(call: Call, host: CallHost) {
  const { machineId, subject, idempotencyKey, attempt, actor } = call;
  const stored: JsonObject = actor.hasNoInput ? {} : { input: call.input };
  const { input } = revive(stored, call, host);
  return {
    input,
    emit: host.emit,
    ...references(call, host),
    machineId,
    subject,
    idempotencyKey,
    attempt,
  };
}

function valuesOf(call: Call, host: CallHost) {
  const stored = {
    context: call.context,
    event: call.event,
    params: call.params,
  } as unknown as JsonObject;
  const { context, event, params } = revive(stored, call, host);
  const { payload } = event as { readonly payload?: object };
  return { context, params, event: { ...payload, type: call.actor.eventType ?? call.event.type } };
}

function revive(stored: JsonObject, { actor }: Call, host: CallHost): Record<string, unknown> {
  const actorOf = (serial: number, id: string) => remoteActor(serial, id, actor, host);
  return reviveValue(stored, actor.revive, actorOf) as Record<string, unknown>;
}

function references({ actor, machineId, subject, idempotencyKey, attempt }: Call, host: CallHost) {
  const all = Object.entries(actor.system ?? {}).map(
    ([id, serial]) => [id, remoteActor(serial, id, actor, host)] as const,
  );
  const system = {
    get: (id: string) => new Map(all).get(id),
    getAll: () => Object.fromEntries(all),
  };
  const self = {
    ...remoteActor(actor.serial, actor.id, actor, host),
    system,
    _parent:
      actor.parent === undefined ? undefined : remoteActor(actor.parent, "parent", actor, host),
    [CALL]: { machineId, subject, idempotencyKey, attempt },
  };
  return { self, system };
}

/** Outside a step an actor exists only in the database: it can be sent events, and not read. */
function remoteActor(to: number, id: string, caller: ActorCall, host: CallHost) {
  const address = caller.kind === "callback" ? { to, from: caller.serial } : { to };
  const unreadable = (): never => {
    throw new NotDurableError(
      `actor '${id}' cannot be read from a promise, callback or side-effect action; pass what is needed as input or params`,
    );
  };
  return Object.freeze({
    id,
    send: (event: FlatEvent) => host.send(event, address),
    ...{ getSnapshot: unreadable, subscribe: unreadable, on: unreadable },
  });
}

function deepFreeze<Value>(value: Value): Value {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
  for (const part of Object.values(value)) deepFreeze(part);
  return Object.freeze(value);
}
