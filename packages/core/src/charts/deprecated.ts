// Internals that a release exported from `@sagascope/core/charts`. Never add or remove a name.

export {
  /** @deprecated Internal. */
  chartWarningsOf,
} from "./chart-warnings.ts";
export {
  /** @deprecated Internal. */
  type ChartGraph,
  /** @deprecated Internal. */
  chartGraph,
  /** @deprecated Internal. */
  type GraphInvoke,
  /** @deprecated Internal. */
  type GraphPublication,
  /** @deprecated Internal. */
  type GraphState,
  /** @deprecated Internal. */
  type GraphTransition,
} from "./graph.ts";
export {
  /** @deprecated Internal. */
  type FailureRisk,
  /** @deprecated Internal. */
  type NextTransition,
  /** @deprecated Internal. */
  type Reachability,
  /** @deprecated Internal. */
  reachabilityOf,
} from "./reachability.ts";
export type {
  /** @deprecated Internal. */
  StateKind,
} from "./state-index.ts";
export type {
  /** @deprecated Internal. */
  TransitionKind,
} from "./state-transitions.ts";
export {
  /** @deprecated Internal. */
  type DerivedFacts,
  /** @deprecated Internal. */
  derivedFactsOf,
} from "./xstate/derived-facts.ts";
