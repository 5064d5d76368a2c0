import { createHook } from "node:async_hooks";
import type { AnyActorLogic } from "xstate";
import { NotDurableError } from "../../kernel/stored-value.ts";
import { nameOf, type TreeNode, type TreeRun } from "./tree-run.ts";

/** Node's names for work that calls back later. Writing to the console creates other resources. */
const ASYNC_WORK = new Set(["PROMISE", "Timeout", "Immediate", "Microtask"]);

/**
 * The `transition` of a reducer. One that takes `self`, starts asynchronous work and sends nothing intends to answer later, when the
 * step is over and its actors are gone, so it fails the step.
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
