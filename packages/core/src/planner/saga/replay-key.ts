import { groupKeyOf } from "../../ports/item-groups.ts";
import { findKeyHistory } from "../../ports/key-history.ts";
import type { EarlierCall, SagaRecords } from "../../ports/records.ts";
import { idempotencyKeyOf, numberOfKey } from "../idempotency-key.ts";

/** The idempotency key under which a replay compensates an abandoned call. */
export interface ReplayKey {
  readonly key: string;
  /** Whether the key is first sent after the call is known to have succeeded. */
  readonly isAfterSuccess: boolean;
}

/**
 * A compensation that ran before its call took effect did nothing, so a late success is compensated under a second key.
 *
 * @param ref - of the compensation
 */
export function replayKeyOf(
  call: EarlierCall,
  ref: string,
  records: SagaRecords | undefined,
): ReplayKey {
  const { machineId, subject, revision, idempotencyKey } = call;
  const { forEach } = call.call;
  const ofStep = forEach ? (forEach.groupKey ?? groupKeyOf(idempotencyKey)) : idempotencyKey;
  const keyFor = (purpose: string): string =>
    idempotencyKeyOf(machineId, subject, `${ref}/${purpose}`, numberOfKey(ofStep) ?? revision);
  const first = keyFor("unconfirmed");
  const isAfterSuccess =
    call.hasSucceededLate === true && !(records && mayHaveUndone(records, idempotencyKey, first));
  return { key: isAfterSuccess ? keyFor("late") : first, isAfterSuccess };
}

/**
 * Whether the step's latest compensation is a replay under `undoKey`, and may have worked. A late response suggests that the step took effect
 * only afterwards. A lookup's finding does not, unless another lookup had missed the step since the compensation was sent.
 */
export function mayHaveUndone(
  records: SagaRecords,
  stepKey: string | undefined,
  undoKey: string | undefined,
): boolean {
  const latest = records.calls.findLast((one) => one.stepIdempotencyKey === stepKey);
  const undo = findKeyHistory(records, undoKey);
  if (!latest?.ref.includes("#") || latest.idempotencyKey !== undoKey || !undo?.mayHaveTakenEffect)
    return false;
  return !findKeyHistory(records, stepKey)?.statements.some((one) =>
    one.kind === "lookup"
      ? (one.found === "nothing" || one.found === "pending") && (one.atMs ?? 0) > undo.firstSentAtMs
      : one.kind === "response" && one.isLate,
  );
}
