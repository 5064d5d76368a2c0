import { assign } from "xstate";
import type { LogicArgs, MachineLogic } from "../charts/logic.ts";
import { unawaited } from "../kernel/ignoring-rejections.ts";
import type { JsonObject } from "../kernel/json.ts";
import { isPromise } from "../kernel/realm.ts";
import { callWithCopy } from "./conditions.ts";
import { resendLogic, resendTimer } from "./request-retry.ts";
import { type Request, type RequestStage, requestsOfStage } from "./request-stage.ts";
import type { Targets } from "./saga-step.ts";
import type { SagaFailure } from "./saga-types.ts";
import { announce, type SagaEvents } from "./step-events.ts";
import { stepMeta } from "./step-facts.ts";

/**
 * Build the chart state of a request step. The planner gives the step's command an id, and lets only the reply with
 * that id reach the chart.
 */
export function requestState(
  saga: SagaEvents,
  { name: step, request, readOnly, mayRemain, pivot, pauseOn }: RequestStage,
  { succeeded, failed }: Targets,
): JsonObject {
  const canPause = failed === undefined || pivot || pauseOn !== undefined;
  const success = {
    target: succeeded,
    actions: [{ type: "sagaReceive", params: { step } }, ...(canPause ? ["sagaClearError"] : [])],
    ...announce(saga, step, "completed"),
  };
  const fail = (reason: string, pauses: boolean): JsonObject => {
    const actions = [failAction(step, request, reason)];
    if (pauses || failed === undefined) return { target: "paused", reenter: true, actions };
    return { target: failed, actions, ...announce(saga, step, "failed") };
  };
  const rejected = fail("rejected", pauseOn === "any-error");
  const waiting = waitingState(request, success, rejected, fail("timeout", canPause));
  const state = sendingState(request, [], {
    waiting,
    ...(canPause && { paused: { on: waiting.on } }),
  });
  const meta = stepMeta(readOnly, {
    isPivot: pivot,
    mayRemain,
    canPause: canPause || undefined,
    ...(request.retry && { isRetried: true, timeoutMs: request.timeoutMs }),
  });
  return { ...state, meta: { ...(state.meta as JsonObject), ...meta } };
}

/**
 * Build the chart state that compensates a request step.
 *
 * @param passes - transitions that bypass the compensation when the step has nothing to compensate
 */
export function undoRequestState(
  saga: SagaEvents,
  step: string,
  request: Request,
  passes: readonly JsonObject[],
  { succeeded, failed }: Targets & { readonly failed: string },
): JsonObject {
  const success = {
    target: succeeded,
    actions: [{ type: "sagaCompensated", params: { step } }],
    ...announce(saga, step, "compensated"),
  };
  if (request.success === undefined)
    return sendingState(request, passes, { sent: { always: success } });
  const fail = { target: failed, actions: [failAction(step, request, "compensation")] };
  return sendingState(request, passes, { waiting: waitingState(request, success, fail, fail) });
}

/** @param next - the states that follow sending the command, which leads to the first */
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
  request: Request,
  succeed: JsonObject,
  reject: JsonObject,
  timeOut: JsonObject,
): { readonly on: JsonObject; readonly after: JsonObject } {
  const { success = "", failure, timeoutMs, retry } = request;
  return {
    on: { [success]: succeed, ...(failure === undefined ? {} : { [failure]: reject }) },
    after: retry ? resendTimer(request, timeOut) : { [String(timeoutMs)]: timeOut },
  };
}

function failAction(step: string, { service, command }: Request, reason: string): JsonObject {
  return { type: "sagaFailRequest", params: { step, reason, service, command } };
}

/** The logic that only request steps use. */
export function requestLogic(stage: RequestStage): readonly MachineLogic[] {
  const setters = requestsOfStage(stage).map(({ dataField, data }) => [
    dataField,
    assign(({ context }: LogicArgs) => ({
      [dataField]: commandData(stage.name, data && callWithCopy(data, context)),
    })),
  ]);
  const actions = {
    ...Object.fromEntries(setters),
    sagaFailRequest: assign(recordFailure),
    sagaClearError: assign(() => ({ error: null })),
  };
  return [{ actions }, ...requestsOfStage(stage).map(resendLogic)];
}

/** Check that a command's data is not a promise, which would be stored and sent as `{}`. */
function commandData(step: string, data: unknown = {}): unknown {
  if (isPromise(unawaited(data))) throw new TypeError(`data of step '${step}' must be synchronous`);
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
      ...rejectionData(event),
    },
  };
}

/** The field of a failure that keeps the data of a rejecting event or reply, if it has any. */
export function rejectionData({ payload = {} }: LogicArgs["event"]): Pick<SagaFailure, "data"> {
  return Object.keys(payload ?? {}).length === 0 ? {} : { data: payload };
}
