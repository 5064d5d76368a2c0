import type { GraphPublication } from "../charts/graph.ts";
import type { MarkedState, TakenTransition } from "../charts/markers.ts";
import type { Assign } from "../charts/witness.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { PlannedEffect, PlannedTimer } from "./step-result.ts";

/** What of a step reads or changes the context, in order. */
export type Act =
  | {
      readonly kind: "assign";
      readonly action: Assign;
      readonly params: unknown;
      /** What XState made of the step's own event meanwhile, such as the end of a state; absent: the event itself. */
      readonly event?: object;
    }
  | { readonly kind: "announce"; readonly announced: Announced };

/** What the end of a microstep announces: its transitions, then the states it entered. */
export interface Announced {
  readonly transitions: readonly GraphPublication[];
  /** Sorted by id. */
  readonly states: readonly MarkedState[];
}

/**
 * A step as XState once made it, for every instance that stands in the same configuration and takes an event of the same type:
 * the control flow of a statechart depends on context and payload only through guards, delays and actions that decide, and a step
 * that came past one of those has no plan. What is left to do is to run its assigns again.
 */
export interface StepPlan {
  readonly acts: readonly Act[];
  readonly next: Configuration;
  readonly transitions: readonly TakenTransition[];
  readonly entered: readonly string[];
  readonly exited: readonly string[];
  readonly effects: readonly LedEffect[];
  readonly stoppedEffects: readonly string[];
  readonly timers: readonly PlannedTimer[];
  readonly stoppedTimers: readonly string[];
  /** Its assigns are ours, which change nothing in place. */
  readonly isPure: boolean;
}

export interface LedEffect {
  readonly effect: PlannedEffect;
  /** It carries the step's own event, which is another each time. */
  readonly isLedByEvent: boolean;
}

/**
 * A snapshot without its context: where an instance stands. A chart has few of them however many instances it has, and what an
 * event does to the control flow depends on nothing else.
 */
export interface Configuration {
  /** Frozen; what a snapshot is made of beside its context. */
  readonly parts: ConfigurationParts;
  readonly states: readonly string[];
  readonly tags: readonly string[];
  /** Steps that were seen to depend on the configuration alone, by event type. */
  readonly plans: Map<string, StepPlan>;
  /** As XState holds it, context left out; made when first needed. */
  restored?: object;
}

export interface ConfigurationParts {
  readonly status: string;
  readonly value: JsonValue;
  readonly children: JsonObject;
  readonly historyValue: JsonObject;
  readonly output?: JsonValue;
}
