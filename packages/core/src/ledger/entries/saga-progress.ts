import { isJsonObject, type JsonObject, type JsonValue } from "../../kernel/json.ts";
import { findStepCall, reusedKeysOf, runOf } from "../../ports/saga-snapshot.ts";
import type { ModelStep } from "../../sagas/saga-model.ts";
import type { SagaFailure } from "../../sagas/saga-types.ts";

/** The parts of an instance that its ledger depends on. */
export interface SagaPosition {
  readonly status: string;
  readonly states: readonly string[];
  readonly snapshot: unknown;
}

/** What a saga's snapshot records about one step, in the current run. */
export interface StepProgress {
  /** Undefined unless the step has completed. */
  readonly result: JsonValue | undefined;
  /** Whether the saga is at the step, or was terminated there. */
  readonly isAtStep: boolean;
  readonly isAtCompensation: boolean;
  /** Whether the step's `when` was false. */
  readonly isSkipped: boolean;
  /** Whether the saga was at the step when it accepted a cancellation. */
  readonly isCancelledHere: boolean;
  /** Whether the saga passed the compensation, which it also does when an operator skips it. */
  readonly hasPassedCompensation: boolean;
  /** The step's own failure. A cancellation or a failed compensation overwrites it. */
  readonly failure: SagaFailure | undefined;
  readonly compensationFailure: SagaFailure | undefined;
  readonly call: ReturnType<typeof findStepCall>;
  /** The keys that a restart carried over, until the saga reaches the step. */
  readonly reusedKeys: readonly string[];
}

/** Read a step's progress. An operator can edit the context, so no field is assumed to exist. */
export function progressOf(
  { name, state, retryState, compensation }: Pick<ModelStep, "name"> & Partial<ModelStep>,
  { states, snapshot }: SagaPosition,
): StepProgress {
  const { results, failures, compensated, error, skipped, cancellation } = contextOf(snapshot);
  const own = (byStep: unknown): JsonValue | undefined =>
    isJsonObject(byStep) && Object.hasOwn(byStep, name) ? byStep[name] : undefined;
  const isIn = (path: string | undefined): boolean =>
    path !== undefined && states.some((one) => one === path || one.startsWith(`${path}.`));
  const errors = [error, own(failures)].filter(
    (one) => isJsonObject(one) && one.step === name && one.reason !== "cancelled",
  ) as unknown as readonly SagaFailure[];
  return {
    result: own(results),
    isAtStep: isIn(state) || isIn(retryState),
    isAtCompensation: isIn(compensation?.state),
    isSkipped: Array.isArray(skipped) && skipped.includes(name),
    isCancelledHere: isJsonObject(cancellation) && cancellation.step === name,
    hasPassedCompensation: Array.isArray(compensated) && compensated.includes(name),
    failure: errors.find(({ reason }) => reason !== "compensation"),
    compensationFailure: errors.find(({ reason }) => reason === "compensation"),
    call: findStepCall(snapshot as JsonValue, name),
    reusedKeys: reusedKeysOf(runOf(snapshot as JsonValue), name) ?? [],
  };
}

/** A snapshot's context; empty if it has none. */
export function contextOf(snapshot: unknown): JsonObject {
  return isJsonObject(snapshot) && isJsonObject(snapshot.context) ? snapshot.context : {};
}
