import type { Moment } from "./instance.ts";

type StepPosition = Pick<Moment, "steps" | "step">;

/** The revision before the viewed step, even if it is not loaded yet; undefined at the first step. */
export function revisionBefore(
  { steps, step }: StepPosition,
  moreSteps: boolean,
): number | undefined {
  if (step === undefined) return undefined;
  const before = steps[steps.indexOf(step) - 1]?.revision;
  return before ?? (moreSteps ? step.revision - 1 : undefined);
}

/** The revision after the viewed step; undefined at the newest. */
export function revisionAfter({ steps, step }: StepPosition): number | undefined {
  return step && steps[steps.indexOf(step) + 1]?.revision;
}
