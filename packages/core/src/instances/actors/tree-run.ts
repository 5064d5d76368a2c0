import type { AnyActorLogic, AnyActorRef, AnyActorScope } from "xstate";
import type { ActorSource, LoadedMachine } from "../../charts/xstate/loaded-machine.ts";
import {
  NotDurableError,
  type ReviveOptions,
  type StoredValue,
  storeValue,
} from "../../kernel/stored-value.ts";
import type { StepRecord } from "../step-record.ts";
import type { ChildEvent, PlannedEffect } from "../step-result.ts";
import type { StoredActor, StoredDelayed } from "./tree-snapshot.ts";

/** XState's `Actor`, with the internal fields that a step reads or replaces. */
export type LiveActor = AnyActorRef & {
  logic: AnyActorLogic;
  id: string;
  sessionId: string;
  readonly src: string | AnyActorLogic;
  readonly options: { readonly snapshot?: unknown; readonly systemId?: string };
  readonly _parent?: LiveActor;
  readonly _syncSnapshot?: boolean;
  /** XState's processing status, which is 1 while the actor is running. */
  readonly _processingStatus: number;
  _actorScope: AnyActorScope;
  readonly observers: ReadonlySet<unknown>;
  /** Absent from an actor that an early version of XState 5 spawned. */
  readonly eventListeners?: ReadonlyMap<string, unknown>;
  _snapshot: unknown;
  _send(event: object): void;
  _stop(): void;
};

/** An object that is built by assignment, which is faster than spreads. */
export type Draft<Fields> = { -readonly [Key in keyof Fields]: Fields[Key] };

/** One actor of the tree during a step. */
export interface TreeNode {
  readonly actor: LiveActor;
  readonly serial: number;
  /** See `childRef`; empty for the root. */
  readonly ref: string;
  readonly parent: TreeNode | undefined;
  /** The actor's logic and name; undefined for the root. */
  readonly source: ActorSource | undefined;
  /** The actor's loaded machine; undefined if the actor is not a machine. */
  readonly loaded: LoadedMachine | undefined;
  readonly children: TreeNode[];
  /** The stored actor that this node was restored from; undefined if this step created the actor. */
  stored: StoredActor | undefined;
  /**
   * The step record of a child machine, which shares its lists of transitions and publications with `TreeRun.record`.
   * Other actors use that one.
   */
  readonly record: StepRecord | undefined;
}

/**
 * The state of one step of an actor tree. Real XState actors run the step, but external effects are recorded rather
 * than executed.
 */
export interface TreeRun {
  readonly root: LoadedMachine;
  record: StepRecord;
  /** The tree's nodes, keyed by XState actor, with the root first. */
  nodes: Map<object, TreeNode>;
  delayed: Map<string, StoredDelayed>;
  /** Side effects in order; an event for a callback is dropped if the callback stops in this step. */
  readonly actions: { readonly effect: PlannedEffect; readonly receiver?: TreeNode }[];
  readonly childEvents: ChildEvent[];
  /** Promises and callbacks that have ended or were stopped in this step. */
  readonly endedCalls: TreeNode[];
  /** See `TreeSnapshot.id`. */
  readonly instanceId: string | undefined;
  nextSerial: number;
  /** How many events the tree's actors have sent in this step. */
  relays: number;
  /** Set once the step has returned; anything that its actors do afterwards is not stored. */
  isOver: boolean;
  /** Whether actors are being restored. They emit notifications as they start, which must be ignored. */
  isRestoring: boolean;
  /**
   * The error that fails the step. It is stored rather than thrown, because XState would pass a thrown error to a
   * parent's `onError`.
   */
  failure?: { readonly error: unknown };
}

/**
 * Copy an object literal that a cached tree holds until its next step. If a literal's first objects survive a garbage
 * collection, V8 allocates all later ones in the old generation, where they keep whole trees alive. Copies are exempt.
 */
export function shortLived<Fields extends object>(literal: Fields): Fields {
  return { ...literal };
}

const GONE = Symbol("sagascope.gone");

/** A stub for a stopped actor that a stored value still refers to. Like a stopped XState actor, it ignores events. */
export function stoppedActor(serial: number, id: string): object {
  const ignore = (): void => undefined;
  const getSnapshot = () => ({ status: "stopped" });
  return { [GONE]: serial, id, send: ignore, _send: ignore, _stop: ignore, getSnapshot };
}

/** The node of the actor with this serial number, if the tree still has it. */
export function nodeOf({ nodes }: TreeRun, serial: number): TreeNode | undefined {
  for (const node of nodes.values()) if (node.serial === serial) return node;
  return undefined;
}

/** The serial number of an actor of this tree, running or not. */
export function serialOf({ nodes }: TreeRun, actor: object): number | undefined {
  return nodes.get(actor)?.serial ?? (actor as { readonly [GONE]?: number })[GONE];
}

/**
 * The options for restoring actors and classes in stored values. Call it after the tree is restored. Every loss fails
 * the step, even a suspected one, because the step might otherwise take the wrong branch.
 */
export function reviveOptionsOf(run: TreeRun, isFresh = false): ReviveOptions {
  const { classes, warn } = run.root;
  let bySerial: ReadonlyMap<number, LiveActor> | undefined;
  return {
    actorOf(serial, id) {
      bySerial ??= new Map([...run.nodes.values()].map((node) => [node.serial, node.actor]));
      return bySerial.get(serial) ?? stoppedActor(serial, id);
    },
    restoring: {
      classes,
      isFresh,
      report(_loss, problem) {
        if (run.isOver) warn(problem);
        else run.failure ??= { error: new NotDurableError(problem) };
      },
    },
  };
}

/**
 * Store values of an actor, which may refer to other actors of the tree.
 *
 * @throws {NotDurableError} naming the path of what cannot be stored
 */
export function storeIn(
  run: TreeRun,
  owner: string,
  value: object,
  isLenient = false,
): StoredValue {
  const { classes } = run.root;
  return storeValue(value, { owner, isLenient, classes, serialOf: (part) => serialOf(run, part) });
}

/** An actor's name in error messages. */
export function nameOf(run: TreeRun, { source }: TreeNode): string {
  return source === undefined ? `machine '${run.root.chart.id}'` : `actor '${source.name}'`;
}

/** Whether an actor is a promise or a callback. */
export function isCall({ source }: TreeNode): boolean {
  return source?.kind === "promise" || source?.kind === "callback";
}

/** Whether an actor and all its ancestors are running. */
export function isLive({ actor, parent }: TreeNode): boolean {
  const isRunning = actor._processingStatus === 1 && actor.getSnapshot().status === "active";
  return isRunning && (parent === undefined || isLive(parent));
}

/** Report an event that guards, assigns or a reducer sent after their step. */
export function warnOfLateEvent({ root }: TreeRun, type: string): void {
  root.warn(
    `event '${type}' was dropped, because a guard, assign or reducer sent it after its step had ended; send it from fromCallback() or fromPromise()`,
  );
}

/** Run engine code inside XState. An exception fails the step instead of reaching the machine's `onError`. */
export function guarded(run: TreeRun, task: () => void): void {
  try {
    task();
  } catch (error) {
    run.failure ??= { error };
  }
}
