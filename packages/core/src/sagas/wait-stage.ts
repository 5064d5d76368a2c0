import { assign } from "xstate";
import type { LogicArgs, MachineLogic } from "../charts/logic.ts";
import { markPureLogic } from "../charts/pure-logic.ts";
import { engineNow } from "../kernel/engine-time.ts";
import { unawaited } from "../kernel/ignoring-rejections.ts";
import type { JsonObject } from "../kernel/json.ts";
import { callWithCopy, checkFromContext, type FromContext } from "./conditions.ts";
import { InvalidSagaError } from "./errors.ts";
import { roundEnd, TIMED_ROUND_LOGIC } from "./rounds.ts";
import { KEEP_RECEIVED, TIMED_OUT } from "./saga-names.ts";
import {
  type Compensation,
  type CompensationOptions,
  checkEventName,
  checkTimeout,
  declareCompensation,
  type Targets,
} from "./saga-step.ts";
import { type SleepStage, timerLogic, timerState } from "./sleep-stage.ts";
import { announce, type SagaEvents } from "./step-events.ts";
import { stepMeta } from "./step-facts.ts";
import { wakeTimeAfter } from "./wake-time.ts";

/** A step that waits for the first of its events. */
export interface WaitStage {
  readonly kind: "wait";
  readonly name: string;
  readonly steps: readonly [];
  /** Empty for a pause between rounds. */
  readonly events: readonly string[];
  readonly rejectEvent: string | undefined;
  readonly timeout: SleepStage["end"] | undefined;
  readonly continuesOnTimeout: boolean;
  /** Whether the result is `{ event, data }`, instead of the event's data. */
  readonly namesEvent: boolean;
  readonly compensation: Compensation;
  readonly rounds?: number | undefined;
  /** For a wait between rounds: the name of the step that has the rounds. */
  readonly betweenRoundsOf?: string | undefined;
}

/** The options of `waitFor`, without their generic type parameters. */
export interface WaitDeclaration extends CompensationOptions {
  readonly event: string | readonly string[];
  readonly rejectEvent?: string;
  readonly timeoutMs?: number | FromContext;
  readonly onTimeout?: "fail" | "continue";
  readonly rounds?: number;
}

/** @throws {InvalidSagaError} if an option is invalid */
export function waitStage(
  name: string,
  { event, rejectEvent, timeoutMs, onTimeout = "fail", rounds, ...options }: WaitDeclaration,
  betweenRoundsOf?: string,
): WaitStage {
  const refuse = (problem: string): never => {
    throw new InvalidSagaError(`step '${name}' ${problem}`);
  };
  const events = [...new Set([event].flat())];
  if (events.length === 0 && betweenRoundsOf === undefined) refuse("needs at least one event");
  for (const one of events) checkEventName("event", one);
  if (rejectEvent !== undefined) checkEventName("rejectEvent", rejectEvent);
  if (events.some((one) => one === rejectEvent))
    refuse(`has '${rejectEvent}' as both event and rejectEvent`);
  const continuesOnTimeout = onTimeout === "continue";
  if (!continuesOnTimeout && onTimeout !== "fail")
    refuse(`needs 'fail' or 'continue' as onTimeout, got ${JSON.stringify(onTimeout)}`);
  if (continuesOnTimeout && timeoutMs === undefined) refuse("has an onTimeout, but no timeoutMs");
  // Between rounds, the result is always the event's data, because it becomes `received`.
  const namesEvent = betweenRoundsOf === undefined && (continuesOnTimeout || Array.isArray(event));
  if (continuesOnTimeout && namesEvent && events.includes(TIMED_OUT))
    refuse(
      `cannot wait for an event named '${TIMED_OUT}', because its result uses that name for the timeout`,
    );
  return {
    kind: "wait",
    name,
    steps: [],
    events,
    rejectEvent,
    timeout: timeoutOf(name, timeoutMs),
    continuesOnTimeout,
    namesEvent,
    compensation: declareCompensation(name, { ...options, compensateOnFailure: false }),
    rounds,
    betweenRoundsOf,
  };
}

function timeoutOf(name: string, timeoutMs: WaitDeclaration["timeoutMs"]): WaitStage["timeout"] {
  if (typeof timeoutMs !== "function") {
    checkTimeout(timeoutMs);
    return timeoutMs;
  }
  checkFromContext(name, "timeoutMs", timeoutMs);
  return ({ context }) =>
    wakeTimeAfter(unawaited(callWithCopy(timeoutMs, context)), engineNow(), "timeoutMs");
}

/** Build the chart state of a wait. */
export function waitState(
  saga: SagaEvents,
  stage: WaitStage,
  { succeeded, failed, again }: Targets,
): JsonObject {
  const { name: step, events, rejectEvent, timeout, continuesOnTimeout, namesEvent } = stage;
  const fail = (reason: string) => ({
    ...(failed && { target: failed }),
    actions: [{ type: "sagaFail", params: { step, reason } }],
    ...announce(saga, step, "failed"),
  });
  const complete = (action: string, params?: JsonObject) => ({
    target: succeeded,
    actions: [{ type: action, params: { step, ...params } }],
    ...announce(saga, step, "completed"),
  });
  const received = events.map((event) => [
    event,
    complete("sagaReceive", namesEvent ? { event } : {}),
  ]);
  const { rounds, betweenRoundsOf } = stage;
  const continued = betweenRoundsOf
    ? complete(KEEP_RECEIVED, { step: betweenRoundsOf })
    : complete("sagaTimeOut");
  const last = continuesOnTimeout ? continued : fail("timeout");
  const timedOut =
    rounds && again ? [roundEnd(saga, { name: step, rounds }, "timeout", again), last] : last;
  return {
    ...((rounds ?? betweenRoundsOf)
      ? { meta: stepMeta(undefined, { rounds, betweenRoundsOf }) }
      : {}),
    on: {
      ...Object.fromEntries(received),
      ...(rejectEvent && { [rejectEvent]: fail("rejected") }),
    },
    ...(timeout && timerState(saga, { name: step, end: timeout }, timedOut, failed)),
  };
}

/** The logic for a wait's timeout. See {@link timerLogic} for `canFail`. */
export function waitLogic(stage: WaitStage, canFail: boolean): readonly MachineLogic[] {
  const timer = timerLogic({ ...stage, end: stage.timeout ?? 0 }, canFail);
  if (!stage.continuesOnTimeout) return [timer];
  if (stage.betweenRoundsOf !== undefined) return [timer, TIMED_ROUND_LOGIC];
  const timeOut = ({ context }: LogicArgs, { step }: { readonly step: string }) => ({
    results: { ...context.results, [step]: { event: TIMED_OUT } },
  });
  const sagaHasTimedOut = ({ context }: LogicArgs, { step }: { readonly step: string }) =>
    context.results[step]?.event === TIMED_OUT;
  return [
    timer,
    { actions: { sagaTimeOut: assign(markPureLogic(timeOut)) }, guards: { sagaHasTimedOut } },
  ];
}
