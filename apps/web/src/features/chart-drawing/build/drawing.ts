import type { GraphInvoke, GraphState } from "@sagascope/core/internal/charts";

/** A state and its size. */
export interface DrawingNode {
  readonly path: string;
  /** The displayed name. A saga's compensation is named `undo <step>`. */
  readonly name: string;
  readonly kind: GraphState["kind"];
  readonly history: GraphState["history"];
  /** The enclosing container's path; `undefined` at the top level. */
  readonly parent: string | undefined;
  readonly children: readonly string[];
  readonly isContainer: boolean;
  /**
   * Whether the state is a child of a parallel state. A region has no outline, only a dashed line that separates it
   * from the next region.
   */
  readonly isRegion: boolean;
  readonly invokes: readonly GraphInvoke[];
  /**
   * The names of invoked services, shown under the state's name. A service name that only repeats the state's name is
   * omitted.
   */
  readonly services: readonly string[];
  readonly hasTimer: boolean;
  readonly width: number;
  readonly height: number;
}

/** An arrow, which combines all transitions with the same source and target. */
export interface DrawingEdge {
  readonly id: string;
  readonly from: string;
  /** The state at which the arrow ends. A transition to a container ends at the container's initial descendant. */
  readonly to: string;
  /** Containers that the arrow enters through their initial state. A dot marks where it crosses each outline. */
  readonly enters: readonly string[];
  /** The arrow's role in a saga, which decides where the arrow attaches to its states. */
  readonly course?:
    | "step"
    | "skip"
    | "within"
    | "undo"
    | "fail"
    | "wait"
    | "retry"
    | "exhausted"
    | "undoFail";
  readonly transitions: readonly string[];
  /** The label's lines. Long names are truncated, and surplus transitions are replaced by a count. */
  readonly lines: readonly string[];
  /** The full label, if `lines` is truncated. */
  readonly whole?: string;
  readonly labelWidth: number;
  readonly labelHeight: number;
}

/** The start dot of the chart or of a region. */
export interface DrawingStart {
  readonly parent: string | undefined;
  readonly to: string;
  readonly enters: readonly string[];
}

/** A chart reduced to boxes and arrows, before layout. */
export interface Drawing {
  readonly id: string;
  /** Ordered so that containers come before their children. */
  readonly nodes: readonly DrawingNode[];
  readonly edges: readonly DrawingEdge[];
  readonly starts: readonly DrawingStart[];
}
