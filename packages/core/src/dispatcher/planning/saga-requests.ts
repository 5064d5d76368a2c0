import { type ChartRequest, requestsOf } from "../../charts/saga-requests.ts";
import type { NewDeadLetter } from "../../dead-letters/letter.ts";
import type { Publication, StepResult } from "../../instances/step-result.ts";
import type { JsonObject, JsonValue } from "../../kernel/json.ts";
import { sagaOutlineOf } from "../../sagas/saga-outline.ts";
import type { MachineRuntime } from "../machine-runtime.ts";
import type { LetterPosition } from "./instance-letter.ts";
import type { PlanEnvironment } from "./plan-environment.ts";
import { buildRequestId, REQUEST_ID, undoAttributes } from "./request-id.ts";
import { requestLetter } from "./request-letter.ts";
import { stepCallsOf } from "./saga-calls.ts";

/** A publication, with the attributes that it has as a command. */
export interface OutgoingEvent extends Publication {
  readonly attributes?: Readonly<Record<string, string>>;
}

/** The events that a step sends, and its updated snapshot. */
export interface TrackedRequests {
  /** Includes each command's id in `stepCalls`. */
  readonly snapshot: JsonValue;
  readonly outgoing: readonly OutgoingEvent[];
}

/**
 * These events put an instance into a state without entering it, and repeat its calls: a rewind with new idempotency
 * keys, a resume with the same ones.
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
 * The commands of requests whose wait restarts. A request whose timeout is kept, or only fired again, is not resent.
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

/** The dead letters of requests that timed out in this step, if they have a compensation that the saga does not run itself. */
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
      const compensation = sagaOutlineOf(runtime.compiled)?.compensations.find(
        (one) => one.step === step,
      );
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
