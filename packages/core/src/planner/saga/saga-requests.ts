import type { Publication, StepResult } from "../../instances/step-result.ts";
import { engineNow } from "../../kernel/engine-time.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import type { UnknownOutcome } from "../../ledger/outcome-reports.ts";
import { findStepCall, ownUndoOf, reusedKeysOf, stepCallsOf } from "../../ports/saga-snapshot.ts";
import { type ChartRequest, requestsOf } from "../../sagas/chart-requests.ts";
import {
  buildRequestId,
  DEADLINE,
  derivedUuid,
  REQUEST_ID,
  RESENT,
  undoAttributes,
} from "../../sagas/request-id.ts";
import { findStep } from "../../sagas/saga-model.ts";
import { hasResult } from "../../sagas/saga-state.ts";
import { SLEEP_MAX_MS } from "../../sagas/wake-time.ts";
import type { MachineRuntime } from "../machines/machine-runtime.ts";
import type { PlanEnvironment } from "../plan-environment.ts";
import { type CallFacts, newStepCall } from "./saga-calls.ts";

/** An event to publish. If it is a saga's command, `attributes` holds its request attributes. */
export interface OutgoingEvent extends Publication {
  readonly attributes?: Readonly<Record<string, string>>;
}

/** The events that a step sends, and its updated snapshot. */
export interface TrackedRequests {
  /** The step's snapshot, with each command's request id recorded in `stepCalls`. */
  readonly snapshot: JsonValue;
  readonly outgoing: readonly OutgoingEvent[];
}

/**
 * The operator events that put an instance into a state without entering it, and repeat that state's calls: a rewind
 * uses new idempotency keys, and a resume uses the same ones.
 */
const REWIND = "operator.rewind";
const RESUME = "operator.resume";

/**
 * Give the commands of a step their ids.
 *
 * @param tracked - the step's snapshot as `trackCalls` returned it
 */
export function trackRequests(
  env: PlanEnvironment,
  { machineId, compiled, saga }: MachineRuntime,
  subject: string,
  step: StepResult,
  tracked: JsonValue,
  { kind, event, ...facts }: CallFacts & { readonly kind: string; readonly event: string },
): TrackedRequests {
  const requests = requestsOf(compiled.chart);
  if (requests.length === 0) return { snapshot: tracked, outgoing: step.publications };
  const calls = { ...stepCallsOf(tracked) };
  const answered = answeredRequest(requests, step);
  const sent = answered && findStepCall(tracked, answered.step);
  if (answered !== undefined && sent !== undefined) {
    const { step: name, isCompensation, failure } = answered;
    if (kind === "command")
      calls[name] = { ...sent, [isCompensation ? "compensationReply" : "reply"]: "operator" };
    else if (!isCompensation && event === failure) calls[name] = { ...sent, reply: "failure" };
  }
  const recordRequest = (name: string): string => {
    const { run } = facts;
    const call = newStepCall(facts, findStepCall(tracked, name));
    const life = run && (facts.keyTag ?? run.origin);
    const unique =
      life === undefined
        ? env.newId()
        : derivedUuid([machineId, subject, name, life, call.revision]);
    const requestId = reusedKeysOf(run, name)?.[0] ?? buildRequestId(machineId, name, unique);
    calls[name] = { ...call, requestId };
    return requestId;
  };
  const repeated = event === REWIND || event === RESUME ? awaitedCommands(requests, step) : [];
  const outgoing = [...step.publications, ...repeated].map((publication): OutgoingEvent => {
    const request = requests.find(({ dataField }) => dataField === publication.dataFrom);
    if (request === undefined) return publication;
    const { step: name, isCompensation } = request;
    const declared = saga && findStep(saga, name);
    const isResent = event !== REWIND && declared && !step.entered.includes(declared.state);
    const kept =
      isCompensation || isResent || event === RESUME ? calls[name]?.requestId : undefined;
    const isUnanswered = isResent && calls[name]?.reply === undefined;
    if (isResent && !isCompensation && calls[name] !== undefined) {
      const { reply: _outdated, ...open } = calls[name];
      calls[name] = open;
    }
    const requestId = kept ?? recordRequest(name);
    const attributes = isCompensation
      ? undoAttributes(requestId, ownUndoOf(facts.run, requestId))
      : {
          [REQUEST_ID]: requestId,
          ...(isUnanswered && { [RESENT]: "true" }),
          ...(!declared?.isAfterPivot && deadlineOf(request, step)),
        };
    return { ...publication, attributes };
  });
  if (Object.keys(calls).length === 0) return { snapshot: tracked, outgoing };
  return { snapshot: { ...(tracked as JsonObject), stepCalls: calls }, outgoing };
}

/** Compensations, and commands after the pivot, have no deadline: they are wanted however late they arrive. */
function deadlineOf(
  { waiting }: ChartRequest,
  { timers }: StepResult,
): OutgoingEvent["attributes"] {
  const timer = timers.find(({ state }) => state === waiting);
  return (
    timer && {
      [DEADLINE]: new Date(engineNow() + Math.min(timer.delayMs, SLEEP_MAX_MS)).toISOString(),
    }
  );
}

/** Whether a step takes a reply as the result of one of the saga's steps. */
export function takesSuccessReply({ compiled }: MachineRuntime, step: StepResult): boolean {
  const request = answeredRequest(requestsOf(compiled.chart), step);
  return request?.isCompensation === false && hasResult(step.snapshot, request.step);
}

/** The request whose reply caused this step, if any. */
export function answeredRequest(
  requests: readonly ChartRequest[],
  { transitions }: StepResult,
): ChartRequest | undefined {
  return requests.find(({ waiting, paused, success, failure }) =>
    transitions.some(
      ({ from, event }) =>
        (from === waiting || from === paused) && (event === success || event === failure),
    ),
  );
}

/**
 * The commands to send again: those of requests whose timeout restarts in this step. A request is not resent if its
 * timeout is left running, or is only rescheduled to fire immediately.
 */
function awaitedCommands(
  requests: readonly ChartRequest[],
  { timers, context }: StepResult,
): Publication[] {
  return requests
    .filter(({ waiting }) => timers.some(({ state, delayMs }) => state === waiting && delayMs > 0))
    .filter(({ dataField }) => Object.hasOwn(context, dataField))
    .map(({ command: type, dataField }) => ({
      type,
      data: context[dataField],
      dataFrom: dataField,
      source: "transition",
    }));
}

/** The requests that this step gives up without a reply, except those that the saga compensates itself. */
export function unansweredRequests(
  { saga }: MachineRuntime,
  taken: StepResult,
  envelopeId: string,
): readonly UnknownOutcome[] {
  const { transitions, snapshot, states } = taken;
  return (saga?.steps ?? [])
    .filter((step) => step.kind === "request")
    .flatMap((declared) => {
      if (declared.compensation?.isOnFailure) return [];
      const { step, waiting, paused, command, service } = declared.request;
      const awaitsReply = (state: string): boolean => state === waiting || state === paused;
      const hasLeft =
        transitions.some(({ from }) => awaitsReply(from)) && !states.some(awaitsReply);
      const { requestId: ofStep, reply } = findStepCall(snapshot, step) ?? {};
      if (!hasLeft || ofStep === undefined || reply || answeredRequest([declared.request], taken))
        return [];
      return {
        request: { step, ofStep, undo: "undo-unconfirmed" },
        cause: { eventType: command, envelopeId },
        evidence: { kind: "unconfirmed", why: `${service} did not reply to '${command}' in time` },
      };
    });
}
