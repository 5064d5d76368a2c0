import type { ChartGraph } from "@sagascope/core/internal/charts";
import type { Step } from "./instance.ts";

/** How a step's dot is drawn: by the state it arrived in, or as failed if that state's service failed. */
export type StepTone = "failed" | "compensating" | "plain";

/** The tone of one step among all of them, oldest first: a state has failed once the next step was brought by its failure. */
export function toneOfStep(steps: readonly Step[], step: Step): StepTone {
  const next = steps.find(({ revision }) => revision === step.revision + 1);
  if (next && isBroughtByFailure(next)) return "failed";
  return step.phase.startsWith("compensat") ? "compensating" : "plain";
}

/** The states that a step arrived in, by name. */
export function nameOfStep({ states }: Pick<Step, "states">, graph: ChartGraph): string {
  return states.map((path) => nameOfState(path, graph)).join(", ");
}

/** The last part of a state's path, unless it is a compensation, which shares that with the step that it undoes. */
export function nameOfState(path: string, graph: ChartGraph): string {
  return undoWords(path, graph) ?? /(^|\.)(compensating\..+|[^.]+)$/.exec(path)?.[2] ?? path;
}

/** A saga's compensation as its chart names it: `undo debit`. In other charts, `compensating.refund` does not undo a refund. */
export function undoWords(path: string, graph: ChartGraph): string | undefined {
  const [, step, rest] = /^compensating\.([^.]+)(.*)$/.exec(path) ?? [];
  const isUndo = step !== undefined && graph.states.some((one) => one.path === `steps.${step}`);
  return isUndo ? `undo ${step}${rest}` : undefined;
}

function isBroughtByFailure({ event, transitions }: Step): boolean {
  return [event, ...transitions.map((one) => one.event)].some((name) =>
    name.startsWith("error.platform."),
  );
}
