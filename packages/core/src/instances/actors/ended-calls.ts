// The complete child lists of the snapshots that {@link hideEndedCalls} has shortened. When a machine is done, XState
// stops each child and copies the list of children every time, which takes seconds after a large fan-out. Finished
// calls need not be stopped, so they are hidden from the list until the transition returns.
import type { AnyMachineSnapshot } from "xstate";
import { isCall, type TreeRun } from "./tree-run.ts";

const wholeLists = new WeakMap<object, AnyMachineSnapshot["children"]>();

/** Hide finished calls from a snapshot's children. Call this after the last microstep of a machine that is done. */
export function hideEndedCalls({ nodes }: TreeRun, snapshot: AnyMachineSnapshot): void {
  const all = Object.entries<object>(snapshot.children);
  const left = all.filter(([, actor]) => {
    const node = nodes.get(actor);
    return node === undefined || !isCall(node) || node.actor.getSnapshot().status === "active";
  });
  if (left.length === all.length) return;
  wholeLists.set(snapshot, snapshot.children);
  snapshot.children = Object.fromEntries(left);
}

/** Put the calls that {@link hideEndedCalls} hid back into the snapshot that a transition returned. */
export function withEndedCalls(snapshot: AnyMachineSnapshot): AnyMachineSnapshot {
  const children = snapshot.status === "done" ? wholeLists.get(snapshot) : undefined;
  return children === undefined ? snapshot : Object.assign(snapshot, { children });
}
