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
import { announce, triggeringEventOf } from "./step-plan.ts";
import type { ContextOperation } from "./step-plan-types.ts";
import type { PlannedEffect, PlannedTimer, Publication } from "./step-result.ts";

/** The accumulated results of one step. Filled in while XState runs; nothing in it is executed. */
export interface StepRecord {
  readonly machine: CompiledMachine;
  /** The original event. */
  readonly event: EngineEvent;
  /** The copy of the event that XState and the logic receive, and that logic may mutate. */
  readonly eventCopy: object;
  readonly transitions: TakenTransition[];
  readonly entered: string[];
  readonly exited: string[];
  readonly publications: Publication[];
  readonly effects: PlannedEffect[];
  readonly stoppedEffects: Set<string>;
  readonly timers: Map<string, PlannedTimer>;
  readonly stoppedTimers: Set<string>;
  actionCount: number;
  /**
   * Whether the initial microstep has yet to be ended. XState reports the end of every microstep except the initial
   * one.
   */
  isInitialOpen: boolean;
  readonly announcedTransitions: GraphPublication[];
  readonly announcedStates: MarkedState[];
  /** The operations that read or changed the context, each assign with the event it saw. */
  readonly acts: ContextOperation[];
  /** The event that XState was processing when it planned each effect. */
  readonly triggers: Map<PlannedEffect, object>;
  /** Whether the step ran logic, such as a guard, whose result may differ next time. Such a step cannot be cached. */
  hasDecided: boolean;
}

/** The type of XState's initial event. */
export const INIT_EVENT = "xstate.init";

/** An empty record for one step of `machine`. `eventCopy` is the copy of `event` that XState receives. */
export function createStepRecord(
  machine: CompiledMachine,
  event: EngineEvent,
  eventCopy: object,
): StepRecord {
  return {
    machine,
    event,
    eventCopy,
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
    triggers: new Map(),
    hasDecided: false,
  };
}

/** Create a `Witness` that notes in `record` each assign that runs, and whether any logic made a decision. */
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
 * Record one action that XState asks to execute.
 *
 * @throws {TypeError} if the action cannot be made durable, such as `sendTo`, an inline function or a delayed raise
 *   without an id
 */
export function recordAction(record: StepRecord, action: ExecutedAction): void {
  const mark = markOf(action.exec);
  if (mark === undefined) recordWork(record, action);
  else recordMark(record, mark, action.info.context);
}

function recordWork(record: StepRecord, action: ExecutedAction): void {
  switch (action.type) {
    case "xstate.spawnChild":
      recordEffect(record, action, planInvoke(record.machine, action, triggerOf(record, action)));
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
        planAction(record.machine, action, record.actionCount, triggerOf(record, action)),
      );
      record.actionCount += 1;
  }
}

/** An action's triggering event: the step's original event, or an internal event raised during the step. */
function triggerOf(record: StepRecord, { info }: ExecutedAction): MachineEvent {
  return triggeringEventOf(
    record.machine,
    isOwnEvent(record, info.event) ? record.event : info.event,
  );
}

/**
 * Whether `event` is the event that started the step, as opposed to one raised during it. XState creates the initial
 * event itself, so the initial event is matched by type.
 */
export function isOwnEvent({ eventCopy }: StepRecord, event: object | undefined): boolean {
  return event === eventCopy || (event as { type?: unknown } | undefined)?.type === INIT_EVENT;
}

function recordEffect(record: StepRecord, { info }: ExecutedAction, effect: PlannedEffect): void {
  record.effects.push(effect);
  record.triggers.set(effect, info.event);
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

/**
 * Record that a service must be stopped. A service planned in this same step is removed from the plan instead, and a
 * service that has just finished needs no stop.
 */
function stopEffect(record: StepRecord, params: unknown): void {
  const ref = (params as { readonly id?: string } | undefined)?.id;
  if (ref === undefined) return;
  const planned = record.effects.findIndex(
    (effect) => effect.kind === "invoke" && effect.ref === ref,
  );
  if (planned >= 0) record.effects.splice(planned, 1);
  else if (ref !== record.event.actorId) record.stoppedEffects.add(ref);
}

/**
 * Record a delayed `raise` as a timer. Undelayed raises need no record, because XState consumes them inside the
 * macrostep. XState treats a non-numeric delay as no delay, so an `after` event is planned as a timer even without a
 * delay.
 */
function recordRaise(record: StepRecord, params: RaiseParams): void {
  const declared = record.machine.internals.timers.get(params.event.type);
  if (params.delay !== undefined || declared !== undefined) {
    const timer = planTimer(params, declared);
    record.timers.delete(timer.ref);
    record.timers.set(timer.ref, timer);
  }
}

/** Record that a timer must be cancelled. A timer planned in this same step is removed from the plan instead. */
export function stopTimer(record: StepRecord, ref: string): void {
  if (!record.timers.delete(ref)) record.stoppedTimers.add(ref);
}

/**
 * At the end of a microstep, record the publications of its transitions, then those of the states it entered, sorted by
 * id.
 */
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

/**
 * A finishing machine runs its states' exit actions last, although the states stay active. Remove those exits from the
 * record.
 */
export function dropFinalExits(record: StepRecord, activeStates: number): void {
  record.exited.length = Math.max(0, record.exited.length - activeStates);
}
