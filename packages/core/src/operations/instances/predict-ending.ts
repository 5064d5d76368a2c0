import { repeatsAttempt } from "../../effects/cancelled-while-queued.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { decideEnding, type EndingDecision } from "../../ledger/key-decision.ts";
import { findKeyHistory } from "../../ledger/key-history.ts";
import type { MachineRuntime } from "../../planner/machines/machine-runtime.ts";
import { canEndDeadCall, staysDead } from "../../planner/saga/end-dead-calls.ts";
import { itemGroupOf, stepOfItem } from "../../planner/saga/item-groups.ts";
import { keyPolicyOf } from "../../planner/saga/key-policy.ts";
import { unconfirmedBecause } from "../../planner/saga/unknown-outcome-letter.ts";
import { groupRefOf } from "../../ports/item-groups.ts";
import type { EffectRecord, OpenCall } from "../../ports/records.ts";
import { callLabel } from "../../sagas/call-labels.ts";
import { type Finding, finding } from "../findings.ts";

/** How a call would end without being sent. */
export interface PredictedEnding {
  readonly finding: Finding;
  /** Whether the step may still get a result, and so be compensated. */
  readonly maySucceed: boolean;
}

const EVIDENCE: Readonly<Record<Exclude<EndingDecision, "not-made">, string>> = {
  "use-result": "it is known to have succeeded",
  "stop-refused": "its provider has refused it",
  follow: "its provider has accepted it, so the saga waits for its lookup to decide",
  ask: "its lookup is asked whether it took effect",
};

/** Predict how a saga that must compensate ends a dead-lettered call; undefined if the call waits for an operator. */
export function predictEnding(
  runtime: MachineRuntime,
  read: SagaLedger | undefined,
  call: EffectRecord,
): PredictedEnding | undefined {
  const history = read && findKeyHistory(read.records, call.idempotencyKey);
  if (!canEndDeadCall(runtime, call) || staysDead(runtime, call, history)) return undefined;
  const ends = endsText(call);
  const predict = (weight: "fine" | "warning", detail: string, maySucceed: boolean) => ({
    finding: finding("Running call", weight, detail),
    maySucceed,
  });
  // A child saga, or the items of a `forEach`, have the evidence.
  if (call.call.child || itemGroupOf(runtime, call.src)) return predict("fine", ends, true);
  const decision = decideEnding(history, keyPolicyOf(runtime, call.ref)?.lookup !== undefined);
  if (decision !== "not-made")
    return predict("fine", `${ends}: ${EVIDENCE[decision]}`, decision !== "stop-refused");
  const step = runtime.saga?.calls.get(groupRefOf(call.ref));
  if (unconfirmedBecause(call) === undefined || step?.isReadOnly)
    return predict("fine", ends, false);
  return (stepOfItem(runtime, call.ref) ?? step)?.compensation?.isOnFailure
    ? predict("fine", `${ends}: it may have taken effect, and is compensated`, false)
    : predict(
        "warning",
        `${ends}: it may have taken effect, which a new dead letter reports`,
        false,
      );
}

/** Predict how a cancellation ends a step's call that waits for its next attempt; undefined if the saga waits for that attempt. */
export function predictWithdrawal(
  { saga }: MachineRuntime,
  call: OpenCall,
): PredictedEnding | undefined {
  const step = saga?.calls.get(call.ref);
  if (!call.isInBackoff || step?.kind !== "call" || step.isPivot || step.child) return undefined;
  if (repeatsAttempt({ ...call, attempts: call.attempts + 1 })) return undefined;
  return { finding: finding("Running call", "fine", endsText(call)), maySucceed: false };
}

function endsText({ ref }: EffectRecord): string {
  return `'${callLabel(ref)}' ends without being sent again`;
}
