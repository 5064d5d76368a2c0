import type { AnyActorScope, AnyMachineSnapshot, StateValue } from "xstate";
import type { CompiledMachine } from "../charts/compile-chart.ts";
import type { JsonObject, JsonValue } from "../kernel/json.ts";
import { shareJson } from "../kernel/share-json.ts";
import { toJsonValue } from "../kernel/to-json-value.ts";
import { leafPaths, type StateNodeFacts, type StepCache, snapshotOf } from "./configuration.ts";
import type { EngineEvent } from "./machine-events.ts";
import type { ExecutedAction } from "./plan-actions.ts";
import { arePure, refuseSpawn } from "./step-plan.ts";
import type { Configuration, ConfigurationParts, StepPlan } from "./step-plan-types.ts";
import {
  createStepRecord,
  dropFinalExits,
  endMicrostep,
  isOwnEvent,
  recordAction,
  type StepRecord,
  witnessOf,
} from "./step-record.ts";
import type { StepResult } from "./step-result.ts";

/**
 * The result of a step run by XState, plus a reusable plan if its control flow depends only on the configuration and
 * event type.
 */
export interface InterpretedStep {
  readonly result: StepResult;
  readonly plan: StepPlan | undefined;
}

/**
 * Run a step in XState and record its result.
 *
 * @param eventCopy - the copy of the event that XState receives
 * @param before - the context before the step, whose unchanged results the new one shares if it is frozen
 * @throws any error from the chart's logic
 */
export function interpretStep(
  machine: CompiledMachine,
  cache: StepCache,
  event: EngineEvent,
  eventCopy: object,
  transition: (scope: AnyActorScope) => AnyMachineSnapshot,
  before: JsonObject = {},
): InterpretedStep {
  const record = createStepRecord(machine, event, eventCopy);
  const slot = machine.internals.witness;
  const outer = slot.current;
  slot.current = witnessOf(record);
  try {
    const next = transition(actorScope(machine, record));
    endMicrostep(record, next.context);
    return conclude(cache, next, record, Object.isFrozen(before) ? before : {});
  } finally {
    slot.current = outer;
  }
}

/**
 * Restore an XState snapshot and look up its configuration. The context is attached afterwards, because XState would
 * treat any part of it that looks like an actor reference as one.
 */
export function restore(
  { internals }: CompiledMachine,
  cache: StepCache,
  snapshot: JsonValue,
  context: object,
  scope: AnyActorScope,
): { readonly restored: AnyMachineSnapshot; readonly from: Configuration } {
  const bare = { ...(snapshot as JsonObject), context: {} };
  const make = () => internals.interpreter.restoreSnapshot(bare as never, scope);
  const known = cache.find(snapshot);
  const restored = (known?.restored as AnyMachineSnapshot | undefined) ?? make();
  const from = known ?? cache.intern(snapshot as unknown as ConfigurationParts, factsOf(restored));
  from.restored = restored;
  return { restored: { ...restored, context } as AnyMachineSnapshot, from };
}

/** An actor scope for XState in which nothing is executed, deferred or started. */
function actorScope(machine: CompiledMachine, record: StepRecord): AnyActorScope {
  const { self } = machine.internals;
  const system = Object.create(self.system);
  system._sendInspectionEvent = (inspected: InspectedMicrostep) => {
    if (inspected.type === "@xstate.microstep") endMicrostep(record, inspected.snapshot.context);
  };
  return {
    self,
    id: machine.id,
    sessionId: "",
    logger: ignore,
    defer: refuseSpawn,
    emit: ignore,
    system,
    stopChild: ignore,
    actionExecutor: (action) => recordAction(record, action as unknown as ExecutedAction),
  };
}

interface InspectedMicrostep {
  readonly type: string;
  readonly snapshot: AnyMachineSnapshot;
}

function ignore(): void {}

function conclude(
  cache: StepCache,
  next: AnyMachineSnapshot,
  record: StepRecord,
  known: JsonObject,
): InterpretedStep {
  const nodes = next._nodes as readonly StateNodeFacts[];
  if (next.status === "done") dropFinalExits(record, nodes.length - 1);
  const context = shareJson(next.context, known);
  const configuration = cache.intern(partsOf(next), factsOf(next));
  const result: StepResult = {
    snapshot: snapshotOf(configuration, context),
    status: next.status === "done" ? "done" : "active",
    states: configuration.states,
    tags: configuration.tags,
    context,
    transitions: record.transitions,
    entered: record.entered,
    exited: record.exited,
    effects: record.effects,
    stoppedEffects: [...record.stoppedEffects],
    timers: [...record.timers.values()],
    stoppedTimers: [...record.stoppedTimers],
    publications: record.publications,
  };
  return { result, plan: record.hasDecided ? undefined : planOf(record, configuration, result) };
}

/**
 * The facts are cached by the stored value, so they must follow from it. XState's nodes can include two exclusive states,
 * after a transition to both a parallel state's history and a state in one of its regions.
 */
function factsOf({ _nodes, value }: AnyMachineSnapshot) {
  return () => {
    const nodes = _nodes.filter(({ path }) => hasPath(value, path));
    return {
      states: Object.freeze(leafPaths(nodes as readonly StateNodeFacts[])),
      tags: Object.freeze([...new Set(nodes.flatMap(({ tags }) => tags))].sort()),
    };
  };
}

function hasPath(value: StateValue | undefined, [key, ...rest]: readonly string[]): boolean {
  if (value === undefined) return false;
  if (key === undefined) return true;
  return typeof value === "string" ? value === key : hasPath(value[key], rest);
}

function planOf(record: StepRecord, next: Configuration, result: StepResult): StepPlan {
  const isOwn = (event: object | undefined) => isOwnEvent(record, event);
  const acts = record.acts.map((act) => {
    if (act.kind === "announce" || !isOwn(act.event)) return act;
    const { event: _own, ...withoutEvent } = act;
    return withoutEvent;
  });
  return {
    acts,
    next,
    transitions: Object.freeze([...result.transitions]),
    entered: Object.freeze([...result.entered]),
    exited: Object.freeze([...result.exited]),
    effects: result.effects.map((effect) => ({
      effect,
      usesStepEvent: isOwn(record.triggers.get(effect)),
    })),
    stoppedEffects: Object.freeze([...result.stoppedEffects]),
    timers: Object.freeze([...result.timers]),
    stoppedTimers: Object.freeze([...result.stoppedTimers]),
    isPure: arePure(acts),
  };
}

/**
 * Extract exactly the fields that XState's `restoreSnapshot` reads. XState's `getPersistedSnapshot` is not used,
 * because its result includes undefined values, which JSON cannot hold.
 */
function partsOf(next: AnyMachineSnapshot): ConfigurationParts {
  const actors = Object.entries(next.children as Record<string, { readonly src: string }>);
  const children = actors.map(([ref, { src }]) => [ref, { src, snapshot: { status: "active" } }]);
  const history = Object.entries(next.historyValue as Record<string, readonly StateNodeFacts[]>);
  return {
    status: next.status,
    value: next.value as JsonValue,
    children: Object.fromEntries(children),
    historyValue: Object.fromEntries(history.map(([id, nodes]) => [id, nodes.map(idOnly)])),
    ...(next.output === undefined ? {} : { output: toJsonValue(next.output) }),
  };
}

function idOnly({ id }: StateNodeFacts): JsonObject {
  return { id };
}
