import {
  awaitsOperator,
  isConfirmed,
  leavesOf,
  remainsInEffect,
  standingOf,
} from "../../ledger/ledger-standing.ts";
import type { Answer, LedgerEntry } from "../../ports/ledger-entry.ts";
import type { ModelStep } from "../../sagas/saga-model.ts";
import { type Finding, finding } from "../findings.ts";

const MEANINGS = {
  "no-effect": "had no effect, so a restart runs it with a new key",
  kept: "took effect and stays, so a restart repeats its key",
  undone: "was undone by hand, so a restart runs it with a new key",
} as const satisfies Record<Answer, string>;

/** The most keys that a finding names. */
const NAMED_MAX = 10;

/**
 * Say what an answer records about these entries of one step, and check that the records do not contradict it.
 *
 * @param meaning - completes "this records that step 'charge' …"
 */
export function answerFindings(
  answer: Answer,
  entries: readonly LedgerEntry[],
  meaning: string = MEANINGS[answer],
): readonly Finding[] {
  const [first] = entries;
  if (first === undefined)
    return [finding("Answer", "refusal", "no effect is left to answer for: leave out the answer")];
  const keys = entries.flatMap(({ key }) => key ?? []);
  const more = keys.length > NAMED_MAX ? ` and ${keys.length - NAMED_MAX} more` : "";
  const named = `the answer is for '${keys.slice(0, NAMED_MAX).join("', '")}'${more}`;
  return [
    finding("Answer", "fine", `this records that step '${first.step}' ${meaning}`),
    ...(keys.length === 0 ? [] : [finding("Original call", "fine", named)]),
    ...severalFindings(entries),
    ...entries
      .flatMap((entry) => childRefusal(entry, answer) ?? contradiction(entry, answer) ?? [])
      .slice(0, 1),
  ];
}

function contradiction(entry: LedgerEntry, answer: Answer): Finding | undefined {
  const refusal = (why: string): Finding => finding("Evidence", "refusal", why);
  if (answer !== "no-effect")
    return entry.state === "refused"
      ? refusal(`its service refused step '${entry.step}', so it had no effect: answer no-effect`)
      : undefined;
  const confirmed = leavesOf([entry]).find(
    (one) => !one.entry.isReadOnly && isConfirmed(one.entry),
  );
  return (
    confirmed &&
    refusal(
      `its service has reported that step '${confirmed.entry.step}' succeeded, so it took effect: undo it, or answer that it is kept or was undone`,
    )
  );
}

/**
 * A warning for each command of a request that has had no reply, because it may still be in a queue.
 *
 * @param isUndoOpen - whether a compensating command has had no reply
 */
export function deliveryFindings(
  step: ModelStep | undefined,
  entry: LedgerEntry | undefined,
  isUndoOpen: boolean,
): readonly Finding[] {
  if (step?.kind !== "request" || entry === undefined) return [];
  const isOpen = !isConfirmed(entry) && entry.state !== "refused";
  const commands = [isOpen && step.request, isUndoOpen && step.compensation?.request];
  return commands.flatMap((request) =>
    request
      ? finding(
          "Open request",
          "warning",
          `${request.service} has not replied to '${request.command}', which may still be delivered and would then override this answer: first check that it is in no queue`,
        )
      : [],
  );
}

/** The entry that has taken the place of this one, and is or may be in effect too. */
export function successorOf(
  ledger: readonly LedgerEntry[],
  { step, item, isSuperseded }: LedgerEntry,
): LedgerEntry | undefined {
  return ledger.find(
    (one) =>
      isSuperseded &&
      !one.isSuperseded &&
      one.step === step &&
      one.item === item &&
      (one.isPending || standingOf(one) === "in-effect"),
  );
}

function severalFindings(entries: readonly LedgerEntry[]): readonly Finding[] {
  const count = leavesOf(entries).filter(({ entry }) => remainsInEffect(entry)).length;
  const detail =
    "this one answer covers several effects, and must be true of each: if they differ, first undo the remaining ones by hand, and answer that they were undone";
  return count > 1 ? [finding("Answer", "warning", detail)] : [];
}

/** An answer about a child covers its steps, but not those that are still its own to settle. */
function childRefusal(
  { child, isPending, compensation }: LedgerEntry,
  answer: Answer,
): Finding | undefined {
  if (child === undefined) return undefined;
  const refusal = (why: string): Finding =>
    finding("Child", "refusal", `the child saga '${child.machineId}' ${why}`);
  const leaves = leavesOf(child.ledger);
  const phases = [child, ...leaves.flatMap(({ path }) => path.map((one) => one.child))].map(
    (one) => one?.phase,
  );
  if (phases.includes("failed"))
    return refusal("has a failed compensation: resume or skip that first");
  if (phases.includes("running") || phases.includes("compensating"))
    return refusal("has not ended: wait for it, or cancel it");
  if (child.phase === "completed" && isPending && compensation && !compensation.error)
    return refusal("has been asked to undo its steps: wait for it");
  if (leaves.some(({ entry }) => awaitsOperator(entry)))
    return refusal("has an unknown outcome: settle its dead letter first");
  const kept = leaves.find(({ entry }) => entry.answer === "kept" && entry.deadLetterId)?.entry;
  return kept && answer !== "kept"
    ? refusal(
        `has a step that an operator kept: first resolve dead letter ${kept.deadLetterId} again, with the new answer`,
      )
    : undefined;
}
