import type { GraphPublication, GraphTransition } from "./graph.ts";

/** A transition that a step took, described with the chart's names. */
export interface TakenTransition {
  /** Id of the transition in `chartGraph`. */
  readonly id: string;
  /** `START`, `after.5000`, `done.invoke.x`, `error.platform.x`, `done.state.m.x`, or empty for `always`. */
  readonly event: string;
  readonly from: string;
  readonly to: readonly string[];
  readonly guard?: string;
  readonly actions: readonly string[];
}

/** The entry, exit or transition that a marker action records. */
export type Mark =
  | { readonly kind: "entered"; readonly state: MarkedState }
  | { readonly kind: "exited"; readonly state: MarkedState }
  | {
      readonly kind: "taken";
      readonly transition: TakenTransition;
      readonly publishes: GraphPublication | undefined;
    };

export interface MarkedState {
  readonly path: string;
  readonly id: string;
  /** The type of the event published on entry; undefined if the state is not tagged `publish`. */
  readonly publishes: string | undefined;
  /** See `publishedResultsOf`. */
  readonly results?: readonly string[] | undefined;
}

const MARK = Symbol("sagascope.mark");

type Marker = (() => void) & { readonly [MARK]?: Mark };

/**
 * Create a marker: a no-op inline action that is prepended to every entry, exit and transition, to trace what XState
 * executes. XState's inspection events are not enough, because they list all enabled transitions, including pre-empted
 * ones. Markers run only for the transitions that are taken, in execution order.
 */
export function createMarker(mark: Mark): () => void {
  return Object.assign(() => undefined, { [MARK]: Object.freeze(mark) });
}

/** The mark of an action that XState is about to execute, or undefined if it is not a marker. */
export function markOf(exec: unknown): Mark | undefined {
  return typeof exec === "function" ? (exec as Marker)[MARK] : undefined;
}

/**
 * Build the frozen `TakenTransition` for a transition. It is built once at compile time, and shared by every step that
 * takes the transition.
 */
export function takenTransition(graph: GraphTransition): TakenTransition {
  const { id, event, from, to, guard, actions } = graph;
  return Object.freeze({ id, event, from, to, ...(guard === undefined ? {} : { guard }), actions });
}
