import type { ErrorRecord } from "../../dead-letters/letter.ts";
import { isJsonObject } from "../../kernel/json.ts";
import type { PastCall } from "../../ports/records.ts";
import { COMPENSATION_PREFIX } from "../../sagas/saga-names.ts";
import type { SagaFailure } from "../../sagas/saga-types.ts";
import { contextOf } from "../ledger/saga-progress.ts";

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
  const ref = reason === "compensation" ? COMPENSATION_PREFIX + step : step;
  const thrown = calls.findLast((call) => call.ref === ref)?.errors.at(-1);
  return thrown?.message === failure.message ? { ...failure, causes: thrown.causes } : failure;
}
