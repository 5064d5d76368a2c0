import { assign } from "xstate";
import { isAsyncFunction } from "../charts/builtin-actions.ts";
import type { Guard, LogicArgs, MachineLogic } from "../charts/logic.ts";
import { markPureLogic } from "../charts/pure-logic.ts";
import type { JsonObject } from "../kernel/json.ts";
import { copyOfContext } from "../kernel/own-copy.ts";
import { InvalidSagaError } from "./errors.ts";
import { announce, type SagaEvents } from "./step-events.ts";

/** A user-supplied function of the saga's context. It runs synchronously, inside the engine's step. */
export type FromContext = (args: Pick<LogicArgs, "context">) => unknown;

/** The key under which a guard holds the user's `when`, so that `verify` can read its source. */
export const CONDITION = Symbol.for("sagascope.condition");

/** The `when` of each step that has one, by step name. */
export type Conditions = ReadonlyMap<string, FromContext>;

/** @throws {InvalidSagaError} unless the option is absent or a synchronous function */
export function checkFromContext(step: string, option: string, value: unknown): void {
  if (value === undefined || (typeof value === "function" && !isAsyncFunction(value))) return;
  throw new InvalidSagaError(`${option} of step '${step}' must be a synchronous function`);
}

/** Call a user's function with its own copy of the context, because the engine stores the one that its logic receives. */
export function callWithCopy(code: FromContext, context: LogicArgs["context"]): unknown {
  return code({ context: copyOfContext(context) });
}

/** The name of the choice state that decides whether a stage runs. */
export function choiceState(stage: string): string {
  return `${stage}If`;
}

/**
 * A transient state that evaluates a step's `when` condition exactly once. If the guard were on the step's own state,
 * it would be re-evaluated after every transition, and could abandon a call in flight.
 */
export function choice(saga: SagaEvents, step: string, run: string, skip: string): JsonObject {
  return {
    always: [
      { guard: `${step}When`, target: run },
      {
        target: skip,
        actions: [{ type: "sagaSkip", params: { step } }],
        ...announce(saga, step, "skipped"),
      },
    ],
  };
}

/** The transition that bypasses the compensation of a skipped step. */
export function pastSkipped(step: string, target: string): JsonObject {
  return { guard: { type: "sagaWasSkipped", params: { step } }, target };
}

/** Whether a step was skipped because its condition was false. */
export function wasSkipped({ context }: Pick<LogicArgs, "context">, step: string): boolean {
  return context.skipped?.includes(step) === true;
}

/** The guards and actions that {@link choice} and {@link pastSkipped} refer to. */
export function conditionLogic(conditions: Conditions): MachineLogic {
  if (conditions.size === 0) return {};
  const skip = ({ context }: LogicArgs, { step }: { readonly step: string }) => ({
    skipped: [...(context.skipped ?? []), step],
  });
  const guards = [...conditions].map(([step, when]): [string, Guard] => [
    `${step}When`,
    Object.assign(({ context }: LogicArgs) => callWithCopy(when, context) as boolean, {
      [CONDITION]: when,
    }),
  ]);
  return {
    actions: { sagaSkip: assign(markPureLogic(skip)) },
    guards: {
      ...Object.fromEntries(guards),
      sagaWasSkipped: (args, { step }: { step: string }) => wasSkipped(args, step),
    },
  };
}
