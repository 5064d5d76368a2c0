// The name of the facts on which an action is offered. A diagnosis, a dry run and the real run all compute it here.

import { createHash } from "node:crypto";
import { ownerOfCall } from "../../ledger/entries/ledger-of.ts";
import type { SagaLedger } from "../../ledger/entries/saga-ledger.ts";
import { dispositionOf, mostSerious } from "../../ledger/ledger-standing.ts";
import { itemIndexOf } from "../../ports/item-groups.ts";
import type { LedgerEntry } from "../../ports/ledger-entry.ts";
import type { Seen } from "../../ports/records.ts";
import { runOf } from "../../ports/saga-snapshot.ts";
import { hasFailedToCompensate } from "../../sagas/saga-state.ts";
import { failureIn } from "../failures/step-failure.ts";
import { hasStopped, stoppedIn } from "../instances/deepest-cause.ts";
import type { InstanceAction } from "../instances/instance-action.ts";
import { entriesNamed } from "../ledger/record-findings.ts";
import { letterEntryOf } from "../letters/letter-entry.ts";

/** An action on a saga, or the id of the dead letter that a command is for. */
export type Repairing = InstanceAction | string;

/** The entries that a repair is about. A parent's entry contains those of the descendant that the repair is passed on to. */
export function targetsOf(read: SagaLedger, repair: Repairing): readonly LedgerEntry[] {
  const { saga, instance, ledger } = read;
  if (typeof repair === "string") {
    const entry = letterEntryOf(read, repair)?.entry;
    return entry ? [entry] : ledger.filter(({ deadLetterId }) => deadLetterId === repair);
  }
  if (repair.kind === "restart") return ledger;
  if (repair.kind === "record") return entriesNamed(ledger, repair.entry);
  const current = ledger.filter(({ isSuperseded }) => !isSuperseded);
  if (hasFailedToCompensate(instance))
    return current.filter(({ step }) => step === failureIn(instance.snapshot)?.step);
  if ("call" in repair && repair.call !== undefined) {
    const owner = ownerOfCall(saga, { ref: repair.call }).step;
    const index = itemIndexOf(repair.call);
    const named = current.filter(({ step, item }) => step === owner && (index ?? item) === item);
    if (named.length > 0) return named;
  }
  return ledger.filter(
    (entry) =>
      hasStopped(entry) ||
      (entry.child && stoppedIn(entry.child, entry.isPending === true).length > 0),
  );
}

/** Undefined if the repair is about no entry. */
export function seenOf(read: SagaLedger, repair: Repairing): Seen | undefined {
  const { instance, records } = read;
  const entries = targetsOf(read, repair);
  const worst = mostSerious(entries);
  const letters = new Map(records.letters.map((letter) => [letter.id, letter]));
  // The texts of errors are left out, because a late report can change them without changing the facts.
  const factsOf = (entry: LedgerEntry): unknown => {
    const { resolution, revision, errorName, isSent } = letters.get(entry.deadLetterId ?? "") ?? {};
    return [
      [entry.step, entry.key, dispositionOf(entry), entry.hasSucceeded, entry.isPending],
      [entry.attempts, entry.compensation?.attempts, entry.compensation?.error !== undefined],
      [entry.deadLetterId, resolution, revision, errorName, isSent === true],
      [entry.child?.phase, entry.child?.ledger.map(factsOf)],
    ];
  };
  const run = typeof repair === "string" ? undefined : runOf(instance.snapshot)?.number;
  const facts = JSON.stringify([instance.subject, run, entries.map(factsOf)]);
  const digest = createHash("sha256").update(facts).digest("hex").slice(0, 8);
  if (typeof repair !== "string" && repair.kind === "restart")
    return { state: `${instance.phase}.${digest}` };
  if (worst === undefined) return undefined;
  const entry = entries.length === 1 ? (worst.key ?? worst.step) : worst.step;
  return { entry, state: `${dispositionOf(worst)}.${digest}` };
}
