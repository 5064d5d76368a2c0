// A restart goes on from the effects that it keeps. No dry run can tell whether the new run will need them.

import type { JsonValue } from "../kernel/json.ts";
import type { LedgerEntry } from "../ports/ledger-entry.ts";
import type { SagaRecords } from "../ports/records.ts";
import { findStepCall, type KeptKey, type SagaRun } from "../ports/saga-snapshot.ts";
import { abandonedCallOf, requestOfLetter } from "../ports/saga-work-keys.ts";
import { findStep, type SagaModel } from "../sagas/saga-model.ts";
import { SAGA_STATES } from "../sagas/saga-names.ts";
import { hasResult } from "../sagas/saga-state.ts";
import { progressOf, type SagaPosition } from "./entries/saga-progress.ts";
import { isConfirmed, remainsInEffect } from "./ledger-standing.ts";
import type { UnknownOutcome } from "./outcome-reports.ts";

/** A `forEach` that has ended, and the keys of earlier runs that its items have repeated. */
export interface EndedGroup {
  readonly step: string;
  readonly keys: readonly string[];
}

/** The keys that are in effect when a saga is restarted. */
export function keptKeysOf(
  saga: SagaModel,
  ledger: readonly LedgerEntry[],
  { calls, letters }: SagaRecords,
): readonly KeptKey[] {
  const callsByKey = new Map(calls.map((call) => [call.idempotencyKey, call]));
  const lettersById = new Map(letters.map((letter) => [letter.id, letter]));
  return ledger.filter(remainsInEffect).flatMap((entry): readonly KeptKey[] => {
    const { step, key, attempts, deadLetterId = "" } = entry;
    const declared = findStep(saga, step);
    if (key === undefined || declared === undefined) return [];
    const letter = lettersById.get(deadLetterId);
    const call = callsByKey.get(key);
    if (call === undefined) {
      if (declared.kind !== "request") return [];
      const { command } = declared.request;
      const undo = isConfirmed(entry) ? "undo-late" : "undo-unconfirmed";
      return [{ step, key, command, undo: (letter && requestOfLetter(letter)?.undo) ?? undo }];
    }
    const { step: ref = call.ref, revision = call.revision } =
      (letter && abandonedCallOf(letter)) ?? {};
    return [{ step, key, ref, src: call.src, revision, attempts }];
  });
}

/**
 * A run without the kept keys whose steps it has called or passed, and the reports of those that it has not used. A run that
 * fails earlier leaves them kept, which its status shows.
 *
 * @param position - after the saga's transition
 */
export function settleKeptKeys(
  saga: SagaModel,
  run: SagaRun,
  position: SagaPosition & { readonly snapshot: JsonValue },
  {
    causeEventId,
    endedGroup,
  }: { readonly causeEventId: string; readonly endedGroup?: EndedGroup | undefined },
): { readonly run: SagaRun; readonly unused: readonly UnknownOutcome[] } {
  const { kept: all, ...rest } = run;
  if (all === undefined) return { run, unused: [] };
  const { snapshot, states } = position;
  const repeated = new Set(endedGroup?.keys);
  const useOf = ({ step: name, key }: KeptKey): "used" | "unused" | "open" => {
    const step = findStep(saga, name);
    if (step === undefined || progressOf(step, position).isSkipped) return "unused";
    if (endedGroup?.step === name) return repeated.has(key) ? "used" : "unused";
    const call = findStepCall(snapshot, name);
    if (call === undefined) return states.includes(SAGA_STATES.completed) ? "unused" : "open";
    // An operator or an older worker has ended the `forEach`, without saying which keys it used.
    if (step.kind === "forEach") return hasResult(snapshot, name) ? "used" : "open";
    return (call.requestId ?? call.key) === key ? "used" : "unused";
  };
  const kept = all.filter((one) => useOf(one) === "open");
  const unused = all.filter((one) => useOf(one) === "unused");
  // A key that stayed among the reused ones would count as relied on, and could not be compensated.
  const reused = Object.entries(run.reused ?? {}).filter(([name]) =>
    unused.every(({ step }) => step !== name),
  );
  return {
    run: {
      ...rest,
      ...(kept.length > 0 && { kept }),
      ...(run.reused && { reused: Object.fromEntries(reused) }),
    },
    unused: unused.map((one) => reportOf(one, causeEventId)),
  };
}

function reportOf(kept: KeptKey, causeEventId: string): UnknownOutcome {
  const evidence = { kind: "unused" } as const;
  if ("ref" in kept) return { call: { ...kept, causeEventId }, evidence };
  const { step, key: ofStep, undo } = kept;
  const cause = { eventType: kept.command, envelopeId: causeEventId };
  return { request: { step, ofStep, undo }, cause, evidence };
}
