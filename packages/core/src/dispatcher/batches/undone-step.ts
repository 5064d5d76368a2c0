import { isReportedUndone } from "../../ledger/late-answers.ts";
import { remainsInEffect } from "../../ledger/ledger-standing.ts";
import type { PreparedWork } from "../../planner/work/work.ts";
import { leavesEffects } from "../../ports/child-calls.ts";
import type { InstanceKey, LaneStore } from "../../ports/engine-store.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import { requestWorkKey } from "../../ports/saga-work-keys.ts";
import { parseRequestId, REQUEST_ID } from "../../sagas/request-id.ts";

/** A compensation that was run by replaying the dead letter of an unknown outcome. */
interface ReplayedUndo {
  /** The idempotency key or request id that it undoes. */
  readonly key: string | undefined;
  /** Of the dead letter, when it was replayed. */
  readonly workKey: string;
  readonly occurrences?: number;
}

/** The replayed compensation that this work is the result of, or a reply to. */
export function replayedUndoOf({ work, decoded }: PreparedWork): ReplayedUndo | undefined {
  if (work.kind === "effect-result") {
    const { replays, stepIdempotencyKey: key } = work.effect.call;
    const { outcome } = work;
    const isUndone = outcome.kind === "answered" && !leavesEffects(work.effect, outcome.output);
    return replays && isUndone ? { ...replays, key } : undefined;
  }
  if (work.kind !== "delivery" || decoded?.kind !== "decoded") return undefined;
  const id = parseRequestId(decoded.envelope.extensions[REQUEST_ID]);
  if (id?.undo === undefined || id.undo === "undo" || id.machineId !== work.delivery.sink)
    return undefined;
  return { key: id.ofStep, workKey: requestWorkKey({ ...id, undo: id.undo }) };
}

/** The step that is compensated once `undo` succeeds; undefined if it already is, or if some of its effect remains. */
export async function findUndoneStep(
  store: Pick<LaneStore, "findLedger" | "findLetter">,
  instance: InstanceKey,
  undo: ReplayedUndo,
): Promise<string | undefined> {
  const own = lastEffectOfStep((await store.findLedger(instance)) ?? [], undo.key);
  if (own?.deadLetterId === undefined) return undefined;
  // A success that was reported since the replay began may have landed after the compensation.
  const letter = await store.findLetter(own.deadLetterId);
  const isUnchanged =
    letter?.workKey === undo.workKey &&
    letter.occurrences === (undo.occurrences ?? letter.occurrences);
  return isUnchanged ? own.step : undefined;
}

/** The entry with this key, if it is not undone and nothing else of its step remains. */
export function lastEffectOfStep(
  ledger: readonly LedgerEntry[],
  key: string | undefined,
): LedgerEntry | undefined {
  const own = ledger.find((entry) => entry.key === key);
  if (own === undefined || own.state === "undone") return undefined;
  return remainingOf(ledger, own.step).every((entry) => entry === own) ? own : undefined;
}

/** The entries that keep a step from being called compensated. */
export function remainingOf(ledger: readonly LedgerEntry[], step: string): readonly LedgerEntry[] {
  return ledger.filter(
    (entry) =>
      entry.step === step &&
      (entry.isPending || remainsInEffect(entry)) &&
      !isReportedUndone(entry),
  );
}
