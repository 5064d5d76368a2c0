import { createHook } from "node:async_hooks";
import type { AnyActorLogic } from "xstate";
import { NotDurableError } from "../../kernel/stored-value.ts";
import { nameOf, type TreeNode, type TreeRun } from "./tree-run.ts";

/** Node's async resource types for deferred work. Console output creates other types, which are ignored. */
const ASYNC_WORK = new Set(["PROMISE", "Timeout", "Immediate", "Microtask"]);

/**
 * Wrap a reducer's `transition` to detect late replies. If a reducer uses `self`, starts asynchronous work and sends
 * nothing, it presumably means to reply later. By then the step is over and its actors are gone, so the step is failed
 * instead.
 */
export function reducerTransition(
  run: TreeRun,
  node: TreeNode,
  logic: AnyActorLogic,
): AnyActorLogic["transition"] {
  const reducer = typeof logic.config === "function" ? logic.config : logic.transition;
  if (reducer.length < 3) return logic.transition;
  return (snapshot, event, scope) => {
    const sentBefore = run.relays + run.record.publications.length;
    let isAsync = false;
    const hook = createHook({
      init(_id, type) {
        isAsync ||= ASYNC_WORK.has(type);
      },
    }).enable();
    try {
      return logic.transition(snapshot, event, scope);
    } finally {
      hook.disable();
      if (isAsync && run.relays + run.record.publications.length === sentBefore) {
        const message = `${nameOf(run, node)} starts asynchronous work on '${event.type}', and a reducer cannot send events after its step; use fromCallback() with receive() and sendBack()`;
        run.failure ??= { error: new NotDurableError(message) };
      }
    }
  };
}
