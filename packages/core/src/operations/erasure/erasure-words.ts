import { plural } from "../../kernel/plural.ts";
import { type Share, shareText } from "../../kernel/share.ts";
import {
  ERASED_KINDS,
  type ErasedKind,
  type Erasure,
  type ErasurePlan,
  type ErasureWords,
  type KeptInstance,
  LISTED_MAX,
} from "./erasure.ts";

// The CLI and the console both show these sentences, so they name neither flags nor controls.

const SEARCHED_MAX = 20;

const OUTSIDE =
  "Backups, the database's write-ahead log, brokers, logs, exports, whatever relays and feeds already delivered, and the error texts that alerts already sent to their channels.";

const LISTED =
  "Anything that the dry run listed as remaining. That list is not stored, because it can identify the customer.";

const KEPT: Readonly<Record<KeptInstance["reason"], string>> = {
  openCall:
    "Instances whose saga has an open dead letter of a service call, a failed compensation or an effect that remains, which may be money that is still owed",
  severalValues:
    "Instances that have the customer's value and another, now or in an earlier use of their subject",
  sameName:
    "Instances and failed starts that have the customer's name but not the address, and may be a namesake's",
  similarValue: "Near matches, which have a similar value or an id in another case",
  mention: "Instances and failed starts that mention the customer",
  sameNumber: "Instances and failed starts whose subject does not prove whose they are",
  otherValue: "Instances with another customer's value",
  leftOut: "Instances that were left out",
};

/** Describe a dry run or a finished erasure. */
export function describeErasurePlan(
  { counts, plan }: Pick<Erasure, "counts" | "plan">,
  share?: Share,
): ErasureWords {
  return {
    counts: Object.entries(ERASED_KINDS)
      .map(([kind, label]) => ({ label, count: counts[kind as ErasedKind] }))
      .filter(({ count }) => count > 0),
    kept: plan === null ? [] : keptOf(plan),
    warnings: plan === null ? [] : warningsOf(plan),
    remains: plan === null ? [LISTED, OUTSIDE] : [...remainsOf(plan), OUTSIDE],
    next: [...(plan === null ? [] : searchesOf(plan)), ...sharesOf(share)],
  };
}

function warningsOf(plan: ErasurePlan): string[] {
  const { unfinished, target, remaining } = plan;
  const { runningInstances, openDeadLetters, pendingCalls, pendingMessages } = unfinished;
  const { openCallLetters = openDeadLetters, leftEffects = 0 } = unfinished;
  const otherLetters = openDeadLetters - openCallLetters;
  const { runningParents = 0 } = remaining;
  return [
    runningInstances > 0 &&
      (target.endRunning
        ? `${plural(runningInstances, "running instance")} will be ended without compensation: nothing is refunded or undone.`
        : `The erasure will be refused because of ${plural(runningInstances, "running instance")}. Wait, compensate, or choose to end running instances, which does not compensate them.`),
    runningParents > 0 &&
      `${plural(runningParents, "running parent")} will lose a child saga. A step that waits for that child, or later undoes it, fails with an unknown outcome. To erase both, name the parent's subject.`,
    openCallLetters > 0 &&
      `${plural(openCallLetters, "open dead letter")} of a service call or compensation can never be replayed afterwards. This may be money that is still owed.`,
    leftEffects > 0 &&
      `${plural(leftEffects, "saga")} with the status Effect remains will be deleted, and nothing is undone. This may be money that is still owed.`,
    otherLetters > 0 &&
      `${plural(otherLetters, openCallLetters > 0 ? "other open dead letter" : "open dead letter")} can never be replayed afterwards.`,
    pendingCalls > 0 &&
      `${plural(pendingCalls, "service call")} in flight or awaiting a retry may still take effect, and the result will not be recorded. This may be money that is still owed.`,
    pendingMessages > 0 && `${plural(pendingMessages, "pending message")} will never be delivered.`,
  ].filter((line) => line !== false);
}

function keptOf({ kept = [], keptLetters = [] }: ErasurePlan): NonNullable<ErasureWords["kept"]> {
  const groups = Object.entries(KEPT).map(([reason, label]) => ({
    label,
    keys: kept
      .filter((one) => one.reason === reason)
      .map((one) => `${one.machineId}/${one.subject}`),
  }));
  const letters = {
    label: "Dead letters of other consumers with the same subject",
    keys: keptLetters,
  };
  return [...groups, letters].filter(({ keys }) => keys.length > 0);
}

function remainsOf(plan: ErasurePlan): string[] {
  const { remaining, reused, narrowed = [] } = plan;
  const {
    mentions,
    messages = mentions,
    similarMessages = [],
    related,
    auditEntries,
    unsearchedMessages = 0,
  } = remaining;
  const subjects = messages.filter((subject) => subject !== "");
  return [
    ...keptOf(plan).map(({ label, keys }) => `${label}: ${keys.join(", ")}.`),
    narrowed.length > 0 &&
      `Messages that are not provably the customer's, under these subjects: ${narrowed.join(", ")}.`,
    reused !== undefined &&
      `The current instances of these subjects, which started after the customer's data was stored: ${reused.join(", ")}.`,
    subjects.length > 0 &&
      `Messages that mention the customer and belong to no instance, under these subjects: ${subjects.join(", ")}.`,
    mentions.includes("") && "Messages without a subject that mention the customer.",
    similarMessages.length > 0 &&
      `Near matches in messages, which have an id in another case, under these subjects: ${similarMessages.map((subject) => subject || "(no subject)").join(", ")}.`,
    remaining.isIncomplete === true &&
      `Further mentions and related subjects: each list ends at ${LISTED_MAX}.`,
    unsearchedMessages > 0 &&
      `${plural(unsearchedMessages, "sealed message")} from brokers could not be searched, and may mention the customer: the body is binary, or the key is not in SAGASCOPE_SEAL_KEYS.`,
    related.length > 0 && `Other subjects in the same conversations: ${related.join(", ")}.`,
    Boolean(remaining.operatorTexts) &&
      `Audit entries, notes and saved views, with their jobs and commands, that have a searched text which may be another's: ${remaining.operatorTexts}. To erase those with a name, include mentions; for any other text, give that text as a subject.`,
    auditEntries > 0 &&
      `Audit entries that mention the customer and were not written in erasable form: ${auditEntries}.`,
  ].filter((line) => line !== false);
}

function searchesOf({ target, searched, searchedAddresses = 0 }: ErasurePlan): string[] {
  return [
    searched !== undefined &&
      (searched.length > 0
        ? `Searched for mentions of: ${firstOf(searched)}.`
        : "No mentions were searched for, because no subject or value is long enough."),
    searchedAddresses > 0 &&
      `Also searched for the e-mail addresses that only the customer's instances have: ${searchedAddresses}.`,
    target.address !== undefined &&
      target.field === undefined &&
      "An address does not find the customer's instances that have another address, or none. Give a searchable field and its value too.",
    target.address === undefined &&
      "Messages without a subject that have only the customer's e-mail address may remain. Erase by that address too.",
    "Also search for other spellings of the name, other addresses and phone numbers: give each as a subject.",
  ].filter((line) => line !== false);
}

function sharesOf(share: Share | undefined): string[] {
  if (share === undefined || share.count === 1) return [];
  const others = Array.from({ length: share.count }, (_, at) => ({ ...share, index: at + 1 }))
    .filter(({ index }) => index !== share.index)
    .map(shareText);
  return [
    `This database holds only share ${shareText(share)}. Run the same erasure in ${others.join(", ")}.`,
  ];
}

function firstOf(terms: readonly string[]): string {
  const more = terms.length - SEARCHED_MAX;
  return `${terms.slice(0, SEARCHED_MAX).join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
}
