import { keyOfChild } from "../../kernel/share.ts";
import { parentOf } from "../../ports/child-calls.ts";
import type { LaneStore } from "../../ports/engine-store.ts";
import { answerOfResolution } from "../../ports/ledger-entry.ts";
import type { InstanceRecord } from "../../ports/records.ts";
import { skipAnswersOf } from "../../ports/saga-snapshot.ts";

/**
 * Whether an operator has answered in an ancestor that this child saga was undone by hand. The child's own records do not
 * show that.
 *
 * @throws {StoreUnavailableError} if the store cannot be reached
 */
export async function isUndoneAbove(
  store: Pick<LaneStore, "load" | "findLedger" | "findLetter">,
  { subject, snapshot }: InstanceRecord,
): Promise<boolean> {
  const link = parentOf(snapshot);
  const parent = link && (await store.load([link], [])).instance(link);
  if (parent === undefined) return false;
  const ownKey = keyOfChild(subject);
  const entry = (await store.findLedger(parent))?.find(({ key }) => key === ownKey);
  const letter = entry?.deadLetterId && (await store.findLetter(entry.deadLetterId));
  const ofLetter = letter ? answerOfResolution(letter.resolution) : undefined;
  const answer = ofLetter ?? skipAnswersOf(parent.snapshot)?.[ownKey]?.answer;
  return answer === "undone" || entry?.recorded !== undefined || isUndoneAbove(store, parent);
}
