import { plural } from "../../kernel/plural.ts";
import { type Share, shareText } from "../../kernel/share.ts";
import {
  ERASED_KINDS,
  type ErasedKind,
  type Erasure,
  type ErasurePlan,
  type ErasureWords,
  type KeptInstance,
} from "./erasure.ts";

const NAMED_MAX = 20;

const OUTSIDE =
  "Backups, the database's write-ahead log, brokers, logs, exports, whatever relays and feeds already delivered, and the error texts that alerts already sent to their channels.";

const LISTED =
  "Anything that the dry run listed as remaining. That list is not stored, because it can identify the customer.";

const KEPT: Readonly<Record<KeptInstance["reason"], string>> = {
  otherValue: "Instances with another customer's value",
  sameNumber: "Instances that have a shared number, but nothing that you gave",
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
    warnings: plan === null ? [] : warningsOf(plan),
    remains: plan === null ? [LISTED, OUTSIDE] : [...remainsOf(plan), OUTSIDE],
    next: [...(plan === null ? [] : searchesOf(plan)), ...sharesOf(share)],
  };
}

function warningsOf(plan: ErasurePlan): string[] {
  const { unfinished, target, instances, remaining, sharedNumbers = [], mentioning = [] } = plan;
  const { runningInstances, openDeadLetters, pendingCalls, pendingMessages } = unfinished;
  const { runningParents = 0 } = remaining;
  const bySubject = instances.filter(({ isBySubjectOnly }) => isBySubjectOnly);
  const machines = [...new Set(bySubject.map(({ machineId }) => machineId))];
  const numbers = sharedNumbers.map(
    ({ subject, consumers }) => `${subject} (${consumers.join(", ")})`,
  );
  return [
    numbers.length > 0 &&
      `Instances and dead letters with the same number may be unrelated, and belong to different customers: ${named(numbers)}. A subject that you name is erased in all machines and consumers. Erase by field or address with --include-mentions instead, or leave out what belongs to other customers.`,
    mentioning.length > 0 &&
      `These are erased whole, because they mention the customer: ${named(mentioning)}. So are messages without a subject that name one of these subjects. Leave out any instance of another customer. If a subject holds other customers' data too, as a mailing list does, name the other subjects instead of including mentions.`,
    runningInstances > 0 &&
      (target.endRunning
        ? `${plural(runningInstances, "running instance")} will be ended without compensation: nothing is refunded or undone.`
        : `The erasure will be refused because of ${plural(runningInstances, "running instance")}. Wait, compensate, or choose to end running instances, which does not compensate them.`),
    runningParents > 0 &&
      `${plural(runningParents, "running parent")} will lose a child saga. A step that waits for that child, or later undoes it, fails with an unknown outcome. To erase both, name the parent's subject.`,
    openDeadLetters > 0 &&
      `${plural(openDeadLetters, "open dead letter")} can never be replayed afterwards. This may be money that is still owed.`,
    pendingCalls > 0 &&
      `${plural(pendingCalls, "service call")} in flight or awaiting a retry may still take effect, and the result will not be recorded. This may be money that is still owed.`,
    pendingMessages > 0 && `${plural(pendingMessages, "pending message")} will never be delivered.`,
    machines.length > 0 &&
      `Instances of ${named(machines)} are included because they share a subject with a match. Check that they belong to this customer, and leave out any that do not.`,
  ].filter((line) => line !== false);
}

function remainsOf(plan: ErasurePlan): string[] {
  const { target, remaining, reused, kept = [], keptLetters = [], narrowed = [] } = plan;
  const { mentions, related, auditEntries, unsearchedMessages = 0 } = remaining;
  const subjects = mentions.filter((subject) => subject !== "");
  const keptLines = Object.entries(KEPT).map(([reason, label]) => {
    const names = kept
      .filter((one) => one.reason === reason)
      .map((one) => `${one.machineId}/${one.subject}`);
    return (
      names.length > 0 &&
      `${label}, with their history, calls, events and dead letters: ${names.join(", ")}.`
    );
  });
  return [
    ...keptLines,
    keptLetters.length > 0 &&
      `Failed starts and other dead letters that have a shared number, but nothing that you gave: ${keptLetters.join(", ")}.`,
    narrowed.length > 0 &&
      `Messages that neither belong to an erased instance nor contain the value, address or subject that you gave, under subjects that other customers may use too: ${narrowed.join(", ")}. To erase more of them, give more of the customer's names and addresses${target.includeMentions ? "" : ", with --include-mentions"}. Naming a number erases it for every customer.`,
    reused !== undefined &&
      `The current instances of these subjects, which started after the customer's data was stored: ${named(reused)}.`,
    subjects.length > 0 && `Other subjects that mention the customer: ${named(subjects)}.`,
    mentions.includes("") && "Messages without a subject that mention the customer.",
    unsearchedMessages > 0 &&
      `${plural(unsearchedMessages, "sealed message")} from brokers could not be searched, and may mention the customer: the body is binary, or the key is not in SAGASCOPE_SEAL_KEYS.`,
    related.length > 0 && `Other subjects in the same conversations: ${named(related)}.`,
    auditEntries > 0 &&
      `Audit entries that mention the customer and were not written in erasable form: ${auditEntries}.`,
  ].filter((line) => line !== false);
}

function searchesOf({ target, searched, remaining }: ErasurePlan): string[] {
  const others =
    "Also search for other spellings of the name, other addresses and phone numbers: give each as a subject, and include mentions.";
  return [
    searched !== undefined &&
      (searched.length > 0
        ? `Searched for mentions of: ${named(searched)}.`
        : "No mentions were searched for, because no subject or value is long enough."),
    !target.includeMentions &&
      remaining.mentions.length > 0 &&
      "To erase the mentions too, repeat the dry run with --include-mentions before you apply it. The erasure deletes the values by which they were found, so a later search may find nothing.",
    target.address !== undefined &&
      target.field === undefined &&
      "An address does not find the customer's instances that have another address, or none. Give the name too, with --field and --value.",
    target.address === undefined &&
      "Messages without a subject that have only the customer's e-mail address may remain. Erase by that address too.",
    others,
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

function named(names: readonly string[]): string {
  return `${names.slice(0, NAMED_MAX).join(", ")}${names.length > NAMED_MAX ? " and more" : ""}`;
}
