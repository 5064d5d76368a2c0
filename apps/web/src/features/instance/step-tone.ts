import type { ChartGraph } from "@sagascope/core/internal/charts";
import { compensationStateLabel, roundStateLabel } from "@sagascope/core/internal/sagas";
import type { Step } from "./instance.ts";

/**
 * The style of a step's dot in the slider: the style of the state that the step entered, or `failed` if that state's
 * service failed.
 */
export type StepTone = "failed" | "compensating" | "plain";

/** A step counts as failed if the next step was caused by a failure. `steps` are ordered oldest first. */
export function toneOfStep(steps: readonly Step[], step: Step): StepTone {
  const next = steps.find(({ revision }) => revision === step.revision + 1);
  if (next && isCausedByFailure(next)) return "failed";
  return step.phase.startsWith("compensat") ? "compensating" : "plain";
}

/** The names of the states that are active after a step. */
export function nameOfStep({ states }: Pick<Step, "states">, graph: ChartGraph): string {
  return states.map((path) => nameOfState(path, graph)).join(", ");
}

/**
 * The last segment of a state's path. Compensations get a prefix, because they share that segment with the step that
 * they undo.
 */
export function nameOfState(path: string, graph: ChartGraph): string {
  return (
    compensationStateLabel(path, graph) ??
    roundStateLabel(path, graph) ??
    /(^|\.)(compensating\..+|[^.]+)$/.exec(path)?.[2] ??
    path
  );
}

function isCausedByFailure({ event, transitions }: Step): boolean {
  return [event, ...transitions.map((one) => one.event)].some((name) =>
    name.startsWith("error.platform."),
  );
}
