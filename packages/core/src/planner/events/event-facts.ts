import { isDeepStrictEqual } from "node:util";
import type { CompiledMachine } from "../../charts/compile-chart.ts";
import { isDeferred } from "../../charts/deferrals.ts";
import { eventOutlookOf } from "../../charts/event-outlook.ts";
import { matchesEvent } from "../../charts/matches-event.ts";
import { CANCEL_EVENT, isCancelOrUndo, START_EVENT } from "../../envelope/event-names.ts";
import { hasOpenCall, hasTimer } from "../../instances/active-work.ts";
import { snapshotContext } from "../../instances/context-diff.ts";
import { DEFERRED_MAX, deferredEventsOf } from "../../instances/deferred-events.ts";
import type { MachineEvent } from "../../instances/machine-events.ts";
import type { StepResult } from "../../instances/step-result.ts";
import { isJsonObject } from "../../kernel/json.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { sagaOfMachine } from "../../sagas/saga-model.ts";
import type { ChartResponse, EventFacts } from "./decide-event.ts";

/** An instance's status, active states and snapshot at one point in time. */
export type Position = Pick<InstanceRecord, "status" | "states" | "snapshot">;

/** The facts that follow from the chart and the instance alone. */
export type ChartFacts = Omit<EventFacts, "isOptedOut" | "isRepeat" | "hasId" | "mayKeep">;

/**
 * What the current states have done with an event.
 *
 * @param before - undefined if the step creates the instance
 */
export function responseOf(
  machine: CompiledMachine,
  before: Position | undefined,
  event: MachineEvent,
  step: StepResult,
): ChartResponse {
  const { type } = event;
  // XState ignores an actor's event that no state takes, and a saga ignores a cancellation only if it is compensating anyway.
  if (event.address !== undefined || (isCancelOrUndo(type) && sagaOfMachine(machine)))
    return "takes";
  if (before === undefined && (type === START_EVENT || type === machine.logic.startEvent))
    return "takes";
  if (isTaken(step, type)) return before && changesNothing(before, step) ? "rejects" : "takes";
  const { states } = before ?? step;
  const isDeclared = isDeferred(machine.internals.deferrals, states, type);
  if (isDeclared && (isFull(before) || deferredEventsOf(step.snapshot).includes(event)))
    return "defers";
  // A cancellation that a guard refuses must not look like one that succeeded.
  const isGuarded = eventOutlookOf(machine.chart, states, type).hasTransition;
  return isGuarded && type !== CANCEL_EVENT ? "rejects" : "none";
}

/** @param before - undefined if the instance does not exist */
export function chartFactsOf(
  machine: CompiledMachine,
  before: Position | undefined,
  { type, payload }: MachineEvent,
  response: ChartResponse,
): ChartFacts {
  const isRunning = before?.status === "active";
  const outlook = isRunning ? eventOutlookOf(machine.chart, before.states, type) : undefined;
  const isCancellation = isCancelOrUndo(type);
  const hasData = isJsonObject(payload) ? Object.keys(payload).length > 0 : payload !== undefined;
  return {
    instance: before === undefined ? "missing" : isRunning ? "running" : "ended",
    response,
    isFull: isFull(before),
    isEarly: before === undefined || outlook?.isTakenLater === true,
    onlyRestoresState:
      isRunning &&
      outlook?.onlyRestoresState === true &&
      !isCancellation &&
      !hasOpenCall(machine, before.snapshot) &&
      !hasTimer(machine, before),
    hasContent: hasData || isCancellation,
  };
}

function isFull(instance: Position | undefined): boolean {
  return deferredEventsOf(instance?.snapshot ?? null).length >= DEFERRED_MAX;
}

function isTaken({ transitions }: StepResult, type: string): boolean {
  // The transitions of XState's own `xstate.route` event are recorded under other names.
  if (type.startsWith("xstate.")) return transitions.length > 0;
  return transitions.some((one) => one.event !== "" && matchesEvent(type, one.event));
}

function changesNothing({ snapshot }: Position, step: StepResult): boolean {
  return (
    step.transitions.every(({ to, actions }) => to.length + actions.length === 0) &&
    step.effects.length + step.publications.length === 0 &&
    step.childEvents === undefined &&
    isDeepStrictEqual(snapshotContext(snapshot), snapshotContext(step.snapshot))
  );
}
