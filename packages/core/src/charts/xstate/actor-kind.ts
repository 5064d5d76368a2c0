import type { AnyActorLogic } from "xstate";

/** The event with which XState resolves a promise actor. */
export const PROMISE_RESOLVE = "xstate.promise.resolve";

/** What a piece of actor logic was made with. */
export type ActorKind = "machine" | "promise" | "callback" | "reducer" | "observable" | "custom";

/** XState does not label its logic, so this goes by behaviour. It runs none of the user's code. */
export function actorKindOf(logic: AnyActorLogic): ActorKind {
  if ("__xstatenode" in logic) return "machine";
  if (logic.start === undefined) return "reducer";
  if (typeof logic.config !== "function") return "custom";
  const scope = { self: {} } as never;
  const initial = logic.getInitialSnapshot(scope, undefined);
  if ("_subscription" in initial) return "observable";
  try {
    const { status } = logic.transition(initial, { type: PROMISE_RESOLVE }, scope);
    return status === "done" ? "promise" : "callback";
  } catch {
    return "callback"; // it looks for the receivers of an actor that was never started
  }
}
