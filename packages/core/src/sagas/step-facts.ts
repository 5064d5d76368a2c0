import type { JsonObject } from "../kernel/json.ts";
import type { ContinueOn } from "./continue-on.ts";
import type { FactName } from "./step-options.ts";
import type { Tolerance } from "./tolerance.ts";

/**
 * The options of a step that its transitions do not show. Stored charts hold them in the state's `meta.sagaStep`.
 * `canPause` is set for the pivot, the calls and requests after it, and a step with `pauseOn`. `isRetried` is set if the
 * step has a `retry` but no retry state. `mayRemain` is set by `compensate: false`.
 */
export type StepFacts = {
  readonly [Name in FactName]?:
    | (Name extends keyof FactValues ? FactValues[Name] : true)
    | undefined;
};

/** The facts that are not flags. */
interface FactValues {
  /** The timeout of an attempt, if no timer in the chart has that delay. */
  readonly timeoutMs: number;
  /** The id of the saga that the step, or each of its items, runs. */
  readonly child: string;
  readonly tolerate: Tolerance;
  readonly continueOn: ContinueOn;
  readonly rounds: number;
  /** Set for a step that `between` declares: the name of the step whose next round it prepares. */
  readonly betweenRoundsOf: string;
}

/** Whether a failure of a step's call may leave its saga running. */
export function maySurviveFailure({ continueOn, rounds }: StepFacts): boolean {
  return (continueOn ?? rounds) !== undefined;
}

/**
 * Whether the engine applies a step's retries and timeout to one call, instead of the chart. That call then holds the
 * evidence of all attempts, and is still there to be replayed.
 */
export function hasOneCall(step: StepFacts): boolean {
  return step.canPause === true || maySurviveFailure(step);
}

/** The `meta` of a step's state; empty for a step without any of these options. */
export function stepMeta(readOnly: true | undefined, facts: StepFacts): JsonObject {
  const given = Object.entries(facts).filter(([, value]) => value !== undefined);
  return {
    ...(readOnly && { readOnly }),
    ...(given.length > 0 && { sagaStep: Object.fromEntries(given) as JsonObject }),
  };
}
