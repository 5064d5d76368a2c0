import type { AnyActorLogic, AnyStateMachine } from "xstate";
import type { JsonValue } from "../../kernel/json.ts";
import { NotDurableError, storeValue } from "../../kernel/stored-value.ts";
import { builtinTypeOf, isAsyncFunction, isBuiltinAction } from "../builtin-actions.ts";
import type { ChartAction, ChartGuard } from "../chart.ts";
import { type ChartProblems, describeChartValue } from "../chart-problems.ts";
import type { DerivedEmit } from "./derived-facts.ts";
import { identitiesOf } from "./function-identity.ts";
import { INLINE, type InlineFunction, type PlainAction, qualified } from "./loaded-machine.ts";

/** Collects one machine's actions, guards, actors and emits while its chart is derived. */
export interface CodeCollector {
  readonly machineName: string;
  readonly implementations: AnyStateMachine["implementations"];
  readonly problems: ChartProblems;
  readonly actions: Map<string, PlainAction>;
  readonly inline: Map<string, readonly InlineFunction[]>;
  /** Actor logic that is passed to `spawnChild` directly rather than by name, keyed by its generated name. */
  readonly inlineActors: Map<string, AnyActorLogic>;
  readonly emits: DerivedEmit[];
  hasInlineCode: boolean;
}

/** The location of an action list in the chart. */
export interface ActionSite extends Omit<DerivedEmit, "type"> {
  /** The list's path in the chart, for example `states.open.on.PAY[0].actions`. */
  readonly place: string;
}

/** Properties that XState's built-in actions expose. */
interface Builtin {
  readonly type: string;
  readonly event?: unknown;
  readonly src?: unknown;
  readonly id?: unknown;
  readonly delay?: unknown;
  readonly assignment?: unknown;
  readonly collect?: unknown;
}

const ACTION_NAME = Symbol("sagascope.actionName");
/**
 * Function names that mean the function is anonymous: JavaScript names an anonymous function after the key that holds
 * it.
 */
const KEY_NAMES = new Set(["", "actions", "entry", "exit", "guard"]);

/** The generated name of an inline side-effect action, if `exec` is one. */
export function inlineNameOf(exec: unknown): string | undefined {
  return (exec as { readonly [ACTION_NAME]?: string } | undefined)?.[ACTION_NAME];
}

/**
 * Convert a list of actions to chart data, naming each inline function after its position.
 *
 * @returns the chart data, and the actions that the machine must run in place of the original list
 */
export function describeActions(
  code: CodeCollector,
  actions: readonly unknown[],
  site: ActionSite,
): { readonly described: readonly ChartAction[]; readonly runnable: readonly unknown[] } {
  const plain = actions.filter(isPlainFunction);
  const hashes = identitiesOf(plain);
  const hashOf = (run: PlainAction["run"]) => hashes[plain.indexOf(run)] ?? "";
  const list = new Map(plain.map((run) => [hashOf(run), run]));
  const described: ChartAction[] = [];
  const runnable = actions.map((action, at) => {
    const place = `${site.place}[${at}]`;
    if (typeof action !== "function") {
      described.push(describeNamedAction(code, action, { ...site, place }));
      return action;
    }
    code.hasInlineCode = true;
    if (!isPlainFunction(action)) {
      described.push({ type: describeBuiltin(code, action as never, { ...site, place }) });
      return action;
    }
    described.push({ type: collectInline(code, action, place) });
    const name = qualified(code.machineName, inlineName(place));
    code.actions.set(name, { run: action, inline: { hash: hashOf(action), list } });
    return Object.assign(() => undefined, { [ACTION_NAME]: name });
  });
  return { described, runnable };
}

/** Describe a guard as chart data; `and`, `or` and `not` are spelled out. */
export function describeGuard(code: CodeCollector, guard: unknown, place: string): ChartGuard {
  if (typeof guard === "function") {
    code.hasInlineCode = true;
    return { type: inlineGuardLabel(code, guard, place) };
  }
  const reference = referenceOf(code, guard);
  const found: unknown = code.implementations.guards[reference.type];
  if (found === undefined) code.problems.add(place, missing("guard", reference.type));
  else if (typeof found === "function") {
    // Validate only: functions inside a named guard are not collected as the chart's inline code.
    const named = { ...code, inline: new Map() };
    inlineGuardLabel(named, found, place);
    code.hasInlineCode = named.hasInlineCode;
  }
  return reference;
}

/** Convert a config value to chart data. A function counts as inline code and is omitted. */
export function describeValue(code: CodeCollector, value: unknown): JsonValue | undefined {
  if (value === undefined) return undefined;
  try {
    const { json, revive } = storeValue(value, { owner: "the machine" });
    if (revive.length > 0) code.hasInlineCode = true;
    return json;
  } catch (error) {
    if (!(error instanceof NotDurableError)) throw error;
    code.hasInlineCode = true;
    return undefined;
  }
}

/** Report a named delay that has no implementation, because XState would fire its timer immediately. */
export function checkDelay(code: CodeCollector, delay: unknown, place: string): void {
  if (typeof delay !== "string" || !Number.isNaN(Number(delay))) return;
  if (code.implementations.delays[delay] === undefined) {
    code.problems.add(place, missing("delay", delay));
  }
}

/** The generated name of the inline code at a chart path. */
export function inlineName(place: string): string {
  return INLINE + place.replace(/(^|\.)states(\.|(?=\[))/g, "$1");
}

/** The error text for a name without an implementation. */
export function missing(kind: "action" | "actor" | "delay" | "guard", name: string): string {
  return `${kind} ${describeChartValue(name)} has no implementation; add it to setup({ ${kind}s }) or provide()`;
}

function describeNamedAction(code: CodeCollector, action: unknown, site: ActionSite): ChartAction {
  const reference = referenceOf(code, action);
  const found: unknown = code.implementations.actions[reference.type];
  if (found === undefined) code.problems.add(site.place, missing("action", reference.type));
  else if (isBuiltinAction(found)) describeBuiltin(code, found, site);
  return reference;
}

function describeBuiltin(code: CodeCollector, action: Builtin, site: ActionSite): string {
  const { place, state, event } = site;
  const kind = builtinTypeOf(action).replace(/^xstate\./, "");
  if ([action.assignment, action.collect, action.event].some(isAsyncFunction)) {
    code.problems.add(place, `${kind}() must be synchronous; move the work into fromPromise()`);
  }
  checkDelay(code, action.delay, place);
  if (kind === "spawnChild") collectSpawn(code, action, place);
  const type = (action.event as { readonly type?: unknown } | undefined)?.type;
  if (typeof type !== "string") return kind;
  if (kind === "emit") code.emits.push({ type, state, event });
  return `${kind}(${type})`;
}

/**
 * Record the inline actor of a `spawnChild`, or check that its named actor exists. The generated name includes the
 * actor's id, because the structure hash ignores the order of entry and exit actions, so position alone is not
 * reliable.
 */
function collectSpawn(code: CodeCollector, { src, id }: Builtin, place: string): void {
  const { actors } = code.implementations;
  if (typeof src === "string") {
    if (actors[src] === undefined) code.problems.add(place, missing("actor", src));
  } else if (![...Object.values(actors), ...code.inlineActors.values()].includes(src as never)) {
    const suffix = typeof id === "string" ? `(${id})` : "";
    code.inlineActors.set(inlineName(place) + suffix, src as AnyActorLogic);
  }
}

function inlineGuardLabel(code: CodeCollector, guard: object, place: string): string {
  const { guards, stateValue } = guard as {
    readonly guards?: readonly unknown[];
    readonly stateValue?: unknown;
  };
  if (isAsyncFunction(guard)) {
    code.problems.add(place, "a guard must be synchronous; move the work into fromPromise()");
  }
  if (stateValue !== undefined) return `stateIn(${JSON.stringify(stateValue).replaceAll('"', "")})`;
  if (guards === undefined) return collectInline(code, guard as () => unknown, place);
  const parts = guards.map((part) =>
    typeof part === "function"
      ? inlineGuardLabel(code, part, place)
      : describeGuard(code, part, place).type,
  );
  return `${combinatorOf(guard)}(${parts.join(", ")})`;
}

/**
 * Identify a guard combinator by its truth table. Its function name cannot be used, because minifiers rename functions
 * and the chart must not depend on the build.
 */
function combinatorOf(guard: object): "and" | "or" | "not" {
  const { check } = guard as { check(snapshot: object, args: object, params: object): boolean };
  const passes = (...answers: readonly boolean[]) =>
    check({}, {}, { guards: answers.map((answer) => () => answer) });
  if (passes(false, false)) return "not";
  return passes(false, true) ? "or" : "and";
}

function referenceOf(code: CodeCollector, reference: unknown): ChartAction {
  if (typeof reference === "string") return { type: reference };
  const { type, params } = (reference ?? {}) as {
    readonly type: string;
    readonly params?: unknown;
  };
  const described = describeValue(code, params);
  return described === undefined ? { type } : { type, params: described };
}

/** Record an inline function at `place`, and return its label in the chart. */
function collectInline(code: CodeCollector, run: { readonly name: string }, place: string): string {
  const label = KEY_NAMES.has(run.name) ? "inline" : run.name;
  code.inline.set(place, [...(code.inline.get(place) ?? []), { label, run }]);
  return label;
}

function isPlainFunction(action: unknown): action is PlainAction["run"] {
  return typeof action === "function" && !isBuiltinAction(action);
}
