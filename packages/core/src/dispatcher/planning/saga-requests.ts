import { type ChartRequest, requestsOf } from "../../charts/saga-requests.ts";
import type { NewDeadLetter } from "../../dead-letters/letter.ts";
import type { Publication, StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import type { MachineRuntime } from "../machine-runtime.ts";
import type { LetterPosition } from "./instance-letter.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { buildRequestId, REQUEST_ID, undoAttributes } from "./request-id.ts";
import { requestLetter } from "./request-letter.ts";
import { stepCallsOf } from "./saga-calls.ts";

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
  { machineId, compiled }: MachineRuntime,
  step: StepResult,
  tracked: JsonValue,
  { revision, event }: { readonly revision: number; readonly event: string },
): TrackedRequests {
  const requests = requestsOf(compiled.chart);
  if (requests.length === 0) return { snapshot: tracked, outgoing: step.publications };
  const calls = { ...stepCallsOf(tracked) };
  const repeated = event === REWIND || event === RESUME ? awaitedCommands(requests, step) : [];
  const outgoing = [...step.publications, ...repeated].map((publication): OutgoingEvent => {
    const request = requests.find(({ dataField }) => dataField === publication.dataFrom);
    if (request === undefined) return publication;
    const { step: name, isCompensation } = request;
    const kept = isCompensation || event === RESUME ? calls[name]?.requestId : undefined;
    const requestId = kept ?? buildRequestId(machineId, name, env.newId());
    if (kept === undefined) calls[name] = { revision, requestId };
    const attributes = isCompensation
      ? undoAttributes(requestId, "undo")
      : { [REQUEST_ID]: requestId };
    return { ...publication, attributes };
  });
  if (Object.keys(calls).length === 0) return { snapshot: tracked, outgoing };
  return { snapshot: { ...(tracked as JsonObject), stepCalls: calls }, outgoing };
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

/**
 * The dead letters for requests that timed out in this step. Only requests with a compensation that the saga does not
 * run itself get one.
 */
export function unansweredRequestLetters(
  env: PlanEnvironment,
  runtime: MachineRuntime,
  position: LetterPosition,
  { transitions }: StepResult,
  envelopeId: string,
): readonly NewDeadLetter[] {
  return requestsOf(runtime.compiled.chart).flatMap(
    ({ step, isCompensation, waiting, command, service }) => {
      const hasTimedOut = transitions.some(
        ({ from, event }) => from === waiting && event.startsWith("after."),
      );
      if (isCompensation || !hasTimedOut) return [];
      const compensation = runtime.saga?.compensations.find((one) => one.step === step);
      const ofStep = stepCallsOf(position.snapshot)?.[step]?.requestId;
      if (compensation === undefined || compensation.isOnFailure || ofStep === undefined) return [];
      const message = `step '${step}' may have taken effect and was not compensated: ${service} did not reply to '${command}' in time`;
      const facts = {
        ...position,
        eventType: command,
        envelopeId,
        error: { name: "UnknownOutcome", message },
      };
      return requestLetter(env, runtime, { ofStep, undo: "undo-unconfirmed" }, facts);
    },
  );
}
