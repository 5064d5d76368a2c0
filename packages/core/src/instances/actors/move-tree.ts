import type { AnyStateNode } from "xstate";
import type { Chart } from "../../charts/chart.ts";
import { ancestorsOf, indexStates } from "../../charts/state-index.ts";
import type { LoadedMachine } from "../../charts/xstate/loaded-machine.ts";
import type { JsonObject } from "../../kernel/json.ts";
import { type StandingActor, standingActors } from "./standing-tree.ts";
import { childRef, type TreeSnapshot } from "./tree-snapshot.ts";

/** An instance of an XState machine on its way to another version. */
export interface TreeMove {
  readonly snapshot: TreeSnapshot;
  /** The chart that it runs on, and its active states there. */
  readonly chart: Chart;
  readonly states: readonly string[];
  readonly target: LoadedMachine;
  /** The result of `moveSnapshot`: its states and history in the target. */
  readonly moved: JsonObject;
}

/**
 * Carry the child actors of an instance over to another version. Each needs logic of the same name and kind there. None is started
 * or stopped, because an actor's input is computed only when its state is entered.
 */
export function moveTree(move: TreeMove): {
  readonly snapshot: JsonObject;
  readonly problems: readonly string[];
} {
  const { snapshot, target, moved } = move;
  const actors = standingActors(target, snapshot);
  const children = Object.entries(snapshot.children ?? {}).filter(([, { src }]) =>
    target.actors.has(src),
  );
  return {
    snapshot: {
      ...snapshot,
      value: moved.value,
      historyValue: moved.historyValue,
      children: Object.fromEntries(children),
    } as unknown as JsonObject,
    problems: [...actors.flatMap(problemOfActor), ...problemsOfInvokes(move, actors)],
  };
}

function problemOfActor({ ref, child, source }: StandingActor): readonly string[] {
  if (source?.isInline) {
    return [
      `actor '${ref}' is inline, so it cannot be identified in another version; let it finish on its own version`,
    ];
  }
  const { value } = child.snapshot;
  if (source === undefined || (source.kind === "machine") !== (value !== undefined)) {
    return [`actor '${ref}' is running, and that version has no such logic '${child.src}'`];
  }
  try {
    if (source.kind === "machine")
      source.loaded.machine.resolveState({ value: value as never, context: {} });
    return [];
  } catch (error) {
    return [`actor '${ref}' does not fit that version: ${(error as Error).message}`];
  }
}

function problemsOfInvokes(
  { chart, states, target, moved, snapshot }: TreeMove,
  actors: readonly StandingActor[],
): string[] {
  const { byPath } = indexStates(chart);
  const leaves = states.flatMap((path) => byPath.get(path) ?? []);
  const before = leaves
    .flatMap((leaf) => [leaf, ...ancestorsOf(leaf)])
    .flatMap(({ state }) => state.invoke ?? []);
  const resolved = target.machine.resolveState({ value: moved.value as never, context: {} });
  const after = (resolved._nodes as readonly AnyStateNode[]).flatMap(({ invoke }) => invoke);
  const isRunning = (id: string) => actors.some(({ ref }) => ref === childRef("", id));
  const added = after.filter(({ id, src }) => snapshot.children?.[id]?.src !== src);
  const removed = before.filter(
    ({ id }) => isRunning(id) && !after.some((invoke) => invoke.id === id),
  );
  return [
    ...added.map(
      ({ id }) => `that version invokes '${id}' in this state, and a migration starts no actor`,
    ),
    ...new Set(
      removed.map(
        ({ id }) => `actor '${id}' is running, and that version does not invoke it in this state`,
      ),
    ),
  ];
}
