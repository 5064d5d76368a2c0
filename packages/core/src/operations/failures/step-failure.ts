import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { isJsonObject } from "../../kernel/json.ts";
import { contextOf } from "../../ledger/entries/saga-progress.ts";
import type { InstanceKey } from "../../ports/engine-store.ts";
import type { PastCall } from "../../ports/records.ts";
import { COMPENSATION_PREFIX } from "../../sagas/saga-names.ts";
import type { SagaFailure } from "../../sagas/saga-types.ts";

/** The error that ended a saga, with the `cause` chain of the call that threw it. Not masked. */
export interface StepFailure extends SagaFailure, Pick<ErrorRecord, "causes"> {}

/** The failure recorded in a saga's snapshot; undefined if there is none, or if the snapshot is not a saga's. */
export function failureIn(
  snapshot: unknown,
  calls: readonly Pick<PastCall, "ref" | "errors">[] = [],
): StepFailure | undefined {
  const { error, compensated } = contextOf(snapshot);
  if (!isJsonObject(error) || typeof error.step !== "string" || !Array.isArray(compensated))
    return undefined;
  const { step } = error;
  const reason = String(error.reason ?? "error") as SagaFailure["reason"];
  const failure = { step, reason, type: String(error.type), message: String(error.message ?? "") };
  const thrown = calls.findLast((call) => call.ref === refOf(failure))?.errors.at(-1);
  return thrown?.message === failure.message ? { ...failure, causes: thrown.causes } : failure;
}

/** A failed call. For a `forEach`, it has the errors of the item that failed first. */
export interface FailedCall extends Pick<PastCall, "ref" | "errors"> {
  readonly itemErrors: PastCall["errors"] | null;
  /** The child saga that the call, or that item, ran or undid. */
  readonly child?: InstanceKey | null;
}

/** Like {@link failureIn}, but with an item's error for a `forEach`, whose own message lists the items and so differs between sagas. */
export function rootFailureIn(
  snapshot: unknown,
  calls: readonly FailedCall[],
): StepFailure | undefined {
  const failure = failureIn(snapshot, calls);
  const item = failure && calls.findLast(({ ref }) => ref === refOf(failure))?.itemErrors?.at(-1);
  return item
    ? { ...failure, type: item.name, message: item.message, causes: item.causes }
    : failure;
}

/** The child saga whose call ended a saga, if any. */
export function failedChildIn(
  snapshot: unknown,
  calls: readonly FailedCall[],
): InstanceKey | undefined {
  const failure = failureIn(snapshot);
  return (failure && calls.findLast(({ ref }) => ref === refOf(failure))?.child) ?? undefined;
}

function refOf({ step, reason }: SagaFailure): string {
  return reason === "compensation" ? COMPENSATION_PREFIX + step : step;
}
