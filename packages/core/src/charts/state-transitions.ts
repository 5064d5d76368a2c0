import type { ChartTransition } from "./chart.ts";
import { joinPath } from "./chart-problems.ts";
import type { IndexedState } from "./state-index.ts";

/** The kind of trigger of a transition. */
export type TransitionKind = "event" | "always" | "stateDone" | "after" | "done" | "error";

/** The timer behind one `after` of a chart. */
export interface TimerDeclaration {
  /** `after.5000`, `after.retryDelay`. */
  readonly label: string;
  readonly state: string;
}

/** The candidate transitions of one trigger in one state. */
export interface TransitionGroup {
  readonly kind: TransitionKind;
  /**
   * The event label: `START`, `after.5000`, `done.invoke.x`, `error.platform.x`, `done.state.x`, or empty for `always`.
   */
  readonly event: string;
  /** The event type that XState matches these transitions on; empty for `always`. */
  readonly xstateType: string;
  /** The path in the chart's JSON, for error messages. */
  readonly place: string;
  readonly transitions: readonly ChartTransition[];
}

/**
 * A state's outgoing transitions, grouped by trigger. The order is the one in which publications are listed: `on`,
 * `always`, `onDone`, `after`, `invoke`.
 */
export function transitionGroupsOf(indexed: IndexedState): TransitionGroup[] {
  const { state, id, place } = indexed;
  const at = (key: string) => joinPath(place, key);
  const groups: TransitionGroup[] = [];
  const add = (
    kind: TransitionKind,
    event: string,
    xstateType: string,
    where: string,
    transitions: readonly ChartTransition[] | undefined,
  ) => {
    if (transitions !== undefined) {
      groups.push({ kind, event, xstateType, place: where, transitions });
    }
  };
  for (const [event, transitions] of Object.entries(state.on ?? {})) {
    add("event", event, event, joinPath(at("on"), event), transitions);
  }
  add("always", "", "", at("always"), state.always);
  add("stateDone", `done.state.${id}`, `xstate.done.state.${id}`, at("onDone"), state.onDone);
  for (const [delay, transitions] of Object.entries(state.after ?? {})) {
    const where = joinPath(at("after"), delay);
    add("after", `after.${delay}`, `xstate.after.${delay}.${id}`, where, transitions);
  }
  for (const [index, invoke] of (state.invoke ?? []).entries()) {
    const where = `${at("invoke")}[${index}]`;
    const { id: ref } = invoke;
    add("done", `done.invoke.${ref}`, `xstate.done.actor.${ref}`, `${where}.onDone`, invoke.onDone);
    add(
      "error",
      `error.platform.${ref}`,
      `xstate.error.actor.${ref}`,
      `${where}.onError`,
      invoke.onError,
    );
  }
  return groups;
}
