import { assign } from "xstate";
import type { LogicArgs, MachineLogic } from "../charts/logic.ts";
import type { JsonObject } from "../kernel/json.ts";
import { isPromise } from "../kernel/realm.ts";
import { type Request, type RequestStage, requestsOfStage } from "./request-stage.ts";
import { stepEventType } from "./saga-names.ts";

/** The transition targets of a request. */
interface Targets {
  readonly succeeded: string;
  readonly failed: string;
}

/**
 * Build the chart state of a request step. The planner gives the step's command an id, and lets only the reply with
 * that id reach the chart.
 */
export function requestState(
  saga: string,
  { name: step, request, readOnly }: RequestStage,
  { succeeded, failed }: Targets,
): JsonObject {
  const announce = (what: string) => ({ publish: { type: stepEventType(saga, step, what) } });
  const success = {
    target: succeeded,
    actions: [{ type: "sagaReceive", params: { step } }],
    meta: announce("completed"),
  };
  const fail = (reason: string) => ({
    target: failed,
    actions: [failAction(step, request, reason)],
    meta: announce("failed"),
  });
  const state = sendingState(request, [], {
    waiting: waitingState(request, success, fail("rejected"), fail("timeout")),
  });
  return readOnly ? { ...state, meta: { ...(state.meta as JsonObject), readOnly } } : state;
}

/**
 * Build the chart state that compensates a request step.
 *
 * @param passes - transitions that bypass the compensation when the step has nothing to compensate
 */
export function undoRequestState(
  saga: string,
  step: string,
  request: Request,
  passes: readonly JsonObject[],
  { succeeded, failed }: Targets,
): JsonObject {
  const success = {
    target: succeeded,
    actions: [{ type: "sagaCompensated", params: { step } }],
    meta: { publish: { type: stepEventType(saga, step, "compensated") } },
  };
  if (request.success === undefined)
    return sendingState(request, passes, { sent: { always: success } });
  const fail = { target: failed, actions: [failAction(step, request, "compensation")] };
  return sendingState(request, passes, { waiting: waitingState(request, success, fail, fail) });
}

/** @param next - the single state that follows sending the command */
function sendingState(
  request: Request,
  passes: readonly JsonObject[],
  next: JsonObject,
): JsonObject {
  const { service, command, success, failure, dataField } = request;
  const [target = ""] = Object.keys(next);
  const send = {
    target,
    actions: [dataField],
    meta: { publish: { type: command, dataFrom: dataField } },
  };
  const replies = {
    ...(success === undefined ? {} : { success }),
    ...(failure === undefined ? {} : { failure }),
  };
  return {
    meta: { sagaRequest: { service, command, ...replies } },
    initial: "sending",
    states: { sending: { always: [...passes, send] }, ...next },
  };
}

function waitingState(
  { success = "", failure, timeoutMs }: Request,
  succeed: JsonObject,
  reject: JsonObject,
  timeOut: JsonObject,
): JsonObject {
  return {
    on: { [success]: succeed, ...(failure === undefined ? {} : { [failure]: reject }) },
    after: { [String(timeoutMs)]: timeOut },
  };
}

function failAction(step: string, { service, command }: Request, reason: string): JsonObject {
  return { type: "sagaFailRequest", params: { step, reason, service, command } };
}

/** The logic that only request steps use. */
export function requestLogic(stage: RequestStage): MachineLogic {
  const setters = requestsOfStage(stage).map(({ dataField, data }) => [
    dataField,
    assign(({ context }: LogicArgs) => ({
      [dataField]: commandData(stage.name, data?.({ context })),
    })),
  ]);
  return { actions: { ...Object.fromEntries(setters), sagaFailRequest: assign(recordFailure) } };
}

/** Check that a command's data is not a promise, which would be stored and sent as `{}`. */
function commandData(step: string, data: unknown = {}): unknown {
  if (isPromise(data)) throw new TypeError(`data of step '${step}' must be synchronous`);
  return data;
}

function recordFailure(
  { event }: LogicArgs,
  { step, reason, service, command }: Readonly<Record<string, string>>,
): object {
  if (event.type.startsWith("xstate.")) {
    const message = `${service} did not reply to '${command}' in time`;
    return { error: { step, reason, type: "TimeoutError", message } };
  }
  const { message, code } = event.payload ?? {};
  const detail = typeof message === "string" ? `: ${message}` : "";
  return {
    error: {
      step,
      reason,
      type: "Rejected",
      message: `${service} replied '${event.type}' to '${command}'${detail}`,
      ...(typeof code === "string" || typeof code === "number" ? { code: String(code) } : {}),
    },
  };
}
