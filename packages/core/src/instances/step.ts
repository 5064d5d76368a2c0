import type { AnyActorScope, AnyMachineSnapshot } from "xstate";
import type { CompiledMachine } from "../charts/compile-chart.ts";
import { cloneJson, type JsonObject, type JsonValue } from "../kernel/json.ts";
import { isError } from "../kernel/realm.ts";
import { instanceIdOf } from "./actors/instance-id.ts";
import { stepInSendOrder } from "./actors/sent-events.ts";
import { stepTree } from "./actors/step-tree.ts";
import type { TreeSnapshot } from "./actors/tree-snapshot.ts";
import { withAddedContext } from "./added-context.ts";
import { stepCancelling } from "./cancel-saga.ts";
import { stepCacheOf } from "./configuration.ts";
import { deferredEventsOf, forChart, stepDeferring } from "./deferred-events.ts";
import { StepFailedError, type StepFailure } from "./errors.ts";
import { interpretStep, restore } from "./interpret-step.ts";
import { chartEventName, type EngineEvent, type MachineEvent } from "./machine-events.ts";
import { copyContext, replay } from "./step-plan.ts";
import type { StepPlan } from "./step-plan-types.ts";
import { INIT_EVENT } from "./step-record.ts";
import type { StepResult } from "./step-result.ts";

const ENDLESS_LOOP = /^Infinite loop detected/;
/** Maximum cached plans per configuration, so that arbitrary event types cannot grow the cache without bound. */
const PLANS_MAX = 200;

/**
 * The first step of an instance: enter the initial states. `input` is stored in `context.input` if the chart declares
 * that field, and is otherwise ignored. An XState machine receives it as its `input`.
 *
 * @param subject - makes the `self.id` of an XState machine unique
 * @throws {StepFailedError} as `stepInstance` does
 */
export function startInstance(
  machine: CompiledMachine,
  input?: JsonValue,
  subject?: string,
): StepResult {
  const { interpreter, initialContext, tree } = machine.internals;
  const cache = stepCacheOf(machine);
  const copy = input === undefined ? undefined : cloneJson(input);
  const event: EngineEvent & { input?: JsonValue } = {
    type: INIT_EVENT,
    ...(copy === undefined ? {} : { input: copy }),
  };
  return wrapStepErrors(machine, event, () => {
    if (tree !== undefined) {
      const id = subject === undefined ? undefined : instanceIdOf(machine.id, subject);
      return stepTree(machine, tree, undefined, event, id);
    }
    if (cache.start !== undefined) {
      const context = initialContext(copy) as JsonObject;
      return replay(machine, cache.start, { context, event });
    }
    const { result, plan } = interpretStep(machine, cache, event, event, (scope) => {
      const next = interpreter.getInitialSnapshot(scope, copy);
      if (next.status === "error") throw next.error;
      return next;
    });
    if (plan !== undefined) cache.start = plan;
    return result;
  });
}

/**
 * Compute one step of an instance. Pure: it mutates nothing, runs no service and reads no clock, so the same machine,
 * snapshot, event and `engineNow()` give the same result. A finished instance ignores the event and is returned
 * unchanged.
 *
 * @throws {StepFailedError} if a guard, assigner or delay throws, if the chart does not handle a service's failure, or
 *   if the chart does not stabilize within its limit of microsteps
 */
export function stepInstance(
  machine: CompiledMachine,
  stored: JsonValue,
  event: MachineEvent,
): StepResult {
  const snapshot = withAddedContext(stored, machine.internals.addedFields);
  if (machine.internals.tree !== undefined)
    return stepInSendOrder(machine, snapshot, event, stepChart);
  return stepCancelling(machine, snapshot, event, stepChart) ?? stepChart(machine, snapshot, event);
}

function stepChart(machine: CompiledMachine, snapshot: JsonValue, event: MachineEvent): StepResult {
  return machine.internals.deferrals.size === 0 && deferredEventsOf(snapshot).length === 0
    ? stepOnce(machine, snapshot, event)
    : stepDeferring(machine, snapshot, event, stepOnce);
}

function stepOnce(machine: CompiledMachine, snapshot: JsonValue, given: MachineEvent): StepResult {
  const event = forChart(given);
  return wrapStepErrors(machine, event, () => {
    const { tree } = machine.internals;
    if (tree !== undefined)
      return stepTree(machine, tree, snapshot as unknown as TreeSnapshot, event);
    const cache = stepCacheOf(machine);
    const { context } = snapshot as { readonly context: JsonObject };
    const known = cache.find(snapshot)?.plans.get(event.type);
    if (known !== undefined) {
      return replay(machine, known, { context, event });
    }
    const eventCopy = cloneJson(event as MachineEvent & JsonObject);
    let plans: Map<string, StepPlan> | undefined;
    const transition = (scope: AnyActorScope): AnyMachineSnapshot => {
      const { restored, from } = restore(machine, cache, snapshot, copyContext(context), scope);
      plans = from.plans;
      if (restored.status !== "active") return restored;
      const next = machine.internals.interpreter.transition(restored, eventCopy, scope);
      if (next.status === "error") {
        throw stepFailed(machine, event, "unhandled_service_error", next.error);
      }
      return next;
    };
    const { result, plan } = interpretStep(machine, cache, event, eventCopy, transition, context);
    if (plan !== undefined && plans !== undefined && plans.size < PLANS_MAX) {
      plans.set(event.type, plan);
    }
    return result;
  });
}

/** Run a step, wrapping any error in a `StepFailedError`. */
function wrapStepErrors(
  machine: CompiledMachine,
  event: EngineEvent,
  step: () => StepResult,
): StepResult {
  try {
    return step();
  } catch (error) {
    if (error instanceof StepFailedError) throw error;
    throw stepFailed(machine, event, reasonOf(error), error);
  }
}

function stepFailed(
  { id, internals }: CompiledMachine,
  event: EngineEvent,
  reason: StepFailure,
  cause: unknown,
): StepFailedError {
  return new StepFailedError(id, chartEventName(event.type, internals.timers), reason, cause);
}

function reasonOf(error: unknown): StepFailure {
  return isError(error) && ENDLESS_LOOP.test(error.message) ? "endless_loop" : "threw";
}
