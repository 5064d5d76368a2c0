import { assign } from "xstate";
import type { LogicArgs, MachineLogic } from "../charts/logic.ts";
import { engineNow } from "../kernel/engine-time.ts";
import { unawaited } from "../kernel/ignoring-rejections.ts";
import type { JsonObject } from "../kernel/json.ts";
import { callWithCopy, checkFromContext, type FromContext } from "./conditions.ts";
import { InvalidSagaError } from "./errors.ts";
import type { Targets } from "./saga-step.ts";
import { announce, type SagaEvents } from "./step-events.ts";
import { optionsOf } from "./step-options.ts";
import { refuseUnknownOptions } from "./unknown-options.ts";
import {
  INVALID_TIME,
  SLEEP_MAX_MS,
  type WakeTime,
  wakeTimeAfter,
  wakeTimeAt,
} from "./wake-time.ts";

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
  refuseUnknownOptions(`step '${name}'`, options, optionsOf("sleep"));
  return { kind: "sleep", name, steps: [], end: endOf(name, options) };
}

function endOf(name: string, { durationMs, until }: SleepDeclaration): SleepStage["end"] {
  if ((durationMs === undefined) === (until === undefined))
    throw new InvalidSagaError(`step '${name}' needs either durationMs or until`);
  if (until !== undefined) {
    checkFromContext(name, "until", until);
    return ({ context }) => wakeTimeAt(unawaited(callWithCopy(until, context)), engineNow());
  }
  if (typeof durationMs === "function") {
    checkFromContext(name, "durationMs", durationMs);
    return ({ context }) =>
      wakeTimeAfter(unawaited(callWithCopy(durationMs, context)), engineNow());
  }
  if (typeof durationMs === "number" && durationMs >= 0 && durationMs <= SLEEP_MAX_MS)
    return Math.ceil(durationMs);
  throw new InvalidSagaError(
    `durationMs of step '${name}' must be a function, or milliseconds from 0 to 100 years, got ${JSON.stringify(durationMs)}`,
  );
}

/** Build the chart state of a sleep. */
export function sleepState(
  saga: SagaEvents,
  stage: SleepStage,
  { succeeded, failed }: Targets,
): JsonObject {
  const wake = { target: succeeded, ...announce(saga, stage.name, "completed") };
  return timerState(saga, stage, wake, failed);
}

/**
 * The part of a state that takes the transition `wake` when a sleep or timeout ends. A computed time is stored in
 * `context.wakeAt`, so that a migration or a rewind does not move it.
 */
export function timerState(
  saga: SagaEvents,
  { name, end }: Pick<SleepStage, "name" | "end">,
  wake: JsonObject | readonly JsonObject[],
  failed: Targets["failed"],
): JsonObject {
  if (typeof end === "number") return { after: { [String(end)]: wake } };
  const guard = { type: "sagaHasNoWakeTime", params: { step: name } };
  return {
    entry: [`${name}SetWakeTime`],
    ...(failed && { always: { guard, target: failed, ...announce(saga, name, "failed") } }),
    after: { [`${name}Sleep`]: wake },
  };
}

/**
 * The logic that {@link timerState} refers to.
 *
 * @param canFail - false after the pivot, where an invalid time throws instead, which creates a dead letter
 */
export function timerLogic(
  { name, end, kind }: Pick<SleepStage, "name" | "end"> & { readonly kind: "sleep" | "wait" },
  canFail: boolean,
): MachineLogic {
  if (typeof end === "number") return {};
  const setWakeTime = ({ context }: LogicArgs) => {
    const time = end({ context });
    if (typeof time === "number")
      return { wakeAt: { ...context.wakeAt, [name]: new Date(time).toISOString() } };
    const message = `step '${name}' cannot ${kind}: ${time.problem}`;
    if (!canFail) throw new RangeError(message);
    return { error: { step: name, reason: "error", type: INVALID_TIME, message } };
  };
  // Compute the wake time here if none is stored, because an operator's migration into this state does not run its
  // entry action.
  const delayMs = ({ context }: LogicArgs): number => {
    const time = hasWakeTime(context, name) ? Date.parse(context.wakeAt[name]) : end({ context });
    if (typeof time === "number") return Math.max(0, time - engineNow());
    if (context.error?.step === name) return 0;
    throw new RangeError(`step '${name}' cannot ${kind}: ${time.problem}`);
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
