import type { ActorCall } from "../charts/logic.ts";
import type { TakenTransition } from "../charts/markers.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { MachineEvent } from "./machine-events.ts";

/** The envelope of a deferred event that a step has handled. */
export interface DeferredCause {
  readonly causeEventId: string;
  readonly correlationId: string;
}

/** A service call or side effect to be run after the commit. */
export interface PlannedEffect {
  readonly kind: "invoke" | "action";
  /** The invoke id, or `<action>#<n>` for the n-th side effect of this step, counting from 0. */
  readonly ref: string;
  /** The name of the implementation in `logic.services` or `logic.actions`. */
  readonly src: string;
  readonly input: JsonValue;
  readonly params?: JsonValue;
  /**
   * The event that triggered the effect, with the name that the chart uses for it. If the event is a service's result,
   * its payload is the output or error.
   */
  readonly event: MachineEvent;
  /**
   * For an action of an XState machine, the context at the time of the action. Defaults to the context at the end of
   * the step.
   */
  readonly context?: JsonObject;
  /** Details of the actor call. Set only for XState machines. */
  readonly actor?: ActorCall;
  /** Set if a deferred event led to it, rather than the event of the step. */
  readonly deferredCause?: DeferredCause;
}

/** The {@link PlannedTimer.state} of a timer that no state below the root owns. */
export const NO_OWNING_STATE = "";

/** A timer to be set. */
export interface PlannedTimer {
  /** XState's send id. At most one timer per ref exists at a time. */
  readonly ref: string;
  /** The XState event type to pass to `timerFired` when the timer is due. */
  readonly event: string;
  /** The delay in whole milliseconds, measured from the step's commit. */
  readonly delayMs: number;
  /** The timer's display name, such as `after.5000` or `after.retryDelay`, or `raise.<event>` for a delayed `raise`. */
  readonly label: string;
  /** The path of the state that owns the timer; empty for the root state and for a delayed `raise`. */
  readonly state: string;
  /** Set if a deferred event led to it, rather than the event of the step. */
  readonly deferredCause?: DeferredCause;
}

/** An event to publish. The engine adds the other envelope attributes. */
export interface Publication {
  readonly type: string;
  readonly data?: JsonValue;
  /** The context field used as the event's entire data, if the chart names one. */
  readonly dataFrom?: string;
  readonly source: "transition" | "state";
  /** The paths of the masked parts that were left out of `data`. */
  readonly omitted?: readonly (readonly (string | number)[])[];
  /** The data before masking. Only the machines of the same project may receive it. */
  readonly unmasked?: JsonObject;
  /** Set if a deferred event led to it, rather than the event of the step. */
  readonly deferredCause?: DeferredCause;
}

/** An event that an XState machine sends to a `fromSaga` actor, or to a stopped actor that may have been one. */
export interface ChildEvent {
  /** The receiver's serial number. */
  readonly to: number;
  readonly type: string;
  readonly data: JsonValue;
  /** Set if a deferred event led to it, rather than the event of the step. */
  readonly deferredCause?: DeferredCause;
}

/** The result of one step of an instance, as a pure function of the machine, snapshot and event. */
export interface StepResult {
  /** The snapshot to store and pass to the next step. */
  readonly snapshot: JsonValue;
  readonly status: "active" | "done";
  /** The sorted paths of the active leaf states: `steps.reserve`. */
  readonly states: readonly string[];
  readonly tags: readonly string[];
  readonly context: JsonObject;
  /** The transitions taken, in order; empty when nothing in the chart handled the event. */
  readonly transitions: readonly TakenTransition[];
  /** The paths of the entered states in order, including parents. */
  readonly entered: readonly string[];
  readonly exited: readonly string[];
  /** The service calls and side effects to run after the commit, in order. */
  readonly effects: readonly PlannedEffect[];
  /** Refs of services whose state was exited; some may have finished already. */
  readonly stoppedEffects: readonly string[];
  /**
   * The timers to set. Set them after removing `stoppedTimers`, because re-entering a state stops its timer and sets it
   * again.
   */
  readonly timers: readonly PlannedTimer[];
  /** Refs of timers to cancel; some may have fired already. */
  readonly stoppedTimers: readonly string[];
  /**
   * The events to publish. Within each microstep, those of transitions come first, then those of entered states, sorted
   * by id.
   */
  readonly publications: readonly Publication[];
  /** The events for child sagas, in order. Absent if there are none. */
  readonly childEvents?: readonly ChildEvent[];
  /** The deferred or kept events that the step has removed without using them. Each becomes a dead letter. */
  readonly unusedEvents?: readonly UnusedEvent[];
}

/**
 * An event that its instance will not use. Unless `error` or `hasExpired` is set, the reason is that no state can take
 * it any more.
 */
export interface UnusedEvent {
  readonly event: MachineEvent;
  /** What the event's transition threw. */
  readonly error?: Error;
  readonly hasExpired?: true;
}

/** Merge two consecutive steps into one. Side-effect actions are renumbered, so that their refs stay unique. */
export function joinSteps(first: StepResult, second: StepResult): StepResult {
  const actions = first.effects.filter(({ kind }) => kind === "action").length;
  return {
    ...second,
    ...(first.unusedEvents && {
      unusedEvents: [...first.unusedEvents, ...(second.unusedEvents ?? [])],
    }),
    transitions: [...first.transitions, ...second.transitions],
    entered: [...first.entered, ...second.entered],
    exited: [...first.exited, ...second.exited],
    publications: [...first.publications, ...second.publications],
    ...(first.childEvents && { childEvents: first.childEvents.concat(second.childEvents ?? []) }),
    effects: [
      ...first.effects.filter(
        (effect) => effect.kind === "action" || !second.stoppedEffects.includes(effect.ref),
      ),
      ...second.effects.map((effect) => renumbered(effect, actions)),
    ],
    timers: [
      ...first.timers.filter((timer) => !second.stoppedTimers.includes(timer.ref)),
      ...second.timers,
    ],
    stoppedEffects: [...new Set([...first.stoppedEffects, ...second.stoppedEffects])],
    stoppedTimers: [...new Set([...first.stoppedTimers, ...second.stoppedTimers])],
  };
}

function renumbered(effect: PlannedEffect, by: number): PlannedEffect {
  if (effect.kind === "invoke") return effect;
  const at = effect.ref.lastIndexOf("#");
  return { ...effect, ref: `${effect.ref.slice(0, at)}#${Number(effect.ref.slice(at + 1)) + by}` };
}
