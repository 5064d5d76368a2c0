import type { JsonValue } from "../../kernel/json.ts";
import { countLateResponses } from "../../ledger/step-history/call-undos.ts";
import { decideStep, type StepHistory } from "../../ledger/step-history/step-decision.ts";
import { idempotencyKeyOf, numberOfKey } from "../../planner/idempotency-key.ts";
import { groupKeyOf } from "../../ports/item-groups.ts";
import type { EarlierCall, PastCall } from "../../ports/records.ts";

/** The compensation with which a replay undoes an abandoned call. */
export interface ReplayUndo {
  readonly key: string;
  /** Whether the key is first sent after the call is known to have succeeded. */
  readonly isAfterSuccess: boolean;
  /** How many of the step's late responses preceded the key. */
  readonly lateResponseCount?: number | undefined;
  /** Set if the key is repeated although the step may have taken effect since, so that its success cannot settle the step. */
  readonly isOvertaken?: boolean;
}

/**
 * Name the key that `decideStep` asks for. The names must not change, because providers hold the keys of stored calls.
 *
 * @param snapshot - of the saga
 * @param ref - of the compensation
 * @param calls - of the saga
 */
export function replayUndoOf(
  call: EarlierCall,
  snapshot: JsonValue | undefined,
  ref: string,
  history: StepHistory | undefined,
  calls: readonly PastCall[],
): ReplayUndo {
  const { machineId, subject, revision, idempotencyKey } = call;
  const { forEach, child } = call.call;
  const ofStep = forEach ? (forEach.groupKey ?? groupKeyOf(idempotencyKey)) : idempotencyKey;
  const keyFor = (purpose: string): string =>
    idempotencyKeyOf(
      { machineId, subject, snapshot },
      `${ref}/${purpose}`,
      numberOfKey(ofStep) ?? revision,
    );
  const isAfterSuccess = call.hasSucceededLate === true;
  const first = keyFor(isAfterSuccess ? "late" : "unconfirmed");
  // Every attempt reads the result of the same child, so a further one has no effect.
  if (history === undefined || child) return { key: first, isAfterSuccess };
  const { repeats, isCleared } = decideStep(history);
  const confirmed = history.undos.filter(({ outcome }) => outcome === "confirmed");
  const replayOf = (key: string | undefined): PastCall["replays"] =>
    calls.find((one) => one.idempotencyKey === key)?.replays;
  const count = countLateResponses(calls.filter((one) => one.idempotencyKey === idempotencyKey));
  // Forcing a replay that has settled the step only repeats it.
  const settling = isCleared && replayOf(confirmed.at(-1)?.key) ? confirmed.at(-1) : undefined;
  const repeated = repeats ?? settling;
  if (repeated !== undefined) {
    const earlier = replayOf(repeated.key);
    const isOvertaken = repeated.order === "overtaken";
    const known = isOvertaken ? Math.min(1, count) : count;
    const lateResponseCount = earlier?.isAfterSuccess && (earlier.lateResponseCount ?? known);
    return {
      key: repeated.key,
      isAfterSuccess: !!earlier?.isAfterSuccess,
      lateResponseCount,
      isOvertaken,
    };
  }
  const isUsedUp = (key: string): boolean =>
    history.undos.some((one) => one.key === key && one.outcome !== "refused");
  let key = first;
  for (let number = Math.max(2, count); isUsedUp(key); number += 1) key = keyFor(`late-${number}`);
  // An operator replays a step that was compensated before only after finding it in effect.
  return isAfterSuccess || confirmed.length > 0
    ? { key, isAfterSuccess: true, lateResponseCount: count }
    : { key, isAfterSuccess };
}
