import type { ChartGraph } from "../charts/graph.ts";
import { isCallback } from "../instances/actors/actor-call.ts";
import type { Model } from "./model.ts";
import { hasEnded, type Node, statesOf } from "./search.ts";
import { isActive } from "./world.ts";

/** Whether the chart has final states that end the instance, as opposed to one of its compound states. */
export function canEnd({ states }: ChartGraph): boolean {
  const canComplete = (path: string): boolean => {
    const { kind } = states.find((state) => state.path === path) ?? {};
    const children = states.filter((state) => state.parent === path && state.kind !== "history");
    return kind === "parallel"
      ? children.every((child) => canComplete(child.path))
      : kind === "final" || children.some((child) => child.kind === "final");
  };
  return canComplete("");
}

/** Whether the instance is active and expects no call's result. A callback has none. */
export function isIdle({ world: { instance, calls } }: Node): boolean {
  return instance?.status === "active" && calls.every((one) => one.isDead || isCallback(one.call));
}

/** Whether the instance is idle in a state in which, by its `verify` settings, it may stay forever. */
export function isResting({ declared }: Model, node: Node): boolean {
  return isIdle(node) && declared.resting.some((path) => isActive(path, statesOf(node)));
}

/** Whether the instance is idle in a state that its author used as a final state: it invokes nothing, and has no exit. */
export function isTerminal({ runtime: { graph } }: Model, node: Node): boolean {
  const states = statesOf(node);
  return (
    isIdle(node) &&
    !graph.states.some(({ path, invokes }) => invokes.length > 0 && states.includes(path)) &&
    !graph.transitions.some(({ from, to }) => to.length > 0 && isActive(from, states))
  );
}

/**
 * Whether the instance's outcome is decided, so that its effects can be judged. A terminal state counts only once the
 * machine declares where it rests, because until then it may as well be a success.
 */
export function isSettled(model: Model, node: Node): boolean {
  if (hasEnded(node) || isResting(model, node)) return true;
  return model.declared.resting.length > 0 && isTerminal(model, node);
}

/**
 * Whether the instance is in a state in which its effects are meant to remain. A resting state overrides a success state
 * that contains it, or that is in another region.
 */
export function isSuccess({ declared }: Model, node: Node): boolean {
  const { successStates, restingStates = [] } = declared.settings;
  if (successStates === undefined) return node.world.instance?.phase === "completed";
  const active = (paths: readonly string[]) =>
    paths.filter((path) => isActive(path, statesOf(node)));
  const successes = active(successStates);
  return successes.length > 0 && active(restingStates).every((path) => isActive(path, successes));
}
