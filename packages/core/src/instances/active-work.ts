import type { ChartInvoke } from "../charts/chart.ts";
import type { CompiledMachine } from "../charts/compile-chart.ts";
import { indexStates, type StateIndex } from "../charts/state-index.ts";
import { transitionGroupsOf } from "../charts/state-transitions.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { readJson } from "../kernel/read-json.ts";
import { activeTreeActors, activeTreeCalls, activeTreeTimers } from "./actors/active-tree.ts";
import type { TreeSnapshot } from "./actors/tree-snapshot.ts";
import { leafPaths, type StateNodeFacts } from "./configuration.ts";
import { StepFailedError } from "./errors.ts";
import { planTimer } from "./plan-actions.ts";
import type { PlannedTimer } from "./step-result.ts";

/** A service call recorded in a snapshot. */
export interface SnapshotCall {
  readonly ref: string;
  readonly src: string;
}

/** A snapshot's active states, with the calls and timers that it waits for. */
export interface ActiveWork {
  readonly status: "active" | "done";
  /** The sorted paths of the active leaf states. */
  readonly states: readonly string[];
  readonly tags: readonly string[];
  readonly context: JsonObject;
  /**
   * The snapshot's calls, including those spawned by an action. A call may have finished while its state is still
   * active.
   */
  readonly calls: readonly SnapshotCall[];
  /** The services that the active states declare, whether or not they still run. */
  readonly declared: readonly ChartInvoke[];
  /** The timers that the active states declare, each with its full delay. */
  readonly timers: readonly PlannedTimer[];
}

/** The placeholder event for computed delays, since an operator command has no triggering event. */
const NO_EVENT = { type: "operator" };

/**
 * Read a snapshot's active states, calls and timers, as its chart declares them. Pure, and takes no step: entry actions
 * do not run and nothing is published.
 *
 * @throws {StepFailedError} if the snapshot does not match the chart, or a delay throws or is out of bounds
 */
export function activeWorkOf(machine: CompiledMachine, snapshot: JsonValue): ActiveWork {
  const stored = snapshot as JsonObject;
  const context = readJson(JSON.stringify(stored.context ?? {})) as JsonObject;
  try {
    const resolved = machine.internals.interpreter.resolveState({
      value: stored.value as never,
      context,
    });
    const nodes = resolved._nodes as readonly StateNodeFacts[];
    const isDone = stored.status === "done" || resolved.status === "done";
    const active = activeStates(indexStates(machine.chart), nodes);
    const position = {
      status: isDone ? ("done" as const) : ("active" as const),
      states: leafPaths(nodes),
      tags: [...resolved.tags].sort(),
      context: stored.context as JsonObject,
    };
    if (isDone) return { ...position, calls: [], declared: [], timers: [] };
    const { tree } = machine.internals;
    if (tree !== undefined) {
      const actors = snapshot as unknown as TreeSnapshot;
      const timers = activeTreeTimers(tree, actors, resolved._nodes, NO_EVENT);
      // Leave `declared` empty for an XState machine: its chart does not contain an actor's input, so a call can only
      // be repeated from an earlier call's record.
      return { ...position, calls: activeTreeCalls(tree, actors), declared: [], timers };
    }
    return {
      ...position,
      calls: callsOf(stored.children),
      declared: active.flatMap(({ state }) => state.invoke ?? []),
      timers: active.flatMap((state) => timersOf(machine, state, context)),
    };
  } catch (error) {
    throw new StepFailedError(machine.id, "operator", "threw", error);
  }
}

/** Whether a snapshot waits for a call's result. A callback does not count, because it never ends by itself. */
export function hasOpenCall(
  { internals: { tree } }: CompiledMachine,
  snapshot: JsonValue,
): boolean {
  if (tree === undefined) return callsOf((snapshot as JsonObject).children).length > 0;
  const actors = activeTreeActors(tree, snapshot as unknown as TreeSnapshot);
  return actors.some(({ source }) => source?.kind === "promise");
}

/** Whether an active state has an `after`, or the snapshot has a delayed event. Evaluates no delay. */
export function hasTimer(
  { internals: { timers } }: CompiledMachine,
  { states, snapshot }: Pick<ActiveWork, "states"> & { readonly snapshot: JsonValue },
): boolean {
  const isActive = (path: string): boolean =>
    path === "" || states.some((state) => `${state}.`.startsWith(`${path}.`));
  const { delayed = {} } = snapshot as unknown as TreeSnapshot;
  return (
    Object.keys(delayed).length > 0 || [...timers.values()].some(({ state }) => isActive(state))
  );
}

type ActiveState = StateIndex["all"][number];

function activeStates(index: StateIndex, nodes: readonly StateNodeFacts[]): ActiveState[] {
  const active = new Set(nodes.map(({ path }) => path.join(".")));
  return index.all.filter(({ path }) => active.has(path));
}

function callsOf(children: JsonValue | undefined): SnapshotCall[] {
  const entries = Object.entries((children ?? {}) as Record<string, { readonly src: string }>);
  return entries.map(([ref, { src }]) => ({ ref, src }));
}

function timersOf(machine: CompiledMachine, state: ActiveState, context: object): PlannedTimer[] {
  return transitionGroupsOf(state)
    .filter(({ kind }) => kind === "after")
    .map(({ event: label, xstateType: type }) => {
      const delay = delayOf(machine, label.slice("after.".length), context);
      return planTimer({ event: { type }, id: type, delay }, { label, state: state.path });
    });
}

/** Resolve a key of `after` to its delay. A non-numeric key is the name of a delay in the machine's logic. */
function delayOf({ logic }: CompiledMachine, key: string, context: object): unknown {
  if (!Number.isNaN(Number(key))) return Number(key);
  const delay = logic.delays?.[key];
  return typeof delay === "function" ? delay({ context, event: NO_EVENT }, undefined) : delay;
}
