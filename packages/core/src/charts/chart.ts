import type { JsonObject, JsonValue } from "../kernel/json.ts";

/** A named action with static parameters, in XState v5 form. */
export interface ChartAction {
  readonly type: string;
  readonly params?: JsonValue;
}

/** A named guard with its static parameters. */
export interface ChartGuard {
  readonly type: string;
  readonly params?: JsonValue;
}

/** One candidate transition; the candidates for an event are tried in order. */
export interface ChartTransition {
  /** The targets as written: `sibling`, `.child`, `#id` or `#id.child`. Absent for a targetless transition. */
  readonly target?: readonly string[];
  readonly guard?: ChartGuard;
  readonly actions?: readonly ChartAction[];
  readonly reenter?: true;
  readonly description?: string;
  /** `meta.publish` declares the event that this transition publishes. */
  readonly meta?: JsonObject;
}

/** A service that runs while its state is active. */
export interface ChartInvoke {
  /** The invoke id. Always set (to XState's default if the source omits it), so that every effect has a name. */
  readonly id: string;
  readonly src: string;
  readonly input?: JsonValue;
  readonly onDone?: readonly ChartTransition[];
  readonly onError?: readonly ChartTransition[];
  readonly description?: string;
}

/**
 * The initial transition of a compound state. Its actions run only when the state is entered without targeting a
 * descendant.
 */
export interface ChartInitial {
  readonly target: string;
  readonly actions: readonly ChartAction[];
}

/** A state node, in the normal form that `parseChart` returns. */
export interface ChartState {
  readonly id?: string;
  readonly type?: "parallel" | "final" | "history";
  readonly initial?: string | ChartInitial;
  readonly history?: "shallow" | "deep";
  /** A history state's default target, used while it has no recorded history. */
  readonly target?: readonly string[];
  readonly on?: Readonly<Record<string, readonly ChartTransition[]>>;
  readonly always?: readonly ChartTransition[];
  /** Delayed transitions, keyed by milliseconds or by the name of a delay. */
  readonly after?: Readonly<Record<string, readonly ChartTransition[]>>;
  readonly onDone?: readonly ChartTransition[];
  readonly invoke?: readonly ChartInvoke[];
  readonly entry?: readonly ChartAction[];
  readonly exit?: readonly ChartAction[];
  readonly tags?: readonly string[];
  readonly output?: JsonValue;
  readonly description?: string;
  readonly meta?: JsonObject;
  readonly states?: Readonly<Record<string, ChartState>>;
}

/**
 * A statechart as plain JSON, normalised to XState v5. Created only by `parseChart`, which is idempotent, so a stored
 * chart may be parsed again.
 */
export interface Chart extends ChartState {
  readonly id: string;
  readonly version?: string;
  readonly context: JsonObject;
}
