// A round returns to its step, like a retry, but with a new idempotency key. As separate steps, the rounds of a restarted
// saga could pay with one card while it keeps the charge of another.

import { assign } from "xstate";
import type { LogicArgs, MachineLogic } from "../charts/logic.ts";
import { markPureLogic } from "../charts/pure-logic.ts";
import type { JsonObject } from "../kernel/json.ts";
import type { FromContext } from "./conditions.ts";
import { type GivenOptions, isRefused, refuseBeside } from "./continue-on.ts";
import { InvalidSagaError } from "./errors.ts";
import { betweenStepsOf, KEEP_RECEIVED, nextRoundState } from "./saga-names.ts";
import { roundOf } from "./saga-round.ts";
import { checkTimeout } from "./saga-step.ts";
import { announce, type SagaEvents } from "./step-events.ts";
import { failureOfCall } from "./step-failure.ts";
import { refuseUnknownOptions } from "./unknown-options.ts";

const ROUNDS_MAX = 20;

/** What happens between two rounds, without its generic type parameters. */
export interface Between {
  readonly notify?: (call: never) => unknown;
  readonly event?: string;
  readonly timeoutMs?: number | FromContext;
  readonly onTimeout?: "fail" | "continue";
}

/**
 * The validated `between` of a call or a wait; empty if it has none.
 *
 * @throws {InvalidSagaError} if `rounds` or `between` is invalid, or does not fit the step
 */
export function betweenOf(step: string, kind: "step" | "waitFor", options: object): Between {
  const given = options as GivenOptions;
  const { rounds, between = {} } = given;
  const refuse = (problem: string): never => {
    throw new InvalidSagaError(`step '${step}' ${problem}`);
  };
  if (rounds === undefined)
    return given.between === undefined ? {} : refuse("has between, but no rounds");
  if (!Number.isInteger(rounds) || Number(rounds) < 2 || Number(rounds) > ROUNDS_MAX)
    refuse(`needs an integer from 2 to ${ROUNDS_MAX} as rounds, got ${JSON.stringify(rounds)}`);
  refuseBeside(step, "rounds", given, ["keyPerAttempt", "compensateOnFailure"]);
  if (kind === "waitFor" && given.timeoutMs === undefined)
    refuse("has rounds, but no timeoutMs to end a round");
  if (typeof between !== "object" || between === null)
    refuse("needs an object as between, such as { notify }");
  const known = kind === "step" ? ["notify", "event", "timeoutMs", "onTimeout"] : ["notify"];
  refuseUnknownOptions(`between of step '${step}'`, between as object, known);
  const { notify, event, timeoutMs, onTimeout } = between as Between;
  if (notify !== undefined && typeof notify !== "function")
    refuse(`needs a function as between.notify, got ${typeof notify}`);
  if (event !== undefined && typeof event !== "string")
    refuse(`needs the name of one event as between.event, got ${JSON.stringify(event)}`);
  if (typeof timeoutMs !== "function")
    checkTimeout(timeoutMs, `between.timeoutMs of step '${step}'`);
  if (onTimeout !== undefined && onTimeout !== "fail" && onTimeout !== "continue")
    refuse(`needs 'fail' or 'continue' as between.onTimeout, got ${JSON.stringify(onTimeout)}`);
  if (onTimeout !== undefined && timeoutMs === undefined)
    refuse("has between.onTimeout, but no between.timeoutMs");
  if (onTimeout === "fail" && event === undefined)
    refuse('has between.onTimeout: "fail", but no between.event, so no round could follow');
  return { notify, event, timeoutMs, onTimeout: event === undefined ? "continue" : onTimeout };
}

/**
 * The transition that ends a round which is not the last.
 *
 * @param reason - `error` for a refused call, and `timeout` for a wait
 */
export function roundEnd(
  saga: SagaEvents,
  { name: step, rounds }: { readonly name: string; readonly rounds: number },
  reason: "error" | "timeout",
  target: string,
): JsonObject {
  const guard = reason === "error" ? "sagaIsRefusedWithRoundLeft" : "sagaHasRoundLeft";
  return {
    guard: { type: guard, params: { step, rounds } },
    target,
    actions: [{ type: END_ROUND, params: { step, rounds } }],
    ...announce(saga, step, "failed"),
  };
}

/** The transient state that begins a step's next round. It bypasses the step's `when`, which is evaluated only once. */
export function nextRoundStates(step: string): JsonObject {
  const actions = [{ type: "sagaStartRound", params: { step } }];
  return { [nextRoundState(step)]: { always: { target: step, actions } } };
}

/** The action of {@link roundEnd}. */
export const END_ROUND = "sagaEndRound";

interface RoundParams {
  readonly step: string;
  readonly rounds: number;
}

/** Whether a step has a round after its current one. */
export function hasRoundLeft(
  { context }: Pick<LogicArgs, "context">,
  { step, rounds }: RoundParams,
): boolean {
  return roundOf(context, step).round < rounds;
}

/** The guards and actions that {@link roundEnd} and {@link nextRoundStates} refer to. */
export const ROUND_LOGIC: MachineLogic = {
  actions: {
    [END_ROUND]: assign(markPureLogic(endRound)),
    sagaStartRound: assign(markPureLogic(startRound)),
  },
  guards: {
    sagaHasRoundLeft: (args, params: RoundParams & JsonObject) => hasRoundLeft(args, params),
    sagaIsRefusedWithRoundLeft: (args, params: RoundParams & JsonObject) =>
      isRefused(args) && hasRoundLeft(args, params),
  },
};

/** The logic of a wait between rounds whose timeout starts the next round. */
export const TIMED_ROUND_LOGIC: MachineLogic = {
  actions: { [KEEP_RECEIVED]: assign(markPureLogic(keepReceived)) },
};

/** Make the last event's data the result of the wait again, from where {@link startRound} takes it. */
function keepReceived({ context }: LogicArgs, { step }: Pick<RoundParams, "step">) {
  const { received } = roundOf(context, step);
  if (received === undefined) return {};
  return { results: { ...context.results, [betweenStepsOf(step).wait]: received } };
}

function endRound({ context, event }: LogicArgs, { step, rounds }: RoundParams) {
  const ended = roundOf(context, step);
  return {
    rounds: { ...context.rounds, [step]: { ...ended, left: rounds - ended.round } },
    ...(event.error && {
      failures: { ...context.failures, [step]: failureOfCall(step, event.error) },
    }),
  };
}

/** Delete all that the last round and the steps after it have recorded, so that nothing is taken for the new round's. */
function startRound({ context }: LogicArgs, { step }: Pick<RoundParams, "step">) {
  const { notify, wait } = betweenStepsOf(step);
  const isOther = (name: string): boolean => name !== step && name !== notify && name !== wait;
  const others = (byStep: object): object =>
    Object.fromEntries(Object.entries(byStep).filter(([name]) => isOther(name)));
  const { results, failures, wakeAt, continued } = context;
  const received = Object.hasOwn(results, wait) && { received: results[wait] ?? {} };
  const round = roundOf(context, step).round + 1;
  return {
    rounds: { ...context.rounds, [step]: { round, ...received } },
    results: others(results),
    ...(failures && { failures: others(failures) }),
    ...(wakeAt && { wakeAt: others(wakeAt) }),
    ...(continued && { continued: continued.filter(isOther) }),
  };
}
