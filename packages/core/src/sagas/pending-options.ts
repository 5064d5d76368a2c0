import { assign } from "xstate";
import type { MachineLogic, PendingPolicy } from "../charts/logic.ts";
import { markPureLogic } from "../charts/pure-logic.ts";
import { InvalidSagaError } from "./errors.ts";
import { pendingMarkOf } from "./saga-names.ts";
import { checkTimeout } from "./saga-step.ts";

/** About 30 years, which keeps a deadline within the range of every store's timestamps. */
const PENDING_MAX_MS = 1e12;

/** The options of a step or compensation that its provider finishes later. */
export interface PendingOptions<Call> {
  /**
   * Lets `invoke` throw `PendingError`, and says how many milliseconds the engine then waits for `lookup` to decide. After
   * that, the step fails with an unknown outcome. Default: none.
   */
  readonly pendingMs?: number;
  /** Lets `compensate` throw `PendingError`, and says how many milliseconds `compensateLookup` has to decide. Default: none. */
  readonly compensatePendingMs?: number;
  /**
   * Ask the provider to stop a pending call. It runs before each lookup once `abortAfterMs` has passed or the saga must
   * compensate, so it must be safe to repeat. Only the lookup decides the outcome. Default: none.
   */
  readonly abort?: (call: Call) => Promise<unknown>;
  /** How many milliseconds a call may be pending before `abort` runs. Default: only when the saga must compensate. */
  readonly abortAfterMs?: number;
}

type Given = PendingOptions<never> & Partial<Record<"lookup" | "compensateLookup", unknown>>;

/** @throws {InvalidSagaError} if an option is invalid, or needs another that is missing */
export function pendingPoliciesOf(
  step: string,
  options: Given,
): Record<"invoke" | "compensate", PendingPolicy | undefined> {
  const refuse = (problem: string): never => {
    throw new InvalidSagaError(`step '${step}' ${problem}`);
  };
  const { pendingMs, compensatePendingMs, abort, abortAfterMs } = options;
  for (const [option, needed] of [
    ["pendingMs", "lookup"],
    ["compensatePendingMs", "compensateLookup"],
    ["abortAfterMs", "abort"],
  ] as const) {
    const ms = options[option];
    if (ms === undefined) continue;
    checkTimeout(ms, `${option} of step '${step}'`);
    if (ms > PENDING_MAX_MS) refuse(`needs a ${option} of at most ${PENDING_MAX_MS}, got ${ms}`);
    if (options[needed] === undefined) refuse(`has ${option}, but no ${needed}`);
  }
  if (abort !== undefined && typeof abort !== "function")
    refuse(`needs a function as abort, got ${typeof abort}`);
  if (abort !== undefined && pendingMs === undefined) refuse("has abort, but no pendingMs");
  if ((abortAfterMs ?? 0) > (pendingMs ?? 0))
    refuse("has an abortAfterMs that is longer than its pendingMs");
  return {
    invoke: pendingMs === undefined ? undefined : { limitMs: pendingMs, abort, abortAfterMs },
    compensate: compensatePendingMs === undefined ? undefined : { limitMs: compensatePendingMs },
  };
}

/** The actions to add to the success of a call. */
export function pendingMarksOf(keys: MachineLogic["keys"], callId: string): readonly string[] {
  return keys?.[callId]?.pending === undefined ? [] : [pendingMarkOf(callId)];
}

/** The logic with the actions of {@link pendingMarksOf}. */
export function withPendingMarks(logic: MachineLogic): MachineLogic {
  const marks = Object.keys(logic.keys ?? {})
    .flatMap((id) => pendingMarksOf(logic.keys, id))
    .map((mark) => [mark, assign(markPureLogic(() => ({})))]);
  return { ...logic, actions: { ...logic.actions, ...Object.fromEntries(marks) } };
}
