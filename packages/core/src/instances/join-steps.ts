import type { PlannedEffect, StepResult } from "./step-result.ts";

/** Merge two consecutive steps into one. Side-effect actions are renumbered, so that their refs stay unique. */
export function joinSteps(first: StepResult, second: StepResult): StepResult {
  const actions = first.effects.filter(({ kind }) => kind === "action").length;
  return {
    ...second,
    transitions: [...first.transitions, ...second.transitions],
    entered: [...first.entered, ...second.entered],
    exited: [...first.exited, ...second.exited],
    publications: [...first.publications, ...second.publications],
    effects: [
      ...first.effects.filter(
        (effect) => effect.kind === "action" || !second.stoppedEffects.includes(effect.ref),
      ),
      ...second.effects.map((effect) => renumbered(effect, actions)),
    ],
    timers: [
      ...first.timers.filter((timer) => !second.stoppedTimers.includes(timer.ref)),
      ...second.timers,
    ],
    stoppedEffects: [...new Set([...first.stoppedEffects, ...second.stoppedEffects])],
    stoppedTimers: [...new Set([...first.stoppedTimers, ...second.stoppedTimers])],
  };
}

function renumbered(effect: PlannedEffect, by: number): PlannedEffect {
  if (effect.kind === "invoke") return effect;
  const at = effect.ref.lastIndexOf("#");
  return { ...effect, ref: `${effect.ref.slice(0, at)}#${Number(effect.ref.slice(at + 1)) + by}` };
}
