import { awaitsOperator, leavesOf } from "../../ledger/ledger-standing.ts";
import { awaitedChildOf } from "../../ports/child-calls.ts";
import type { CommandRecord, LetterRecord } from "../../ports/records.ts";
import { abandonedCallOf } from "../../ports/saga-work-keys.ts";
import type { RepairFacts } from "../commands/repair-facts.ts";
import { stoppedIn } from "../instances/deepest-cause.ts";
import { findLetterEntry } from "./letter-entry.ts";

/** What the replay of a parent's dead letter does first, because the cause is in the child's family. */
type LetterCause =
  | { readonly kind: "resume"; readonly command: CommandRecord }
  | { readonly kind: "replay"; readonly letter: LetterRecord };

/**
 * Undefined unless the dead letter is that of a call whose child still has a failed compensation, or is that of an unknown
 * outcome which the child has reported too, as before 0.5.
 */
export function findLetterCause(
  facts: RepairFacts,
  command: CommandRecord,
  letter: LetterRecord,
): LetterCause | undefined {
  const { id: letterId, source, consumer: machineId, subject, effectId, resolvedAt } = letter;
  if (source !== "effect" || resolvedAt !== undefined || command.parameters.edit !== undefined)
    return undefined;
  const resume = (call?: string): LetterCause => {
    const parameters = { ...command.parameters, ...(call === undefined ? {} : { call }) };
    return {
      kind: "resume",
      command: {
        ...command,
        target: { ...command.target, letterId, machineId, subject },
        parameters,
      },
    };
  };
  const abandoned = abandonedCallOf(letter);
  if (abandoned === undefined) {
    const { work, past } = facts.member({ machineId, subject }) ?? {};
    const call = work?.calls.find(({ id }) => id === effectId);
    const key = call?.status === "dead" ? awaitedChildOf(call.call.progress) : undefined;
    const child = key && past?.children?.get(key.subject);
    return child && stoppedIn(child, false).length > 0 ? resume(call?.ref) : undefined;
  }
  const child = findLetterEntry(facts, letter)?.entry.child;
  if (child === undefined) return undefined;
  if (stoppedIn(child, false).length > 0) return resume(abandoned.step);
  const open = leavesOf(child.ledger).find(({ entry }) => awaitsOperator(entry))?.entry;
  const ofChild = facts.members
    .flatMap(({ work }) => work.letters)
    .find(({ id }) => id === open?.deadLetterId);
  return ofChild ? { kind: "replay", letter: ofChild } : undefined;
}
