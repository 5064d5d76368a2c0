import { groupKeyOf } from "../../ports/item-groups.ts";
import { findKeyHistory } from "../../ports/key-history.ts";
import type { EarlierCall, PastCall, SagaRecords } from "../../ports/records.ts";
import { idempotencyKeyOf, numberOfKey } from "../idempotency-key.ts";

/** The idempotency key under which a replay compensates an abandoned call. */
export interface ReplayKey {
  readonly key: string;
  /** Whether the key is first sent after the call is known to have succeeded. */
  readonly isAfterSuccess: boolean;
  /** How many of the step's late responses preceded the key. */
  readonly lateResponseCount?: number;
  /** Set if the key is repeated although the step has succeeded again since, so that its success cannot settle the step. */
  readonly isOvertaken?: true;
}

/** A replay that followed a late success, and may have worked before a further attempt of the step succeeded. */
interface OvertakenReplay {
  readonly hasSucceeded: boolean;
  readonly lateResponseCount: number;
}

/**
 * A compensation that ran before its call took effect did nothing, so a late success is compensated under a second key.
 * Once that key has succeeded, a further late success needs a further key. Until then it is repeated, which undoes nothing twice.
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
  if (!isAfterSuccess) return { key: first, isAfterSuccess };
  // Every attempt reads the result of the same child, so a further one has no effect.
  if (records === undefined || call.call.child) return { key: keyFor("late"), isAfterSuccess };
  const key = findReplayAfterSuccess(records, idempotencyKey)?.idempotencyKey ?? keyFor("late");
  const lateResponseCount = countLateResponses(records.calls, idempotencyKey);
  const overtaken = findOvertakenReplay(records, idempotencyKey);
  if (overtaken === undefined) return { key, isAfterSuccess, lateResponseCount };
  return overtaken.hasSucceeded
    ? { key: keyFor(`late-${lateResponseCount}`), isAfterSuccess, lateResponseCount }
    : { key, isAfterSuccess, lateResponseCount: overtaken.lateResponseCount, isOvertaken: true };
}

/** Undefined unless the step's latest replay is an {@link OvertakenReplay}. */
export function findOvertakenReplay(
  records: SagaRecords,
  stepKey: string,
): OvertakenReplay | undefined {
  const replay = findReplayAfterSuccess(records, stepKey);
  const history = replay && findKeyHistory(records, replay.idempotencyKey);
  if (!history?.mayHaveTakenEffect) return undefined;
  // Release 0.6 stored no count. Whatever the clocks say, its replay followed at least one success.
  const lateResponseCount =
    replay?.replays?.lateResponseCount ??
    Math.max(1, countLateResponses(records.calls, stepKey, history.firstSentAtMs));
  const isOvertaken = countLateResponses(records.calls, stepKey) > lateResponseCount;
  return isOvertaken ? { hasSucceeded: history.hasSucceeded, lateResponseCount } : undefined;
}

/** How many responses had reported a late success of the step's key by `untilMs`. */
export function countLateResponses(
  calls: readonly PastCall[],
  stepKey: string,
  untilMs = Number.POSITIVE_INFINITY,
): number {
  return calls
    .filter(({ idempotencyKey }) => idempotencyKey === stepKey)
    .flatMap(({ lateResponsesAtMs = [] }) => lateResponsesAtMs)
    .filter((atMs) => atMs <= untilMs).length;
}

function findReplayAfterSuccess({ calls }: SagaRecords, stepKey: string): PastCall | undefined {
  return calls.findLast((one) => one.stepIdempotencyKey === stepKey && one.replays?.isAfterSuccess);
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
