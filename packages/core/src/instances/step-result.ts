import type { ActorCall } from "../charts/logic.ts";
import type { TakenTransition } from "../charts/markers.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import type { MachineEvent } from "./machine-events.ts";

/** A service call or side effect to be run after the commit. */
export interface PlannedEffect {
  readonly kind: "invoke" | "action";
  /** The invoke id, or `<action>#<n>` for the n-th side effect of this step, counting from 0. */
  readonly ref: string;
  /** Name in `logic.services` or `logic.actions`. */
  readonly src: string;
  readonly input: JsonValue;
  readonly params?: JsonValue;
  /** The triggering event, under its name in the chart. A service's output or error is in its payload. */
  readonly event: MachineEvent;
  /** The context that an action of an XState machine saw; default the context at the end of the step. */
  readonly context?: JsonObject;
  /** Only for XState machines. */
  readonly actor?: ActorCall;
}

/** A timer to be set. */
export interface PlannedTimer {
  /** XState's send id. At most one timer per ref exists at a time. */
  readonly ref: string;
  /** XState event type, for `timerFired`. */
  readonly event: string;
  /** Whole milliseconds from the commit. */
  readonly delayMs: number;
  /** `after.5000`, `after.retryDelay`; `raise.<event>` for a delayed `raise`. */
  readonly label: string;
  /** Path of the state that owns it; empty for the root and for a delayed `raise`. */
  readonly state: string;
}

/** An event to publish. The engine adds the other envelope attributes. */
export interface Publication {
  readonly type: string;
  readonly data?: JsonValue;
  /** The context field used as the event's entire data, if the chart names one. */
  readonly dataFrom?: string;
  readonly source: "transition" | "state";
}

/** The result of one step of an instance. Plain JSON, and a pure function of the machine, snapshot and event. */
export interface StepResult {
  /** The snapshot to store and pass to the next step. */
  readonly snapshot: JsonValue;
  readonly status: "active" | "done";
  /** The sorted paths of the active leaf states: `steps.reserve`. */
  readonly states: readonly string[];
  readonly tags: readonly string[];
  readonly context: JsonObject;
  /** In order; empty when nothing in the chart handled the event. */
  readonly transitions: readonly TakenTransition[];
  /** The paths of the entered states in order, including parents. */
  readonly entered: readonly string[];
  readonly exited: readonly string[];
  /** To be run after the commit, in order. */
  readonly effects: readonly PlannedEffect[];
  /** Refs of services whose state was exited; some may have finished already. */
  readonly stoppedEffects: readonly string[];
  /** Set these after removing `stoppedTimers`: re-entering a state stops its timer and sets it again. */
  readonly timers: readonly PlannedTimer[];
  /** Refs of timers to cancel; some may have fired already. */
  readonly stoppedTimers: readonly string[];
  /** Within each microstep, transition publications come first, then those of entered states, sorted by id. */
  readonly publications: readonly Publication[];
}
