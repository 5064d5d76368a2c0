import type { MachineLogic, Service } from "../charts/logic.ts";
import { servicePolicyId } from "./key-lifetime.ts";
import type { StepDefaults } from "./step-defaults.ts";

/** The name of an action, or its code. */
export type FailureAction = string | Service;

/** The names of a saga's `onFailure` actions in its chart. Its functions are `onFailure`, `onFailure2` and so on. */
export function failureActionsOf(actions: readonly FailureAction[]): readonly string[] {
  return actions.map((action, at) => {
    if (typeof action === "string") return action;
    const earlier = actions.slice(0, at).filter((one) => typeof one !== "string").length;
    return `onFailure${earlier === 0 ? "" : earlier + 1}`;
  });
}

/** The logic of the actions that are functions. They are retried and timed out as the saga's calls are. */
export function failureLogic(
  actions: readonly FailureAction[],
  { retry, timeoutMs }: StepDefaults,
): MachineLogic {
  const names = failureActionsOf(actions);
  const byName = <Value>(pick: (code: Service) => Value): Record<string, Value> =>
    Object.fromEntries(
      actions.flatMap((action, at) =>
        typeof action === "string" ? [] : [[names[at], pick(action)]],
      ),
    );
  return {
    actions: byName((code) => code),
    ...(retry && { retries: byName(() => retry) }),
    ...(timeoutMs && { timeouts: byName(() => timeoutMs) }),
  };
}

/** The key policies of the actions, which have the saga's default lifetime. */
export function failureKeysOf(
  actions: readonly FailureAction[],
  { keyLifetimeMs: lifetimeMs }: StepDefaults,
): NonNullable<MachineLogic["keys"]> {
  if (lifetimeMs === undefined) return {};
  return Object.fromEntries(
    failureActionsOf(actions).map((name) => [servicePolicyId(name), { lifetimeMs }]),
  );
}
