import type { Answer, LedgerEntry } from "../../ports/ledger-entry.ts";
import { awaitsOperator, leavesOf, remainsInEffect } from "../../ports/ledger-standing.ts";
import { type Finding, finding } from "../findings.ts";

const MEANINGS = {
  "no-effect": "had no effect, so a restart runs it with a new key",
  kept: "took effect and stays, so a restart repeats its key",
  undone: "was undone by hand, so a restart runs it with a new key",
} as const satisfies Record<Answer, string>;

/** The most keys that a finding names. */
const NAMED_MAX = 10;

/** Say what an answer records about these entries of one step, and check that nothing in flight can contradict it. */
export function answerFindings(
  answer: Answer,
  entries: readonly LedgerEntry[],
): readonly Finding[] {
  const [first] = entries;
  if (first === undefined) return [finding("Answer", "refusal", "no effect is left to answer for")];
  const keys = entries.flatMap(({ key }) => key ?? []);
  const more = keys.length > NAMED_MAX ? ` and ${keys.length - NAMED_MAX} more` : "";
  const named = `the answer is for '${keys.slice(0, NAMED_MAX).join("', '")}'${more}`;
  return [
    finding("Answer", "fine", `this records that step '${first.step}' ${MEANINGS[answer]}`),
    ...(keys.length === 0 ? [] : [finding("Original call", "fine", named)]),
    ...severalFindings(entries),
    ...entries.flatMap((entry) => childRefusal(entry, answer) ?? []).slice(0, 1),
  ];
}

function severalFindings(entries: readonly LedgerEntry[]): readonly Finding[] {
  const count = leavesOf(entries).filter(({ entry }) => remainsInEffect(entry)).length;
  const detail =
    "this one answer covers several effects, and must be true of each: if they differ, first undo the remaining ones by hand, and answer that they were undone";
  return count > 1 ? [finding("Answer", "warning", detail)] : [];
}

/** An answer about a child covers its steps, but not those that are still its own to settle. */
function childRefusal({ child }: LedgerEntry, answer: Answer): Finding | undefined {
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
  if (leaves.some(({ entry }) => awaitsOperator(entry)))
    return refusal("has an unknown outcome: settle its dead letter first");
  const kept = leaves.find(({ entry }) => entry.answer === "kept" && entry.deadLetterId)?.entry;
  return kept && answer !== "kept"
    ? refusal(
        `has a step that an operator kept: first resolve dead letter ${kept.deadLetterId} again, with the new answer`,
      )
    : undefined;
}
