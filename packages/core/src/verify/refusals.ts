import type { StepResult } from "../instances/step-result.ts";
import { namesOf } from "../projects/verify-settings.ts";
import { isPerCall } from "./declarations.ts";
import type { Model } from "./model.ts";
import type { OpenCall } from "./world.ts";
import { isActive } from "./world.ts";

/** Whether the step that handled a call's result shows, by `refusalStates`, that the call had no effect. */
export function isRefused(
  { declared, runtime }: Model,
  call: OpenCall | undefined,
  step: Pick<StepResult, "entered" | "transitions"> | undefined,
): boolean {
  const { refusalStates: states } = declared.settings;
  if (states === undefined || call === undefined || step === undefined) return false;
  if (!isPerCall(states)) return states.some((path) => step.entered.includes(path));
  // Only the first transition counts, because an accepted call may reach the same state through an `always`.
  const [first] = step.transitions.flatMap(({ id }) =>
    runtime.graph.transitions.filter((one) => one.id === id),
  );
  return namesOf(call)
    .flatMap((name) => states[name] ?? [])
    .some((path) => step.entered.includes(path) && isActive(path, first?.to ?? []));
}

/** Whether `refusalStates` says which of the call's results are refusals, so that all others have an effect. */
export function declaresRefusals(
  { declared }: Model,
  call: Pick<OpenCall, "ref" | "src">,
): boolean {
  const { refusalStates: states } = declared.settings;
  return isPerCall(states)
    ? namesOf(call).some((name) => states[name] !== undefined)
    : states !== undefined;
}

/** Advice to append to a finding; empty unless the call's `onDone` has several branches and no declared refusals. */
export function refusalHint(model: Model, name: string): string {
  if (model.saga !== undefined) return "";
  const { graph } = model.runtime;
  const { refusalStates: states = [] } = model.declared.settings;
  const hasBranches = graph.states.some(({ path, invokes }) => {
    const invoke = invokes.find(({ id, src }) => id === name || src === name);
    if (invoke === undefined) return false;
    const branches = graph.transitions.filter(({ kind, from }) => kind === "done" && from === path);
    const isDeclared = isPerCall(states)
      ? declaresRefusals(model, { ref: invoke.id, src: invoke.src })
      : branches.some(({ to }) => states.some((state) => isActive(state, to)));
    return branches.length > 1 && !isDeclared;
  });
  return hasBranches
    ? `; if its result on this path is a refusal without an effect, declare that in 'verify.refusalStates', as { "${name}": ["<target of that onDone>"] }`
    : "";
}
