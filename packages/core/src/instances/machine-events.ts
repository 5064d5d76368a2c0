import type { JsonValue } from "../kernel/json.ts";
import type { Revival } from "../kernel/stored-value.ts";
import type { ChildFailure } from "../sagas/saga-types.ts";

/** An event as a chart receives it. */
export interface MachineEvent {
  readonly type: string;
  readonly payload?: JsonValue;
  /**
   * Extends a cancellation: a parent's `undo` also applies to a saga that has completed, and an operator's
   * `abandon-pivot` declares that the paused pivot had no effect. `overdue` marks the cancellation after `cancelAfterMs`.
   * `root-undo` is any cancellation by a parent that is itself being undone.
   */
  readonly scope?: "undo" | "root-undo" | "abandon-pivot" | "overdue";
  /** The actor that receives the event instead of the root. Only for XState machines. */
  readonly address?: ActorAddress;
  /** The id of the envelope that carried the event. Not visible to the chart. */
  readonly envelopeId?: string;
  /** That envelope's correlation id. Not set for a saga, and not visible to the chart. */
  readonly correlationId?: string;
  /** Set for an event in `deferred` that the engine keeps, although no state defers it. */
  readonly kept?: KeptMark;
  /** Set for an event in `deferred` that repeats another one. It does not become a dead letter if it is never used. */
  readonly isRepeat?: true;
  /** How to restore the payload's non-JSON values. Set only together with `address`. */
  readonly revive?: readonly Revival[];
  /** Why the event's data could not be stored, which fails the step. Set only together with `address`. */
  readonly problem?: string;
  /**
   * The promise or callback that sent the event before its result, and the id of the event's envelope. Set only
   * together with `address`.
   */
  readonly origin?: { readonly serial: number; readonly id: string };
}

/** How long a kept event may still wait. */
export interface KeptMark {
  /** The ref of the timer that dead-letters the event when it expires. */
  readonly timerRef: string;
  /** The inbox scope of the event's receipt, if it has one. */
  readonly scope?: string | undefined;
  readonly leftMs: number;
  /** The engine time from which `leftMs` counts; absent while the timer is paused. */
  readonly runningSinceMs?: number;
}

/** An event that a promise or callback sent before its result. */
export type SentEvent = MachineEvent & Required<Pick<MachineEvent, "origin">>;

/** An event's receiver and sender, as actor serial numbers. */
export interface ActorAddress {
  readonly to: number;
  /** The callback that sent the event. The event is ignored once that callback has stopped. */
  readonly from?: number;
}

/** An error in JSON form; an `Error` itself would be stored as `{}`. */
export interface ErrorFacts {
  readonly name: string;
  readonly message: string;
  readonly code?: string | number;
  /** Set if the service marked the error as non-retryable. */
  readonly nonRetryable?: true;
  /** The delay that the service asked for before its next attempt. */
  readonly retryAfterMs?: number;
  /** Set if the error shows an outage, as a `Retry-After` header does. A chart receives it only with `retryAfterMs`. */
  readonly isOutage?: true | undefined;
  /** Whether the call was stopped because another step of its `parallel` group had failed. */
  readonly isStopped?: boolean;
  /** Whether the call's key is proven to have had no effect. */
  readonly isKeyRefused?: boolean | undefined;
  readonly child?: { readonly failure?: ChildFailure } | undefined;
}

/** An event that only the engine creates: a service's result or a timer. Has the exact shape that XState expects. */
export interface EngineEvent extends MachineEvent {
  readonly actorId?: string;
  readonly output?: JsonValue;
  readonly error?: Omit<ErrorFacts, "child"> & { readonly child?: ChildFailure };
  /** The original thrown value, which an XState machine receives unchanged. */
  readonly thrown?: unknown;
  /** The events that the service sent to an XState machine before this result. */
  readonly sent?: readonly SentEvent[] | undefined;
}

/** The event for a successful result of the invoke `ref`. */
export function serviceDone(ref: string, output: JsonValue | undefined): EngineEvent {
  return { type: `xstate.done.actor.${ref}`, output: output ?? null, actorId: ref };
}

/** The event for the final failure of the invoke `ref`. */
export function serviceFailed(ref: string, error: ErrorFacts): EngineEvent {
  const { name, message, code, nonRetryable, retryAfterMs, child } = error;
  const facts = {
    name,
    message,
    ...(code === undefined ? {} : { code }),
    ...(nonRetryable ? { nonRetryable } : {}),
    ...(retryAfterMs === undefined ? {} : { retryAfterMs }),
    ...(retryAfterMs !== undefined && error.isOutage && { isOutage: true as const }),
    ...(error.isStopped && { isStopped: true }),
    ...(error.isKeyRefused && { isKeyRefused: true }),
    ...(child?.failure && { child: child.failure }),
  };
  return { type: `xstate.error.actor.${ref}`, error: facts, actorId: ref };
}

/** The event for a timer that is due. */
export function timerFired(timer: { readonly event: string }): EngineEvent {
  return { type: timer.event };
}

const CHART_NAMES: readonly (readonly [prefix: string, name: string])[] = [
  ["xstate.done.actor.", "done.invoke."],
  ["xstate.error.actor.", "error.platform."],
  ["xstate.done.state.", "done.state."],
];

/** Convert an XState event type to its label in the chart. `timers` are the chart's timers, by event type. */
export function chartEventName(
  type: string,
  timers: ReadonlyMap<string, { readonly label: string }>,
): string {
  for (const [prefix, name] of CHART_NAMES) {
    if (type.startsWith(prefix)) return name + type.slice(prefix.length);
  }
  return timers.get(type)?.label ?? type;
}
