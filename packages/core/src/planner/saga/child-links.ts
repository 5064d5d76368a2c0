import type { ChildCall } from "../../charts/logic.ts";
import { asTreeSnapshot, listActors } from "../../instances/actors/tree-snapshot.ts";
import type { StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { ownSubject } from "../../kernel/share.ts";
import { type ParentLink, parentOf } from "../../ports/child-calls.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import type { EffectCall, EffectWrite, EventWrite } from "../../ports/step-commit.ts";
import { derivedUuid } from "../../sagas/request-id.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import { type CommandCause, childCommand, eventForChild } from "./child-commands.ts";

/** What the snapshot of an XState machine stores about its child sagas. */
interface SagaLinks {
  /** The running sagas, by the ref of their call. */
  readonly sagas?: Readonly<Record<string, InstanceKey>>;
  /** The ended sagas that the machine can still send to, by the serial number of their actor. */
  readonly endedSagas?: Readonly<Record<number, InstanceKey>>;
}

/** The child that a service stands for, if any. */
export function findChild({ definition }: MachineRuntime, src: string): ChildCall | undefined {
  const { children } = definition.logic;
  return children !== undefined && Object.hasOwn(children, src) ? children[src] : undefined;
}

/** The `child` of a new call of this service. */
export function childFieldOf(runtime: MachineRuntime, src: string): Pick<EffectCall, "child"> {
  const child = findChild(runtime, src);
  return child === undefined ? {} : { child };
}

/**
 * A child's new snapshot with its parent, which no restart or rewind removes.
 *
 * @param caller - set if a command of the parent caused the step
 */
export function withParent(
  snapshot: JsonValue,
  before: JsonValue | undefined,
  caller: ParentLink | undefined,
): JsonValue {
  const parent = parentOf(before) ?? caller;
  if (parent === undefined) return snapshot;
  const effectIds = [...new Set([...parent.effectIds, ...(caller?.effectIds ?? [])])];
  return { ...(snapshot as JsonObject), parent: { ...parent, effectIds } };
}

/**
 * Record the sagas that an XState machine invokes, publish the events that it sends to them, and undo those whose state
 * this step leaves. A child that has just completed is undone too, since the machine never receives its result. A parent
 * saga needs none of this, because it waits for its children's calls to end.
 */
export function trackInvokedSagas(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  subject: string,
  instance: InstanceRecord | undefined,
  { snapshot, stoppedEffects, childEvents = [] }: StepResult,
  effects: readonly EffectWrite[],
  cause: CommandCause & { readonly event: string },
): { readonly snapshot: JsonValue; readonly events: readonly EventWrite[] } {
  const { machineId, saga, definition } = runtime;
  const before = (instance?.snapshot as SagaLinks | undefined)?.sagas;
  if (saga !== undefined || (before ?? definition.logic.children) === undefined)
    return { snapshot, events: [] };
  const sagas = new Map(Object.entries(before ?? {}));
  sagas.delete(/^(?:done\.invoke|error\.platform)\.(.+)$/s.exec(cause.event)?.[1] ?? "");
  const undos = stoppedEffects.flatMap((ref) => {
    const child = sagas.get(ref);
    sagas.delete(ref);
    const parent = { machineId, subject, ref, effectIds: [] };
    return child ? childCommand(env, child, { action: "undo", parent }, cause) : [];
  });
  const bySerial = sagasBySerial(instance?.snapshot ?? null);
  for (const { ref, call, idempotencyKey } of effects) {
    if (call.child === undefined) continue;
    const child = {
      machineId: call.child.machineId,
      subject: ownSubject(env.share, idempotencyKey),
    };
    sagas.set(ref, child);
    if (call.actor !== undefined) bySerial.set(call.actor.serial, child);
  }
  const revision = (instance?.revision ?? 0) + 1;
  // An event for an ended saga is published too, so that the saga reports it.
  const sent = childEvents.flatMap(({ to, type, data, deferredCause }, at) => {
    const child = bySerial.get(to);
    if (child === undefined) return [];
    const id = derivedUuid([child.subject, revision, at]);
    return eventForChild(
      env,
      child,
      { machineId, subject },
      { ...cause, ...deferredCause },
      { id, type, data },
    );
  });
  const links = { sagas: Object.fromEntries(sagas), ...endedSagasOf(snapshot, bySerial, sagas) };
  return {
    snapshot: { ...(snapshot as JsonObject), ...links } as unknown as JsonValue,
    events: [...sent, ...undos],
  };
}

/** The running and ended sagas of a stored snapshot, by the serial numbers of their actors. */
function sagasBySerial(snapshot: JsonValue): Map<number, InstanceKey> {
  const { sagas = {}, endedSagas = {} } = (snapshot ?? {}) as SagaLinks;
  const found = new Map(Object.entries(endedSagas).map(([serial, key]) => [Number(serial), key]));
  const running = new Map(Object.entries(sagas));
  const tree = running.size === 0 ? undefined : asTreeSnapshot(snapshot);
  for (const [ref, { serial = 0 }] of tree ? listActors(tree) : []) {
    const child = running.get(ref);
    if (child !== undefined) found.set(serial, child);
  }
  return found;
}

/** The ended sagas that a machine can still address, because it lists their actors or has stored references to them. */
function endedSagasOf(
  snapshot: JsonValue,
  bySerial: ReadonlyMap<number, InstanceKey>,
  running: ReadonlyMap<string, InstanceKey>,
): Pick<SagaLinks, "endedSagas"> {
  const runningKeys = new Set(running.values());
  const ended = [...bySerial].filter(([, child]) => !runningKeys.has(child));
  const tree = ended.length === 0 ? undefined : asTreeSnapshot(snapshot);
  if (tree?.status !== "active") return {};
  const known = new Set<unknown>(
    listActors(tree).flatMap(([, { serial, revive = [] }]) => [
      serial,
      ...revive.filter(([, kind]) => kind === "actor").map(([, , referred]) => referred),
    ]),
  );
  const kept = ended.filter(([serial]) => known.has(serial));
  return kept.length === 0 ? {} : { endedSagas: Object.fromEntries(kept) };
}
