import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { type Revival, type ReviveOptions, reviveValue } from "../../kernel/stored-value.ts";

/** A stored actor: XState's persisted snapshot, plus the information needed to restore non-JSON values. */
export interface StoredActor {
  readonly status: "active" | "done" | "error" | "stopped";
  /**
   * The actor's serial number, assigned in order of creation within its instance. Absent for the root, whose number is
   * 0.
   */
  readonly serial?: number;
  /** The state value. Only machines have `value`, `children` and `historyValue`. */
  readonly value?: JsonValue;
  readonly context?: JsonValue;
  readonly children?: Readonly<Record<string, StoredChild>>;
  readonly historyValue?: JsonObject;
  readonly output?: JsonValue;
  readonly error?: JsonValue;
  /** How to restore the actor's non-JSON values. Each path starts at `context`, `output` or `error`. */
  readonly revive?: readonly Revival[];
}

/** A stored child actor. */
export interface StoredChild {
  /** The key under which the parent machine resolves the child's logic. */
  readonly src: string;
  /** For a machine: the name of its chart among the children of the root chart. */
  readonly machine?: string;
  readonly systemId?: string;
  readonly syncSnapshot?: true;
  readonly snapshot: StoredActor;
}

/** A pending delayed event, other than an `after` of the root machine. Its timer is due when the event is. */
export interface StoredDelayed {
  /** Serial numbers of the sender and the receiver. */
  readonly from: number;
  readonly to: number;
  /** The id that `cancel()` names. */
  readonly id?: string;
  readonly event: JsonValue;
  readonly revive?: readonly Revival[];
  readonly delayMs: number;
  readonly label: string;
}

/** The snapshot of an instance of an XState machine: its whole actor tree, so that one commit covers all of it. */
export interface TreeSnapshot extends StoredActor {
  /** The root actor's id; see `instanceIdOf`. If absent, the root actor uses the machine's id. */
  readonly id?: string;
  /**
   * For each running call, by serial number: the envelope id of the latest event that the call sent and the instance
   * has handled.
   */
  readonly lastSent?: Readonly<Record<number, string>>;
  /**
   * The ids of pending envelopes whose events were already handled together with a call's result. They are skipped when
   * they arrive.
   */
  readonly handledEarly?: readonly string[];
  /** The serial number to give the next actor that is created. */
  readonly actors: number;
  /** Pending delayed events, keyed by the ref of their timer. */
  readonly delayed?: Readonly<Record<string, StoredDelayed>>;
}

/** A stored actor's values, restored to their original types. */
export interface ActorValues {
  readonly context?: unknown;
  readonly output?: unknown;
  readonly error?: unknown;
}

/** The prefix of a timer's event type when the real event is stored in {@link TreeSnapshot.delayed}. */
export const DELAYED_EVENT = "xstate.delayed.";

/** Narrow a snapshot to an XState machine's actor tree; undefined for the snapshot of a JSON chart. */
export function asTreeSnapshot(snapshot: JsonValue): TreeSnapshot | undefined {
  const isTree = typeof (snapshot as JsonObject | null)?.actors === "number";
  return isTree ? (snapshot as unknown as TreeSnapshot) : undefined;
}

/** Fresh copies of an actor's context, output and error. */
export function valuesOf(
  { context, output, error, revive }: StoredActor,
  options?: ReviveOptions,
): ActorValues {
  return reviveValue({ context, output, error } as JsonObject, revive, options) as ActorValues;
}

/** The ref of an instance's root actor. */
export const ROOT_REF = "";

/** An actor's ref within its instance: the ids from the root down, such as `baking/tray-1`. */
export function childRef(parentRef: string, id: string): string {
  const escaped = /[%/]/.test(id) ? id.replace(/[%/]/g, encodeURIComponent) : id;
  return parentRef === ROOT_REF ? escaped : `${parentRef}/${escaped}`;
}

/** A stored actor and all its descendants, each with its ref. */
export function listActors(
  actor: StoredActor,
  ref = ROOT_REF,
): readonly (readonly [ref: string, actor: StoredActor])[] {
  const below = Object.entries(actor.children ?? {}).flatMap(([id, { snapshot }]) =>
    listActors(snapshot, childRef(ref, id)),
  );
  return [[ref, actor], ...below];
}
