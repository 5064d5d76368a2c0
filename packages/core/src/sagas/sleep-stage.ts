import { assign } from "xstate";
import type { LogicArgs, MachineLogic } from "../charts/logic.ts";
import { engineNow } from "../kernel/engine-time.ts";
import type { JsonObject } from "../kernel/json.ts";
import { checkFromContext, type FromContext } from "./conditions.ts";
import { InvalidSagaError } from "./errors.ts";
import { refuseUnknownOptions } from "./unknown-options.ts";
import { SLEEP_MAX_MS, type WakeTime, wakeTimeAfter, wakeTimeAt } from "./wake-time.ts";

/** A pause between two stages. It has no result and nothing to compensate. */
export interface SleepStage {
  readonly kind: "sleep";
  readonly name: string;
  readonly steps: readonly [];
  /** A fixed duration in milliseconds, or a function that computes the wake time. */
  readonly end: number | ((args: Pick<LogicArgs, "context">) => WakeTime);
}

/** The options of `sleep`, without their generic type parameters. */
export interface SleepDeclaration {
  readonly durationMs?: number | FromContext;
  readonly until?: FromContext;
}

/** @throws {InvalidSagaError} unless exactly one of `durationMs` and `until` is given, and is valid */
export function sleepStage(name: string, options: SleepDeclaration): SleepStage {
  refuseUnknownOptions(`step '${name}'`, options, ["durationMs", "until", "when"]);
  return { kind: "sleep", name, steps: [], end: endOf(name, options) };
}

function endOf(name: string, { durationMs, until }: SleepDeclaration): SleepStage["end"] {
  if ((durationMs === undefined) === (until === undefined))
    throw new InvalidSagaError(`step '${name}' needs either durationMs or until`);
  if (until !== undefined) {
    checkFromContext(name, "until", until);
    return (args) => wakeTimeAt(until(args), engineNow());
  }
  if (typeof durationMs === "function") {
    checkFromContext(name, "durationMs", durationMs);
    return (args) => wakeTimeAfter(durationMs(args), engineNow());
  }
  if (typeof durationMs === "number" && durationMs >= 0 && durationMs <= SLEEP_MAX_MS)
    return Math.ceil(durationMs);
  throw new InvalidSagaError(
    `durationMs of step '${name}' must be a function, or milliseconds from 0 to 100 years, got ${JSON.stringify(durationMs)}`,
  );
}

/**
 * Build the chart state of a sleep. A computed wake time is stored in `context.wakeAt`, so that a migration or a rewind
 * does not move it.
 */
export function sleepState(
  saga: string,
  { name, end }: SleepStage,
  { succeeded, failed }: { readonly succeeded: string; readonly failed: string },
): JsonObject {
  const announce = (what: string) => ({ publish: { type: `${saga}.${name}.${what}` } });
  const wake = { target: succeeded, meta: announce("completed") };
  if (typeof end === "number") return { after: { [String(end)]: wake } };
  const guard = { type: "sagaHasNoWakeTime", params: { step: name } };
  return {
    entry: [`${name}SetWakeTime`],
    always: { guard, target: failed, meta: announce("failed") },
    after: { [`${name}Sleep`]: wake },
  };
}

/** The logic that {@link sleepState} refers to. */
export function sleepLogic({ name, end }: SleepStage): MachineLogic {
  if (typeof end === "number") return {};
  const setWakeTime = ({ context }: LogicArgs) => {
    const time = end({ context });
    if (typeof time === "number")
      return { wakeAt: { ...context.wakeAt, [name]: new Date(time).toISOString() } };
    const message = `step '${name}' cannot sleep: ${time.problem}`;
    return { error: { step: name, reason: "error", type: "InvalidDate", message } };
  };
  // Compute the wake time here if none is stored, because an operator's migration into this state does not run its
  // entry action.
  const delayMs = ({ context }: LogicArgs): number => {
    const time = hasWakeTime(context, name) ? Date.parse(context.wakeAt[name]) : end({ context });
    if (typeof time === "number") return Math.max(0, time - engineNow());
    if (context.error?.step === name) return 0;
    throw new RangeError(`step '${name}' cannot sleep: ${time.problem}`);
  };
  return {
    actions: { [`${name}SetWakeTime`]: assign(setWakeTime) },
    guards: {
      sagaHasNoWakeTime: ({ context }, { step }: { step: string }) =>
        context.error?.step === step && !hasWakeTime(context, step),
    },
    delays: { [`${name}Sleep`]: delayMs },
  };
}

function hasWakeTime(context: { readonly wakeAt?: object }, step: string): boolean {
  return Object.hasOwn(context.wakeAt ?? {}, step);
}
