import type { AnyMachineSnapshot } from "xstate";
import { type JsonObject, type JsonValue, setProperty } from "../../kernel/json.ts";
import { NotDurableError } from "../../kernel/stored-value.ts";
import { type Draft, isLive, nameOf, storeIn, type TreeNode, type TreeRun } from "./tree-run.ts";
import type { StoredActor, StoredChild, TreeSnapshot } from "./tree-snapshot.ts";
import type { ChildList, Children } from "./tree-text.ts";

/**
 * Serialize the tree at the end of a step.
 *
 * @param unchanged - the root's previously stored children, if only `run.endedCalls` differ from them
 * @throws {NotDurableError} naming the path of a value that cannot be stored, or an id that two running actors share
 */
export function storeTree(run: TreeRun, root: TreeNode, unchanged?: ChildList): TreeSnapshot {
  for (const node of run.endedCalls) unchanged?.replace(node.actor.id, storeChild(run, node));
  const tree = storeActor(run, root, unchanged?.toObject()) as Draft<TreeSnapshot>;
  if (run.instanceId !== undefined) tree.id = run.instanceId;
  tree.actors = run.nextSerial;
  if (run.delayed.size > 0) tree.delayed = Object.fromEntries(run.delayed);
  return tree;
}

function storeActor(run: TreeRun, node: TreeNode, children?: Children): StoredActor {
  const snapshot = node.actor.getSnapshot() as AnyMachineSnapshot;
  const status = snapshot.status === "active" && !isLive(node) ? "stopped" : snapshot.status;
  const { context, output, error, value } = snapshot;
  const isMachine = node.loaded !== undefined && value !== undefined;
  const stored: Draft<StoredActor> = { status };
  if (node.parent !== undefined) stored.serial = node.serial;
  if (isMachine) stored.value = value as JsonValue;
  else if (context === undefined && output === undefined && error === undefined) return stored;
  const values: Record<string, unknown> = {};
  if (context !== undefined) values.context = context;
  if (output !== undefined) values.output = output;
  if (error !== undefined) values.error = error;
  const { json, revive } = storeIn(run, nameOf(run, node), values, status === "error");
  Object.assign(stored, json);
  if (isMachine) {
    stored.children = children ?? storeChildren(run, node);
    stored.historyValue = historyOf(snapshot);
  }
  if (revive.length > 0) stored.revive = revive;
  return stored;
}

/**
 * Serialize an actor's children. They are taken from the tree rather than from XState's list, which holds only one
 * child per id and so may omit a running child that was spawned without an id.
 */
function storeChildren(run: TreeRun, parent: TreeNode): Children {
  const listed = new Set<unknown>(Object.values(parent.actor.getSnapshot().children));
  const kept = new Map<string, TreeNode>();
  for (const node of parent.children) {
    if (!isLive(node) && !listed.has(node.actor)) continue;
    const { id } = node.actor;
    const other = kept.get(id);
    if (other !== undefined && isLive(other)) {
      throw new NotDurableError(
        `${nameOf(run, parent)} started a second actor with the id '${id}'; use stopChild() first, or another id`,
      );
    }
    kept.set(id, node);
  }
  const children = {};
  for (const [id, node] of kept) setProperty(children, id, storeChild(run, node) as never);
  return children;
}

function storeChild(run: TreeRun, node: TreeNode): StoredChild {
  const { options, _syncSnapshot } = node.actor;
  const { systemId } = options;
  return {
    src: node.source?.key ?? "",
    ...(node.loaded === undefined ? {} : { machine: node.loaded.name }),
    ...(systemId === undefined || !isLive(node) ? {} : { systemId }),
    ...(_syncSnapshot ? { syncSnapshot: true } : {}),
    snapshot: storeActor(run, node),
  };
}

function historyOf({ historyValue }: AnyMachineSnapshot): JsonObject {
  const entries = Object.entries(
    historyValue as Record<string, readonly { readonly id: string }[]>,
  );
  return Object.fromEntries(entries.map(([id, nodes]) => [id, nodes.map(({ id }) => ({ id }))]));
}
