import type { AnyStateNode, AnyTransitionDefinition } from "xstate";
import type { JsonObject } from "../../kernel/json.ts";
import { storeValue } from "../../kernel/stored-value.ts";
import type { ChartAction, ChartInvoke, ChartState, ChartTransition } from "../chart.ts";
import { joinPath } from "../chart-problems.ts";
import { compact, isRecord, toList } from "../parse-values.ts";
import {
  type CodeCollector,
  checkDelay,
  describeActions,
  describeGuard,
  describeValue,
  inlineName,
  missing,
} from "./describe-code.ts";

/** The inputs and accumulated results of deriving one machine's states. */
export interface Derivation {
  readonly code: CodeCollector;
  readonly chartId: string;
  /** Names of inline `invoke.src` logic, by the key under which XState resolves it. */
  readonly inlineInvokes: Map<string, { readonly name: string; readonly logic: unknown }>;
  /** Each transition of the machine, by its id in `chartGraph`. */
  readonly transitions: Map<string, AnyTransitionDefinition>;
}

interface Site {
  readonly node: AnyStateNode;
  readonly place: string;
}

/**
 * Convert a state node and its descendants to chart data. Reads the nodes rather than the config, because XState has
 * already normalised all shorthand there. Replaces inline actions in the nodes with named ones, so the nodes must
 * belong to a copy of the machine.
 */
export function deriveState(derivation: Derivation, node: AnyStateNode, place = ""): ChartState {
  const { code } = derivation;
  const site = { node, place };
  const children = Object.entries(node.states).map(([key, child]) => [
    key,
    deriveState(derivation, child, joinPath(joinPath(place, "states"), key)),
  ]);
  const isSimple = node.type === "atomic" || node.type === "compound";
  const invoke = node.invoke.map((_, at) => deriveInvoke(derivation, site, at));
  return compact({
    id: idOf(derivation, node),
    type: isSimple ? undefined : node.type,
    ...historyOf(node),
    initial: initialOf(code, site),
    ...deriveTransitions(derivation, site),
    invoke,
    entry: stateActions(code, site, "entry"),
    exit: stateActions(code, site, "exit"),
    tags: node.tags,
    output: describeValue(code, node.output),
    description: node.description,
    meta: metaOf(node.meta),
    states: children.length === 0 ? undefined : Object.fromEntries(children),
  } as ChartState);
}

/**
 * The id to write in the chart for a state; undefined if the default id is correct. XState's default ids start with the
 * machine's id, so they are written explicitly when the chart's id differs.
 */
function idOf({ chartId }: Derivation, node: AnyStateNode): string | undefined {
  const isDefault = node.id === [chartId, ...node.path].join(".");
  return node.parent === undefined || isDefault ? undefined : node.id;
}

function historyOf({ type, history, config }: AnyStateNode): Partial<ChartState> {
  if (type !== "history") return {};
  return { history: history || "shallow", target: toList(config.target) as string[] };
}

function initialOf(code: CodeCollector, { node, place }: Site): ChartState["initial"] {
  const target = node.type === "compound" ? node.initial.target[0]?.key : undefined;
  if (target === undefined) return undefined;
  const site = { place: joinPath(place, "initial.actions"), state: pathOf(node), event: null };
  const { described, runnable } = describeActions(code, node.initial.actions, site);
  Object.assign(node.initial, { actions: runnable });
  return described.length === 0 ? target : { target, actions: described };
}

/**
 * Describe a state's entry or exit actions. Only the user's actions, at the start of the node's list, are replaced:
 * XState appends its own actions that set and cancel `after` timers.
 */
function stateActions(
  code: CodeCollector,
  { node, place }: Site,
  key: "entry" | "exit",
): readonly ChartAction[] {
  const own = toList(node.config[key]);
  const site = { place: joinPath(place, key), state: pathOf(node), event: null };
  const { described, runnable } = describeActions(code, own, site);
  node[key].splice(0, own.length, ...(runnable as never[]));
  return described;
}

function deriveTransitions(derivation: Derivation, site: Site): Partial<ChartState> {
  const { node, place } = site;
  const at = (key: string, name: string) => joinPath(joinPath(place, key), name);
  const group = (type: string, event: string, where: string) =>
    deriveGroup(derivation, node, node.transitions.get(type), event, where);
  const claimed = claimedEvents(node);
  const on = [...node.transitions.keys()]
    .filter((type) => !claimed.has(type))
    .map((type) => [type, group(type, type, at("on", type))]);
  const after = Object.keys(node.config.after ?? {}).map((key) => {
    const delay = delayKey(key);
    checkDelay(derivation.code, delay, at("after", key));
    return [delay, group(afterType(node, delay), `after.${delay}`, at("after", key))];
  });
  const stateId = node.parent === undefined ? derivation.chartId : node.id;
  return {
    on: on.length === 0 ? undefined : Object.fromEntries(on),
    always: deriveGroup(derivation, node, node.always, "", joinPath(place, "always")),
    after: after.length === 0 ? undefined : Object.fromEntries(after),
    onDone: group(
      `xstate.done.state.${node.id}`,
      `done.state.${stateId}`,
      joinPath(place, "onDone"),
    ),
  };
}

/** Event types whose transitions the chart stores under `after`, `onDone` or `invoke` rather than `on`. */
function claimedEvents(node: AnyStateNode): ReadonlySet<string> {
  return new Set([
    `xstate.done.state.${node.id}`,
    ...Object.keys(node.config.after ?? {}).map((key) => afterType(node, delayKey(key))),
    ...node.invoke.flatMap(({ id }) => [`xstate.done.actor.${id}`, `xstate.error.actor.${id}`]),
  ]);
}

/** A key of `after` as XState writes it in event types. */
export function delayKey(key: string): string {
  return Number.isNaN(Number(key)) ? key : String(Number(key));
}

/** The type of the event that an `after` timer sends. */
export function afterType(node: AnyStateNode, delay: string): string {
  return `xstate.after.${delay}.${node.id}`;
}

function deriveInvoke(derivation: Derivation, { node, place }: Site, at: number): ChartInvoke {
  const { code } = derivation;
  const { id, src: key, input, systemId } = node.invoke[at] as AnyStateNode["invoke"][number];
  const where = `${joinPath(place, "invoke")}[${at}]`;
  const { src } = toList(node.config.invoke)[at] as { readonly src: unknown };
  const name = typeof src === "string" ? src : inlineName(where);
  if (typeof src !== "string") derivation.inlineInvokes.set(String(key), { name, logic: src });
  else if (code.implementations.actors[src] === undefined) {
    code.problems.add(`${where}.src`, missing("actor", src));
  }
  const hasSnapshots = node.transitions.has(`xstate.snapshot.${id}`);
  if (typeof src !== "string" || systemId !== undefined || hasSnapshots) code.hasInlineCode = true;
  const group = (type: string, event: string, slot: string) =>
    deriveGroup(derivation, node, node.transitions.get(type), event, `${where}.${slot}`);
  return compact({
    id,
    src: name,
    input: describeValue(code, input),
    onDone: group(`xstate.done.actor.${id}`, `done.invoke.${id}`, "onDone"),
    onError: group(`xstate.error.actor.${id}`, `error.platform.${id}`, "onError"),
  });
}

function deriveGroup(
  derivation: Derivation,
  node: AnyStateNode,
  candidates: readonly AnyTransitionDefinition[] = [],
  event: string,
  place: string,
): readonly ChartTransition[] {
  const { code, chartId } = derivation;
  const state = pathOf(node);
  return candidates.map((transition, at) => {
    const site = { place: `${place}[${at}].actions`, state, event };
    const { described, runnable } = describeActions(code, transition.actions, site);
    Object.assign(transition, { actions: runnable });
    derivation.transitions.set(`${state}|${event}|${at}`, transition);
    const { guard, target, reenter, description, meta } = transition;
    return compact({
      target: target?.map(({ path }) => `#${[chartId, ...path].join(".")}`),
      guard: guard ? describeGuard(code, guard, `${place}[${at}].guard`) : undefined,
      actions: described,
      reenter: reenter ? true : undefined,
      description,
      meta: metaOf(meta),
    } as ChartTransition);
  });
}

/**
 * Convert `meta` to JSON. `meta` is only descriptive, so non-JSON values are omitted from the chart; the machine object
 * keeps them.
 */
function metaOf(meta: unknown): JsonObject | undefined {
  if (!isRecord(meta)) return undefined;
  const fields = Object.entries(meta).flatMap(([key, value]) => {
    try {
      return [[key, storeValue(value, { owner: "meta" }).json]];
    } catch {
      return [];
    }
  });
  return Object.fromEntries(fields);
}

/** A node's dotted path, as used in charts. */
export function pathOf({ path }: AnyStateNode): string {
  return path.join(".");
}
