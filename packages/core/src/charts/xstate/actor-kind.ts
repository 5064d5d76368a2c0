import type { AnyActorLogic } from "xstate";

/** The event with which XState resolves a promise actor. */
export const PROMISE_RESOLVE = "xstate.promise.resolve";

/**
 * The kind of actor logic, according to the XState function that created it (`fromPromise`, `fromCallback` and so on).
 */
export type ActorKind = "machine" | "promise" | "callback" | "reducer" | "observable" | "custom";

/**
 * Infer the kind of actor logic from its behaviour, because XState does not label it. The user's function is never
 * called.
 */
export function actorKindOf(logic: AnyActorLogic): ActorKind {
  if ("__xstatenode" in logic) return "machine";
  if (logic.start === undefined) return "reducer";
  if (typeof logic.config !== "function") return "custom";
  const scope = { self: {} } as never;
  const initial = logic.getInitialSnapshot(scope, undefined);
  if ("_subscription" in initial) return "observable";
  if ("context" in initial) return "custom"; // a reducer that was given a `start`
  try {
    const { status } = logic.transition(initial, { type: PROMISE_RESOLVE }, scope);
    return status === "done" ? "promise" : "callback";
  } catch {
    return "callback"; // callback logic throws when it looks up the receivers of an actor that was never started
  }
}

/**
 * Whether a wrapper (higher-order logic) has replaced a method of a promise, callback or machine. XState's own promise
 * and callback methods are recognised by property names and strings in their source, which minifiers keep. A machine's
 * own methods are recognised by being bound functions.
 */
export function isWrapped(logic: AnyActorLogic): boolean {
  const { start, transition, getInitialSnapshot } = logic;
  if ("__xstatenode" in logic) {
    return [start, transition, getInitialSnapshot].some(
      (own) => !/\[native code]/.test(String(own)),
    );
  }
  const isOwn =
    /\._relay\(/.test(String(start)) &&
    /\binput:/.test(String(start)) &&
    /status:\s*["'`]stopped/.test(String(transition)) &&
    /status:\s*["'`]active/.test(String(getInitialSnapshot));
  return !isOwn;
}
