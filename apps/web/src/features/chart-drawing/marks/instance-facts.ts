import type { ChartGraph, Reachability } from "@sagascope/core/internal/charts";

/** A step of an instance's history. Histories are ordered oldest first. */
export interface StepFact {
  readonly revision: number;
  readonly transitions: readonly {
    readonly id?: string;
    readonly event: string;
    readonly from: string;
    readonly to: readonly string[];
  }[];
  /** Every state that the step entered, including containers. */
  readonly entered: readonly string[];
  readonly at: Date;
  /** `command` if an operator caused the step. */
  readonly causeKind?: string;
  /** Whether the step threw. If so, nothing was committed and its transitions did not complete. */
  readonly failed?: boolean;
}

/** A summary of the older steps that are not listed in `history`. */
export interface EarlierFacts {
  /** Each state's entry count and last entry time. */
  readonly visits: readonly {
    readonly path: string;
    readonly count: number;
    readonly lastAt: Date;
  }[];
  /** The transitions taken, ordered by when each was last taken. */
  readonly taken: readonly (StepFact["transitions"][number] & { readonly lastAt: Date })[];
  /** The first step included in the summary. Earlier steps are unknown. */
  readonly from?: number;
}

export interface TimerFact {
  readonly state: string;
  /** The timer's name in the chart, such as `after.5000`. */
  readonly label: string;
  readonly dueAt: Date;
  readonly running: boolean;
  /** See `TimerMark`. */
  readonly asOf?: Date;
}

/** A service call that belongs to a state. */
export interface EffectFact {
  readonly state: string;
  readonly src: string;
  readonly attempt: number;
  readonly attemptsMax?: number;
  /** The last attempt's error, such as `card_declined`. */
  readonly error?: string;
}

/** An instance's data as of one step. */
export interface InstanceFacts {
  readonly graph: ChartGraph;
  /** Paths of the active atomic states. */
  readonly activeStates: readonly string[];
  /** Core's `reachabilityOf(chart, activeStates)`. */
  readonly reachability: Reachability;
  readonly status: "active" | "done" | "error" | "stopped";
  readonly history: readonly StepFact[];
  readonly earlier?: EarlierFacts;
  readonly timers?: readonly TimerFact[];
  readonly effects?: readonly EffectFact[];
  /** Paths of the states that have a dead letter. */
  readonly letters?: readonly string[];
  /**
   * Whether a step may have taken effect without being compensated. If so, the final state is not marked as
   * compensated.
   */
  readonly hasUnknownOutcome?: boolean;
  /** What a saga's ledger says about the step of each compensation state. Known only for the latest step. */
  readonly undoings?: ReadonlyMap<string, "undone" | "byHand" | "kept" | "skipped" | "incomplete">;
  /** The current time. Without it, live timers are never marked as overdue. */
  readonly now?: Date;
}
