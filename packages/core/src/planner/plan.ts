import type { DeadLetterReason } from "../dead-letters/letter.ts";
import type { StepResult } from "../instances/step-result.ts";
import type { EventAnswer } from "../ports/event-answer.ts";
import type { StepCommit } from "../ports/step-commit.ts";

/** The planned outcome of one work item. */
export type Outcome =
  | "processed"
  | "duplicate"
  | "ignored"
  | "retry"
  | "dead_lettered"
  /**
   * This worker cannot run the work, or cannot run it yet, through no fault of the message. The work is left unchanged
   * and no attempt is counted.
   */
  | "held";

/** The outcome of one work item, and the rows to write for it. */
export interface Plan {
  readonly outcome: Outcome;
  readonly reason?: DeadLetterReason;
  /** Absent when there is nothing to write. */
  readonly commit?: StepCommit;
  /** The step, if one was taken. A dry run shows it. */
  readonly step?: StepResult;
  /** For a replay: the chart's name for the event, if the instance neither takes nor defers it. */
  readonly droppedEvent?: string | undefined;
  /** The answer for the event's sender, unless the event is dead-lettered, retried or held. A repeat gets the original's answer. */
  readonly answer?: EventAnswer;
  readonly error?: { readonly name: string; readonly message: string };
  /** Why the work is held. */
  readonly why?: string;
  /**
   * Set if the work is held because this worker lacks the code. Another worker may have the code, so the lane is
   * dropped from memory for a while.
   */
  readonly isElsewhere?: true;
  /** Set if the work is held only until it is planned with data that is still `unread` in `PlanningData`. */
  readonly needsFullRead?: true;
}
