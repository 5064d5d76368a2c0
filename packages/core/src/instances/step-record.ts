import type { CompiledMachine } from "../charts/compile-chart.ts";
import type { GraphPublication } from "../charts/graph.ts";
import { type Mark, type MarkedState, markOf, type TakenTransition } from "../charts/markers.ts";
import type { Witness } from "../charts/witness.ts";
import type { JsonObject } from "../kernel/json.ts";
import { toJsonValue } from "../kernel/to-json-value.ts";
import type { EngineEvent, MachineEvent } from "./machine-events.ts";
import {
  type ExecutedAction,
  planAction,
  planInvoke,
  planTimer,
  type RaiseParams,
} from "./plan-actions.ts";
import { announce, leadOf } from "./step-plan.ts";
import type { Act } from "./step-plan-types.ts";
import type { PlannedEffect, PlannedTimer, Publication } from "./step-result.ts";

/** What one step has come to so far. Filled while XState runs; nothing in it is executed. */
export interface StepRecord {
  readonly machine: CompiledMachine;
  /** As it was given. */
  readonly event: EngineEvent;
  /** The copy of it that XState and the logic see, which logic may change. */
  readonly told: object;
  readonly transitions: TakenTransition[];
  readonly entered: string[];
  readonly exited: string[];
  readonly publications: Publication[];
  readonly effects: PlannedEffect[];
  readonly stoppedEffects: Set<string>;
  readonly timers: Map<string, PlannedTimer>;
  readonly stoppedTimers: Set<string>;
  actionCount: number;
  /** XState reports the end of each microstep but the initial one. */
  isInitialOpen: boolean;
  readonly announcedTransitions: GraphPublication[];
  readonly announcedStates: MarkedState[];
  /** What read or changed the context; each assign with the event it saw. */
  readonly acts: Act[];
  /** By effect: the event that XState was taking. */
  readonly leads: Map<PlannedEffect, object>;
  /** Logic was asked that may answer otherwise the next time. */
  hasDecided: boolean;
}

/** Type of the event XState starts a machine with. */
export const INIT_EVENT = "xstate.init";

/** An empty record for one step of `machine` on `event`, a copy of which XState is told. */
export function createStepRecord(
  machine: CompiledMachine,
  event: EngineEvent,
  told: object,
): StepRecord {
  return {
    machine,
    event,
    told,
    transitions: [],
    entered: [],
    exited: [],
    publications: [],
    effects: [],
    stoppedEffects: new Set(),
    timers: new Map(),
    stoppedTimers: new Set(),
    actionCount: 0,
    isInitialOpen: event.type === INIT_EVENT,
    announcedTransitions: [],
    announcedStates: [],
    acts: [],
    leads: new Map(),
    hasDecided: false,
  };
}

/** Has a record hear of the logic that XState comes past. */
export function witnessOf(record: StepRecord): Witness {
  return {
    assigned(action, params, event) {
      record.acts.push({ kind: "assign", action, params, event });
    },
    decided() {
      record.hasDecided = true;
    },
  };
}

/**
 * Take down one action that XState wants executed.
 *
 * @throws {TypeError} if it has no durable meaning: `sendTo`, an inline function, a delayed raise without id …
 */
export function recordAction(record: StepRecord, action: ExecutedAction): void {
  const mark = markOf(action.exec);
  if (mark === undefined) recordWork(record, action);
  else recordMark(record, mark, action.info.context);
}

function recordWork(record: StepRecord, action: ExecutedAction): void {
  switch (action.type) {
    case "xstate.spawnChild":
      recordEffect(record, action, planInvoke(record.machine, action, leadTo(record, action)));
      return;
    case "xstate.stopChild":
      stopEffect(record, action.params);
      return;
    case "xstate.raise":
      recordRaise(record, action.params as RaiseParams);
      return;
    case "xstate.cancel":
      stopTimer(record, String((action.params as { sendId: unknown }).sendId));
      return;
    default:
      recordEffect(
        record,
        action,
        planAction(record.machine, action, record.actionCount, leadTo(record, action)),
      );
      record.actionCount += 1;
  }
}

/** What led to an action: the step's own event, as it was given, or what XState made of it meanwhile. */
function leadTo(record: StepRecord, { info }: ExecutedAction): MachineEvent {
  return leadOf(record.machine, isOwnEvent(record, info.event) ? record.event : info.event);
}

/** Whether it is the event of the step; XState makes that of a start by itself. */
export function isOwnEvent({ told }: StepRecord, event: object | undefined): boolean {
  return event === told || (event as { type?: unknown } | undefined)?.type === INIT_EVENT;
}

function recordEffect(record: StepRecord, { info }: ExecutedAction, effect: PlannedEffect): void {
  record.effects.push(effect);
  record.leads.set(effect, info.event);
}

function recordMark(record: StepRecord, mark: Mark, context: object): void {
  if (record.isInitialOpen && mark.kind !== "entered") {
    record.isInitialOpen = false;
    endMicrostep(record, context);
  }
  if (mark.kind === "taken") {
    record.transitions.push(mark.transition);
    if (mark.publishes !== undefined) record.announcedTransitions.push(mark.publishes);
    return;
  }
  const { path, publishes } = mark.state;
  if (path !== "") (mark.kind === "entered" ? record.entered : record.exited).push(path);
  if (mark.kind === "entered" && publishes !== undefined) record.announcedStates.push(mark.state);
}

/** A service that was planned in this same step is simply not run; one that has just ended needs no stop. */
function stopEffect(record: StepRecord, params: unknown): void {
  const ref = (params as { readonly id?: string } | undefined)?.id;
  if (ref === undefined) return;
  const planned = record.effects.findIndex(
    (effect) => effect.kind === "invoke" && effect.ref === ref,
  );
  if (planned >= 0) record.effects.splice(planned, 1);
  else if (ref !== record.event.actorId) record.stoppedEffects.add(ref);
}

/** XState consumes undelayed raises inside the macrostep, and treats a delay that is no number as none. */
function recordRaise(record: StepRecord, params: RaiseParams): void {
  const declared = record.machine.internals.timers.get(params.event.type);
  if (params.delay !== undefined || declared !== undefined) {
    const timer = planTimer(params, declared);
    record.timers.delete(timer.ref);
    record.timers.set(timer.ref, timer);
  }
}

/** A timer that was set in this same step is simply not set. */
export function stopTimer(record: StepRecord, ref: string): void {
  if (!record.timers.delete(ref)) record.stoppedTimers.add(ref);
}

/** A microstep has ended with this context: announce its transitions, then the states it entered, sorted by id. */
export function endMicrostep(record: StepRecord, context: object): void {
  const { announcedTransitions, announcedStates, machine } = record;
  if (announcedTransitions.length + announcedStates.length === 0) return;
  const announced = {
    transitions: announcedTransitions.splice(0),
    states: announcedStates.splice(0).sort((one, other) => (one.id < other.id ? -1 : 1)),
  };
  record.acts.push({ kind: "announce", announced });
  const json = () => toJsonValue(context) as JsonObject;
  record.publications.push(...announce(machine, announced, context, json));
}

/** A machine that ends runs the exit actions of its states last, although they stay active: take those back. */
export function forgetFinalExits(record: StepRecord, activeStates: number): void {
  record.exited.length = Math.max(0, record.exited.length - activeStates);
}
