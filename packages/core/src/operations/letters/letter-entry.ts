import { parseChart } from "../../charts/parse-chart.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { InstanceRecord, LetterRecord } from "../../ports/records.ts";
import { requestOfLetter } from "../../ports/saga-work-keys.ts";
import { findStep, type ModelStep, sagaModelOf } from "../../sagas/saga-model.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import { isAnswered } from "../ledger/call-attempts.ts";
import { keyOfLetter } from "../ledger/call-evidence.ts";
import { ledgerOf } from "../ledger/ledger-of.ts";
import { progressOf } from "../ledger/saga-progress.ts";
import type { OperationDependencies } from "../operation-dependencies.ts";

/** The ledger entry that an `unknown_outcome` dead letter is about. */
export interface LetterEntry {
  readonly instance: InstanceRecord;
  readonly entry: LedgerEntry;
  readonly step: ModelStep;
  /** Whether an attempt with the entry's key gave the saga a result. */
  readonly hasResult: boolean;
  /** The idempotency keys under which the entry's compensation has been called. */
  readonly undoKeys: readonly string[];
}

/**
 * Undefined if the saga or its step no longer exists. Needs none of the saga's code.
 *
 * @param key - the step's idempotency key or request id, if it is known
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function findLetterEntry(
  { lanes, commands, charts }: OperationDependencies,
  letter: LetterRecord,
  key = requestOfLetter(letter)?.ofStep,
): Promise<LetterEntry | undefined> {
  const lane = { machineId: letter.consumer, subject: letter.subject };
  const instance = (await lanes.load([lane], [])).instance(lane);
  const past = instance && (await commands.findPast?.(instance));
  const stored = instance && (await charts.findChart(instance.chartId));
  const saga = stored && sagaModelOf(parseChart(stored.chart));
  if (saga === undefined || instance === undefined || past === undefined) return undefined;
  const sought = key ?? keyOfLetter(past.calls, letter);
  const entry = ledgerOf(saga, instance, past).find(
    (one) => sought !== undefined && one.key === sought,
  );
  const step = entry && findStep(saga, entry.step);
  if (entry === undefined || step === undefined) return undefined;
  const hasResult = past.calls.some(
    (call) => call.idempotencyKey === entry.key && isAnswered(call),
  );
  const undoKeys = past.calls
    .filter(({ stepIdempotencyKey }) => stepIdempotencyKey === entry.key)
    .map(({ idempotencyKey }) => idempotencyKey);
  return { instance, entry, step, hasResult, undoKeys };
}

/** What to do first, if the saga has yet to run the entry's compensation itself. */
export function whyOwed({ instance, entry, step, hasResult }: LetterEntry): string | undefined {
  const isOwed =
    !entry.isSuperseded &&
    step.compensation !== undefined &&
    (hasResult || step.compensation.isOnFailure) &&
    !progressOf(step, instance).hasPassedCompensation;
  if (!isOwed) return undefined;
  if (hasFailedToCompensate(instance)) return "resume the saga first";
  return instance.status === "active" ? "wait until the saga has ended" : undefined;
}
