import { type AnyActorLogic, type AnyStateMachine, createMachine } from "xstate";
import type { JsonObject } from "../../kernel/json.ts";
import { KnownClasses } from "../../kernel/stored-class.ts";
import { NotDurableError, reviveValue, storeValue } from "../../kernel/stored-value.ts";
import { isBuiltinAction } from "../builtin-actions.ts";
import type { Chart } from "../chart.ts";
import { type ChartProblems, collectProblems, joinPath } from "../chart-problems.ts";
import { childOf } from "../child-mark.ts";
import { DEAD_LETTER_TAG } from "../dead-letter-tag.ts";
import { InvalidChartError } from "../errors.ts";
import { matchesEvent } from "../matches-event.ts";
import { OVERDUE_TAG } from "../overdue-tag.ts";
import { parseChart } from "../parse-chart.ts";
import { actorKindOf, isWrapped } from "./actor-kind.ts";
import { type Derivation, deriveState } from "./derive-states.ts";
import { type DerivedEmit, type DerivedFacts, derivedFactsOf } from "./derived-facts.ts";
import type { CodeCollector } from "./describe-code.ts";
import { durableIdOf } from "./durable-id.ts";
import { identitiesOf } from "./function-identity.ts";
import { hasDelayedAction, testedClassesOf } from "./inspect-code.ts";
import {
  type ActorSource,
  INLINE,
  type LoadedMachine,
  machinesOf,
  type PlainAction,
  qualified,
  ROOT_MACHINE,
} from "./loaded-machine.ts";
import { afterTimersOf, markMachine, nodesOf } from "./mark-machine.ts";

/**
 * A macrostep with more iterations than this is treated as an infinite loop, unless the machine sets
 * `options.maxIterations`.
 */
const ITERATIONS_MAX = 10_000;

const WARNINGS_MAX = 100;

const UNSUPPORTED = {
  observable: "an observable cannot be resumed after a restart; subscribe inside fromCallback()",
  custom: "custom actor logic with start() cannot be resumed; use fromPromise() or fromCallback()",
};

/** Settings that cannot be read from the machine object. */
export interface LoadOptions {
  readonly id: string;
  /** Types of emitted events that cannot be read from the machine. */
  readonly emits?: readonly string[];
  readonly classes?: KnownClasses;
}

/** State shared by all machines of a tree. */
type Shared = Pick<LoadedMachine, "classes" | "warn">;

/**
 * Prepare a machine object and its child machines: derive the chart, and name the code that runs outside a step.
 *
 * @throws {InvalidChartError} with the path of everything that is missing or cannot be durable
 */
export function loadMachine(original: AnyStateMachine, options: LoadOptions): LoadedMachine {
  const { id, classes = new KnownClasses() } = options;
  const warned = new Set<string>();
  const warn = (problem: string): void => {
    if (warned.size >= WARNINGS_MAX || warned.has(problem)) return;
    warned.add(problem);
    console.warn(`sagascope: machine '${id}' differs from XState: ${problem}`);
  };
  const root = loadOne(original, ROOT_MACHINE, id, [], { classes, warn });
  const all = machinesOf(root);
  const below = all.slice(1);
  const sources = all.flatMap(({ actors }) => [...actors.values()]);
  const elsewhere = [
    ...below.flatMap(({ chart }) => derivedFactsOf(chart)?.emits.map(({ type }) => type) ?? []),
    ...(options.emits ?? []),
  ];
  const own = derivedFactsOf(root.chart);
  const xstate = {
    hasInlineCode: own?.hasInlineCode,
    emits: [
      ...(own?.emits ?? []),
      ...elsewhere.map((type): DerivedEmit => ({ type, state: "", event: null })),
    ],
    children: Object.fromEntries(below.map(({ name, chart }) => [name, chart])),
    actors: sources.map(({ name }) => name).sort(),
    ...inlineSourcesOf(sources),
    ...sagasOf(sources),
  };
  const chart = parseChart({ ...root.chart, meta: { ...root.chart.meta, xstate } });
  return Object.assign(root, { chart });
}

function sagasOf(actors: readonly ActorSource[]): Partial<DerivedFacts> {
  const sagas = actors.flatMap(({ name, logic }) => {
    const child = childOf(logic.config);
    return child ? [[name, child.machineId]] : [];
  });
  return sagas.length === 0 ? {} : { sagas: Object.fromEntries(sagas) };
}

/**
 * Hash the inline actors, if there are at least two. A single inline actor cannot be swapped with another, so no hash
 * is stored for it, and editing its source does not change the chart.
 */
function inlineSourcesOf(actors: readonly ActorSource[]): Partial<DerivedFacts> {
  const inline = actors.filter(
    ({ isInline, logic }) => isInline && typeof logic.config === "function",
  );
  if (inline.length < 2) return {};
  const hashes = identitiesOf(inline.map(({ logic }) => logic.config));
  return {
    inlineSources: Object.fromEntries(inline.map(({ name }, at) => [name, hashes[at] ?? ""])),
  };
}

function loadOne(
  original: AnyStateMachine,
  name: string,
  chartId: string,
  above: readonly LoadedMachine[],
  { classes, warn }: Shared,
): LoadedMachine {
  checkVersion(original, name || chartId, warn);
  const problems = collectProblems();
  if (isWrapped(original)) {
    warn(
      `the methods that wrap '${name || chartId}' are not called; move their code into its actions and guards`,
    );
  }
  for (const tested of testedClassesOf(original)) classes.tested.add(tested);
  const { machine, context } = copyOf(original, problems, { classes, warn });
  const code: CodeCollector = {
    machineName: name,
    implementations: machine.implementations,
    problems,
    actions: namedActions(name, machine),
    inlineActors: new Map(),
    emits: [],
    inline: new Map(),
    // Treat a renamed machine with root timers as having inline code: the event types of those timers contain the
    // machine's original id, which the chart does not keep.
    hasInlineCode: original.id !== chartId && original.config.after !== undefined,
  };
  const derivation: Derivation = {
    code,
    chartId,
    inlineInvokes: new Map(),
    transitions: new Map(),
  };
  const body = deriveState(derivation, machine.root);
  if (name !== ROOT_MACHINE) refuseRootFeatures(machine, problems);
  problems.throwIfAny(name || chartId);
  const xstate = { hasInlineCode: code.hasInlineCode, emits: code.emits };
  const { version } = machine;
  const chart = parseChart({
    ...body,
    id: chartId,
    version,
    context,
    meta: { ...body.meta, xstate },
  });
  markMachine(name, machine, chart, derivation.transitions);
  Object.assign(machine.implementations.actors, Object.fromEntries(code.inlineActors));
  const actors = new Map<string, ActorSource>();
  const loaded: LoadedMachine = {
    name,
    original,
    machine,
    chart,
    actors,
    actions: code.actions,
    inline: code.inline,
    timers: afterTimersOf(machine),
    errorKeys: errorKeysOf(machine),
    classes,
    warn,
  };
  const sources = [
    ...Object.entries(machine.implementations.actors).map(([key, logic]) => ({
      key,
      name: key,
      logic,
    })),
    ...[...derivation.inlineInvokes].map(([key, inline]) => ({ key, ...inline })),
  ];
  for (const source of sources) actors.set(source.key, loadActor(source, [...above, loaded]));
  return loaded;
}

/**
 * Reject a machine created with XState 5.0 if it has delayed actions, because they call an actor method that no longer
 * exists. Other 5.0 machines only get a warning, because Sagascope 0.2 accepted them. A machine does not expose its
 * XState version, so the check relies on 5.1 being the first to bind `getPersistedSnapshot`.
 */
function checkVersion(machine: AnyStateMachine, name: string, warn: Shared["warn"]): void {
  const { getPersistedSnapshot } = machine;
  const isBound =
    Object.hasOwn(machine, "getPersistedSnapshot") ||
    /\[native code]/.test(String(getPersistedSnapshot));
  if (isBound) return;
  const problem =
    "it was made with XState 5.0 or older, and the oldest supported version is 5.1.0; run npm install xstate@5";
  if (hasDelayedAction(machine)) throw new InvalidChartError(name, [{ path: "", problem }]);
  warn(problem);
}

/**
 * Copy a machine, so that the user's object is never modified. The copy clones a static context for each instance, so
 * that instances cannot mutate each other's context.
 */
function copyOf(
  original: AnyStateMachine,
  problems: ChartProblems,
  { classes, warn }: Shared,
): { readonly machine: AnyStateMachine; readonly context: Chart["context"] } {
  const { config, implementations } = original;
  const options = { maxIterations: ITERATIONS_MAX, ...config.options };
  const stored =
    typeof config.context === "function" ? undefined : storedContext(original, problems, classes);
  const restoring = { classes, report: (_loss: string, problem: string) => warn(problem) };
  const context =
    stored === undefined
      ? config.context
      : () => (reviveValue(stored.json, stored.revive, { restoring }) as JsonObject).context;
  const machine = createMachine(
    { ...config, options, context } as never,
    {
      ...implementations,
      actors: { ...implementations.actors },
    } as never,
  );
  return {
    machine,
    context: ((stored?.json as JsonObject | undefined)?.context ?? {}) as JsonObject,
  };
}

function storedContext(
  { id, config }: AnyStateMachine,
  problems: ChartProblems,
  classes: KnownClasses,
) {
  try {
    return storeValue({ context: config.context ?? {} }, { owner: `'${id}'`, classes });
  } catch (error) {
    if (!(error instanceof NotDurableError)) throw error;
    problems.add("context", error.message);
    return undefined;
  }
}

function namedActions(name: string, machine: AnyStateMachine): Map<string, PlainAction> {
  const plain = Object.entries(machine.implementations.actions).filter(
    ([, action]) => typeof action === "function" && !isBuiltinAction(action),
  );
  return new Map(plain.map(([key, run]) => [qualified(name, key), { run } as PlainAction]));
}

function refuseRootFeatures(machine: AnyStateMachine, problems: ChartProblems): void {
  for (const { path, tags, meta } of nodesOf(machine.root)) {
    const place = path.map((key) => `states.${key}`).join(".");
    if (tags.includes(DEAD_LETTER_TAG)) {
      problems.add(
        joinPath(place, "tags"),
        `'${DEAD_LETTER_TAG}' works only in the root machine; report the failure to the parent`,
      );
    }
    if (tags.includes(OVERDUE_TAG)) {
      problems.add(joinPath(place, "tags"), `'${OVERDUE_TAG}' works only in the root machine`);
    }
    if (meta?.defer !== undefined) {
      problems.add(
        joinPath(joinPath(place, "meta"), "defer"),
        "works only in the root machine; defer the event there, and forward it once the child is ready",
      );
    }
  }
}

function errorKeysOf(machine: AnyStateMachine): readonly string[] {
  const prefix = "xstate.error.actor.";
  return nodesOf(machine.root)
    .flatMap((node) => [...node.transitions.keys()])
    .filter((key) => key.startsWith(prefix) || matchesEvent(`${prefix}x`, key));
}

/** @param line - the actor's ancestor machines, from the root down to its parent */
function loadActor(
  given: { readonly key: string; readonly name: string; readonly logic: unknown },
  line: readonly LoadedMachine[],
): ActorSource {
  const parent = line.at(-1) as LoadedMachine;
  const logic = given.logic as AnyActorLogic;
  const name = qualified(parent.name, given.name);
  const source = { key: given.key, name, isInline: given.name.startsWith(INLINE), logic };
  const kind = typeof logic?.transition === "function" ? actorKindOf(logic) : undefined;
  if (kind === undefined || kind === "observable" || kind === "custom") {
    const problem = kind ? UNSUPPORTED[kind] : "is not actor logic; wrap it in fromPromise()";
    throw new InvalidChartError(parent.chart.id, [{ path: joinPath("actors", name), problem }]);
  }
  if (kind !== "machine") return { ...source, kind };
  const child = logic as AnyStateMachine;
  const loaded =
    line.find(({ original }) => original === child) ??
    loadOne(child, name, durableIdOf(child), line, parent);
  return { ...source, kind, loaded };
}
