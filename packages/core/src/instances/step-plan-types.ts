import type { GraphPublication } from "../charts/graph.ts";
import type { MarkedState, TakenTransition } from "../charts/markers.ts";
import type { Assign } from "../charts/witness.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { PlannedEffect, PlannedTimer } from "./step-result.ts";

/** An operation of a step that reads or changes the context. */
export type ContextOperation =
  | {
      readonly kind: "assign";
      readonly action: Assign;
      readonly params: unknown;
      /**
       * The internal event that triggered the assign, such as a state's done event. Absent for the step's own event.
       */
      readonly event?: object;
    }
  | { readonly kind: "announce"; readonly announced: MicrostepPublications };

/** The publications at the end of a microstep: those of its transitions, then those of the states it entered. */
export interface MicrostepPublications {
  readonly transitions: readonly GraphPublication[];
  /** The entered states that publish an event, sorted by id. */
  readonly states: readonly MarkedState[];
}

/**
 * A recorded step that can be replayed for any instance with the same configuration and event type. A statechart's
 * control flow depends on context and payload only through guards, delays and conditional actions, and a step that
 * evaluated any of those gets no plan. Replaying therefore only needs to re-run the assigns.
 */
export interface StepPlan {
  readonly acts: readonly ContextOperation[];
  readonly next: Configuration;
  readonly transitions: readonly TakenTransition[];
  readonly entered: readonly string[];
  readonly exited: readonly string[];
  readonly effects: readonly CachedEffect[];
  readonly stoppedEffects: readonly string[];
  readonly timers: readonly PlannedTimer[];
  readonly stoppedTimers: readonly string[];
  /** Whether every assign in the plan is one of the engine's own, which never mutate their arguments. */
  readonly isPure: boolean;
}

export interface CachedEffect {
  readonly effect: PlannedEffect;
  /** Whether the effect carries the step's own event, which must be substituted on each replay. */
  readonly usesStepEvent: boolean;
}

/**
 * A snapshot without its context. A chart has few configurations regardless of the number of instances, so step plans
 * are cached per configuration.
 */
export interface Configuration {
  /** The snapshot's fields other than its context. Frozen. */
  readonly parts: ConfigurationParts;
  readonly states: readonly string[];
  readonly tags: readonly string[];
  /** Cached plans by event type, for steps whose control flow depends only on the configuration. */
  readonly plans: Map<string, StepPlan>;
  /** The restored XState snapshot without its context. Created lazily. */
  restored?: object;
}

export interface ConfigurationParts {
  readonly status: string;
  readonly value: JsonValue;
  readonly children: JsonObject;
  readonly historyValue: JsonObject;
  readonly output?: JsonValue;
}
