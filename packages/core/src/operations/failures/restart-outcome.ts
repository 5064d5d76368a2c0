import { isJsonObject } from "../../kernel/json.ts";
import { wasSkipped } from "../../sagas/conditions.ts";

/** The outcomes of a restart that count as a success of its job. */
export const RESTART_SUCCESSES = ["completed", "past_failed_step"] as const;

/** The outcome of a restarted saga; `lost` if it has been deleted. */
export type RestartOutcome =
  | (typeof RESTART_SUCCESSES)[number]
  | "failed_again"
  | "cancelled"
  | "lost";

/** The state of a saga since its restart. */
export interface RestartedRun {
  /**
   * The first phase other than `running` that the saga entered after its restart, or else `running`; null if the saga
   * has been deleted.
   */
  readonly phase: string | null;
  readonly snapshot: unknown;
  /** The step at which the saga failed before its restart. If null, only completion counts as a success. */
  readonly failedStep: string | null;
}

/**
 * The outcome of a restart. Undefined while the saga has neither failed again nor got past the step that had failed.
 */
export function restartOutcomeOf(run: RestartedRun): RestartOutcome | undefined {
  const { phase, snapshot, failedStep } = run;
  if (phase === null) return "lost";
  if (phase === "completed" || phase === "cancelled") return phase;
  const context = isJsonObject(snapshot) && isJsonObject(snapshot.context) ? snapshot.context : {};
  if (phase !== "running") return context.cancellation ? "cancelled" : "failed_again";
  if (failedStep === null) return undefined;
  const hasResult = isJsonObject(context.results) && Object.hasOwn(context.results, failedStep);
  return hasResult || wasSkipped({ context }, failedStep) ? "past_failed_step" : undefined;
}
