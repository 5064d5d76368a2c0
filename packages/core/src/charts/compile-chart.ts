import { type AnyActorRef, type AnyStateMachine, createActor, createMachine } from "xstate";
import type { JsonValue } from "../kernel/json.ts";
import { isPromise } from "../kernel/realm.ts";
import type { AddedField } from "./added-fields.ts";
import { isBuiltinAction } from "./builtin-actions.ts";
import type { Chart } from "./chart.ts";
import { collectProblems } from "./chart-problems.ts";
import { checkLogic } from "./check-logic.ts";
import { consumedEventsOf } from "./consumed-events.ts";
import { type Deferrals, deferralsOf } from "./deferrals.ts";
import type { Guard, MachineLogic } from "./logic.ts";
import { parseChart } from "./parse-chart.ts";
import { type PublicationSpec, publicationsOf } from "./publications.ts";
import { indexStates, type StateIndex } from "./state-index.ts";
import { type TimerDeclaration, transitionGroupsOf } from "./state-transitions.ts";
import { structureHashOf } from "./structure-hash.ts";
import { type WitnessStand, witnessed, witnessedAction } from "./witness.ts";
import { bindVersion } from "./xstate/bind-version.ts";
import { derivedFactsOf } from "./xstate/derived-facts.ts";
import type { LoadedMachine } from "./xstate/loaded-machine.ts";
import { initialContext, xstateConfig } from "./xstate-config.ts";

/** What only `instances/` needs of a compiled machine. */
export interface MachineInternals {
  readonly interpreter: AnyStateMachine;
  /** For a chart that `fromXState` derived: the machine object that makes its steps. */
  readonly tree: LoadedMachine | undefined;
  /** The events that each state defers; empty for most charts. */
  readonly deferrals: Deferrals;
  /** Stands for the instance towards XState. Never started, shared by all steps, holds no state. */
  readonly self: AnyActorRef;
  /** By XState event type. */
  readonly timers: ReadonlyMap<string, TimerDeclaration>;
  /** What a new instance starts with: a fresh copy. */
  readonly initialContext: (input: JsonValue | undefined) => Record<string, unknown>;
  /** See {@link VersionOptions}. */
  readonly addedFields?: readonly AddedField[] | undefined;
  /** Told of the logic that a step comes past. */
  readonly witness: WitnessStand;
  readonly redact: (value: JsonValue) => JsonValue;
}

/** A chart with its logic, ready to step. Holds no instance; one may be shared by any number of them. */
export interface CompiledMachine {
  readonly id: string;
  readonly chart: Chart;
  readonly structureHash: string;
  readonly publications: readonly PublicationSpec[];
  readonly consumedEvents: readonly string[];
  readonly logic: MachineLogic;
  readonly internals: MachineInternals;
}

/** For a stored chart that runs on the code of another. */
export interface VersionOptions {
  /** The code is declared to run this chart's version. */
  readonly isCompatible?: boolean;
  /** Context fields that the code expects. An instance that lacks one gets its initial value with its next step. */
  readonly addedFields?: readonly AddedField[];
}

/** What a compiled machine may be told. */
export interface CompileOptions extends VersionOptions {
  /** Masks the context that a state tagged `publish` announces. Default: nothing is masked. */
  readonly redact?: (value: JsonValue) => JsonValue;
}

/**
 * Compile a chart with the logic for its names. The chart is parsed again, so that no unchecked JSON gets past here.
 *
 * @throws {InvalidChartError} if the chart is invalid, or naming each action, guard, delay and service that is missing
 *   from `logic` or unusable, with the places in the chart that need it
 */
export function compileChart(
  chart: Chart,
  logic: MachineLogic,
  options: CompileOptions = {},
): CompiledMachine {
  const parsed = parseChart(chart);
  const index = indexStates(parsed);
  const problems = collectProblems();
  const tree =
    logic.xstate === undefined
      ? undefined
      : bindVersion(parsed, logic.xstate, options.isCompatible);
  if (tree === undefined && derivedFactsOf(parsed) !== undefined) {
    problems.add("", "was derived from an XState machine, and runs only with fromXState()");
  } else if (tree === undefined) checkLogic(index, logic, problems);
  problems.throwIfAny(parsed.id);
  const witness: WitnessStand = {};
  return {
    id: parsed.id,
    chart: parsed,
    structureHash: structureHashOf(parsed),
    publications: publicationsOf(parsed),
    consumedEvents: consumedEventsOf(parsed),
    logic,
    internals: {
      interpreter: tree?.machine ?? createInterpreter(parsed, index, logic, witness),
      tree,
      deferrals: deferralsOf(index),
      self: createActor(INERT_ACTOR, { id: parsed.id }),
      timers: tree?.timers ?? timersOf(index),
      initialContext: (input) => initialContext(parsed, logic, input),
      addedFields: options.addedFields,
      witness,
      redact: options.redact ?? ((value) => value),
    },
  };
}

const INERT_SNAPSHOT = { status: "active" as const, output: undefined, error: undefined };

/**
 * Stands in for every service: XState keeps track of which ones are active, and this package runs them. Real
 * actor logic would start work inside what has to be a pure function.
 */
const INERT_ACTOR = {
  transition: <T>(snapshot: T) => snapshot,
  getInitialSnapshot: () => INERT_SNAPSHOT,
  getPersistedSnapshot: () => INERT_SNAPSHOT,
  restoreSnapshot: () => INERT_SNAPSHOT,
};

function createInterpreter(
  chart: Chart,
  index: StateIndex,
  logic: MachineLogic,
  witness: WitnessStand,
): AnyStateMachine {
  const services = Object.keys(logic.services ?? {});
  const implementations = {
    actions: pick(logic.actions, (action) =>
      isBuiltinAction(action) ? witnessedAction(action as never, witness) : undefined,
    ),
    guards: pick(logic.guards, (guard) => witnessedGuard(guard, witness)),
    delays: pick(logic.delays, (delay) =>
      typeof delay === "function" ? witnessed(delay, witness) : delay,
    ),
    actors: Object.fromEntries(services.map((src) => [src, INERT_ACTOR])),
  };
  return createMachine(xstateConfig(chart, index, logic) as never, implementations as never);
}

function pick<T, R>(record: Readonly<Record<string, T>> = {}, map: (value: T) => R | undefined) {
  const entries = Object.entries(record).map(([name, value]) => [name, map(value)] as const);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/** XState's own guards (`and`, `not`) are asked by their `check`. */
function witnessedGuard(guard: Guard, witness: WitnessStand): Guard {
  if (!("check" in guard)) return witnessed(synchronous(guard), witness);
  const check = witnessed(guard.check as (...args: unknown[]) => unknown, witness);
  return Object.assign(() => true, guard, { check });
}

/** A promise is truthy: a guard that returns one would always pass. */
function synchronous(guard: Guard): Guard {
  return (args, params) => {
    const passed: unknown = guard(args, params);
    if (isPromise(passed)) throw new TypeError("a guard must be synchronous");
    return Boolean(passed);
  };
}

function timersOf(index: StateIndex): Map<string, TimerDeclaration> {
  const timers = new Map<string, TimerDeclaration>();
  for (const state of index.all) {
    for (const { kind, event, xstateType } of transitionGroupsOf(state)) {
      if (kind === "after") timers.set(xstateType, { label: event, state: state.path });
    }
  }
  return timers;
}
