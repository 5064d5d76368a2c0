import { assign } from "xstate";
import type { LogicArgs, MachineLogic } from "../charts/logic.ts";
import { markPureLogic } from "../charts/pure-logic.ts";
import type { JsonObject } from "../kernel/json.ts";
import { InvalidSagaError } from "./errors.ts";
import { announce, type SagaEvents } from "./step-events.ts";
import { failureOfCall } from "./step-failure.ts";

/** The failures after which a saga goes on without the step. */
export type ContinueOn = "refusal" | "any-error";

/** The options of a step that decide whether it may have `continueOn` or `rounds`. They have not been validated. */
export type GivenOptions = Readonly<Partial<Record<string, unknown>>>;

/**
 * A step's options, with what its `continueOn` implies.
 *
 * @throws {InvalidSagaError} if the option is invalid, or does not fit the step
 */
export function withContinueOn<Options extends object>(step: string, options: Options): Options {
  const given = options as GivenOptions;
  const { continueOn } = given;
  if (continueOn === undefined) return options;
  if (continueOn !== "refusal" && continueOn !== "any-error")
    throw new InvalidSagaError(
      `continueOn of step '${step}' must be 'refusal' or 'any-error', got ${JSON.stringify(continueOn)}`,
    );
  refuseBeside(step, "continueOn", given, ["pivot", "keyPerAttempt", "compensateOnFailure"]);
  if (continueOn === "refusal") return options;
  const subject = 'continueOn: "any-error", which is for a step with nothing to undo,';
  refuseBeside(step, subject, given, ["compensate", "lookup", "rounds"]);
  return { ...options, readOnly: true };
}

/** @throws {InvalidSagaError} if the step has one of the `excluded` options */
export function refuseBeside(
  step: string,
  option: string,
  given: GivenOptions,
  excluded: readonly string[],
): void {
  const other = excluded.find((name) => given[name]);
  if (other !== undefined)
    throw new InvalidSagaError(`step '${step}' cannot have both ${option} and ${other}`);
}

/** @throws {InvalidSagaError} if a step of a parallel group has an option that only a step in sequence can have */
export function refuseInParallel(step: string, options: object): void {
  const given: GivenOptions = { ...options };
  const option = ["continueOn", "rounds", "between"].find((name) => given[name] !== undefined);
  if (option !== undefined)
    throw new InvalidSagaError(
      `step '${step}' is in a parallel group, so it cannot have ${option}; move it out of the group`,
    );
}

/** The transition that a failed call takes to go on. */
export function continuation(
  saga: SagaEvents,
  step: string,
  continueOn: ContinueOn,
  target: string,
): JsonObject {
  return {
    ...(continueOn === "refusal" && { guard: "sagaIsRefused" }),
    target,
    actions: [{ type: "sagaContinue", params: { step } }],
    ...announce(saga, step, "failed"),
  };
}

/** The transition that bypasses the compensation of a step after which the saga went on. */
export function pastContinued(step: string, target: string): JsonObject {
  return { guard: { type: "sagaHasNoResult", params: { step } }, target };
}

/** Whether a call's failure is the refusal of its key. The planner decides that, from the key's history. */
export function isRefused({ event }: Pick<LogicArgs, "event">): boolean {
  return event.error?.isKeyRefused === true;
}

/** The guards and actions that {@link continuation} and {@link pastContinued} refer to. */
export const CONTINUE_LOGIC: MachineLogic = {
  actions: { sagaContinue: assign(markPureLogic(recordContinuation)) },
  guards: {
    sagaIsRefused: isRefused,
    sagaHasNoResult: ({ context }, { step }: { step: string }) =>
      !Object.hasOwn(context.results, step),
  },
};

function recordContinuation({ context, event }: LogicArgs, { step }: { readonly step: string }) {
  return {
    failures: { ...context.failures, [step]: failureOfCall(step, event.error) },
    continued: [...new Set([...(context.continued ?? []), step])],
  };
}
