import type { AnyMachineSnapshot } from "xstate";
import type { CompiledMachine } from "../../charts/compile-chart.ts";
import { isCall, type TreeNode, type TreeRun } from "./tree-run.ts";
import type { TreeSnapshot } from "./tree-snapshot.ts";
import type { ChildList } from "./tree-text.ts";

/** The minimum number of child actors for a tree to be cached. Smaller trees are cheap to restore. */
const ACTORS_MIN = 32;
/**
 * The maximum number of cached trees. It is small because live actors take about ten times the memory of stored ones.
 */
const TREES_MAX = 8;

/** A step's live actors, and the snapshot that it stored. */
export interface LiveTree {
  readonly run: TreeRun;
  readonly stored: TreeSnapshot;
  /** The children of `stored`; undefined until a second step needs them. */
  readonly children: ChildList | undefined;
  /** The call that the step ended. */
  readonly ended: TreeNode | undefined;
}

/** The cached trees, oldest first. Keyed by the stored snapshot's `children` object, which is unique to one step. */
const trees = new Map<object, LiveTree>();

/**
 * Whether the live tree after a step equals a fresh restore, apart from its values: the root has the same states and
 * the same children, all children are promises or callbacks, and only the call that the event ended has changed.
 */
export function keptItsShape(
  run: TreeRun,
  root: TreeNode,
  before: AnyMachineSnapshot,
  ended: TreeNode | undefined,
): boolean {
  const after = root.actor.getSnapshot() as AnyMachineSnapshot;
  return (
    root.children.length >= ACTORS_MIN &&
    after.status === "active" &&
    after._nodes === before._nodes &&
    after.historyValue === before.historyValue &&
    after.children === before.children &&
    run.endedCalls.every((node) => node === ended) &&
    root.children.every((node) => isCall(node) && node.stored !== undefined)
  );
}

/** Whether the actor's snapshot lists all of its children. XState omits a child whose id is `__proto__`. */
export function listsAll({ actor, children }: TreeNode): boolean {
  return Object.keys(actor.getSnapshot().children).length === children.length;
}

/** Cache a tree that passed {@link keptItsShape} for the next step. */
export function keepLiveTree(tree: LiveTree): void {
  trees.set(tree.stored.children ?? {}, tree);
  const [oldest = {}] = trees.keys();
  if (trees.size > TREES_MAX) trees.delete(oldest);
}

/**
 * Remove and return the cached actors that produced this exact snapshot. They are single-use, because a step mutates
 * them whether or not it commits.
 */
export function takeLiveTree(machine: CompiledMachine, stored: TreeSnapshot): LiveTree | undefined {
  const { children, status, value, historyValue, id } = stored;
  const tree = children && trees.get(children);
  if (children === undefined || tree === undefined) return undefined;
  trees.delete(children);
  const isSame =
    tree.run.record.machine === machine &&
    tree.stored.status === status &&
    tree.stored.value === value &&
    tree.stored.historyValue === historyValue &&
    tree.stored.id === id;
  return isSame ? tree : undefined;
}
