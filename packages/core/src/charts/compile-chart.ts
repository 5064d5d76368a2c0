import { type AnyActorRef, type AnyStateMachine, createActor, createMachine } from "xstate";
import { unawaited } from "../kernel/ignoring-rejections.ts";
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
import { type WitnessSlot, witnessed, witnessedAction } from "./witness.ts";
import { bindVersion } from "./xstate/bind-version.ts";
import { derivedFactsOf } from "./xstate/derived-facts.ts";
import type { LoadedMachine } from "./xstate/loaded-machine.ts";
import { initialContext, xstateConfig } from "./xstate-config.ts";

/** The parts of a compiled machine that only `instances/` uses. */
export interface MachineInternals {
  readonly interpreter: AnyStateMachine;
  /** For a chart derived by `fromXState`: the machine object that computes its steps. */
  readonly tree: LoadedMachine | undefined;
  /** The events that each state defers; empty for most charts. */
  readonly deferrals: Deferrals;
  /** The `self` actor that XState sees. Never started, stateless, and shared by all steps. */
  readonly self: AnyActorRef;
  /** The chart's `after` timers, by XState event type. */
  readonly timers: ReadonlyMap<string, TimerDeclaration>;
  /** Returns a fresh initial context for a new instance. */
  readonly initialContext: (input: JsonValue | undefined) => Record<string, unknown>;
  /** See {@link VersionOptions}. */
  readonly addedFields?: readonly AddedField[] | undefined;
  /** Holds the witness that records which user logic the current step runs. */
  readonly witness: WitnessSlot;
  readonly redact: (value: JsonValue) => JsonValue;
}

/** A chart bound to its logic. It holds no instance state, so any number of instances may share it. */
export interface CompiledMachine {
  readonly id: string;
  readonly chart: Chart;
  readonly structureHash: string;
  readonly publications: readonly PublicationSpec[];
  readonly consumedEvents: readonly string[];
  readonly logic: MachineLogic;
  readonly internals: MachineInternals;
}

/** Options for running a stored chart on the code of a different version. */
export interface VersionOptions {
  /** Whether the code is declared compatible with this chart's version. */
  readonly isCompatible?: boolean;
  /**
   * Context fields that the code expects. An instance that lacks such a field gets the field's initial value at its
   * next step.
   */
  readonly addedFields?: readonly AddedField[];
}

/** Options for `compileChart`. */
export interface CompileOptions extends VersionOptions {
  /** Masks the context that is published on entering a state tagged `publish`. By default nothing is masked. */
  readonly redact?: (value: JsonValue) => JsonValue;
}

/**
 * Compile a chart with the implementations of its actions, guards, delays and services. The chart is parsed again, so
 * that unvalidated JSON cannot get through.
 *
 * @throws {InvalidChartError} if the chart is invalid, or if an implementation is missing from `logic` or unusable. The
 *   error lists each such implementation with the chart paths that use it.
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
  const witness: WitnessSlot = {};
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
 * A stub for every service: XState tracks which ones are active, and the engine runs them. Real actor logic would start
 * work inside the step, which must be pure.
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
  witness: WitnessSlot,
): AnyStateMachine {
  const services = Object.keys(logic.services ?? {});
  const implementations = {
    actions: pick(logic.actions, (action) =>
      isBuiltinAction(action) ? witnessedAction(action as never, witness) : undefined,
    ),
    guards: pick(logic.guards, (guard, name) => witnessedGuard(name, guard, witness)),
    delays: pick(logic.delays, (delay) =>
      typeof delay === "function" ? witnessed(delay, witness) : delay,
    ),
    actors: Object.fromEntries(services.map((src) => [src, INERT_ACTOR])),
  };
  return createMachine(xstateConfig(chart, index, logic) as never, implementations as never);
}

function pick<T, R>(
  record: Readonly<Record<string, T>> = {},
  map: (value: T, name: string) => R | undefined,
) {
  const entries = Object.entries(record).map(([name, value]) => [name, map(value, name)] as const);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/**
 * Wrap a guard so that the witness records its use. For a built-in guard (`and`, `not`), the `check` method is wrapped,
 * because XState evaluates that instead.
 */
function witnessedGuard(name: string, guard: Guard, witness: WitnessSlot): Guard {
  if (!("check" in guard)) return witnessed(synchronous(name, guard), witness);
  const check = witnessed(guard.check as (...args: unknown[]) => unknown, witness);
  return Object.assign(() => true, guard, { check });
}

/**
 * Wrap a guard so that it throws if it returns a promise. A promise is truthy, so the guard would otherwise always
 * pass.
 */
function synchronous(name: string, guard: Guard): Guard {
  return (args, params) => {
    const passed: unknown = guard(args, params);
    if (isPromise(unawaited(passed))) throw new TypeError(`guard '${name}' must be synchronous`);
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
