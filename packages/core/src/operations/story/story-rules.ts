// What belongs to a story. docs/explanation/stories.md summarises these rules for users.

import type { Story, StoryEnvelope } from "./story.ts";
import type { MetInstance } from "./story-source.ts";

/** What has been read of a story so far. */
export interface Findings extends Pick<Story, "subject" | "subjects"> {
  /** The instances of every subject that has been met, oldest first. */
  readonly instances: ReadonlyMap<string, readonly MetInstance[]>;
  /** Every envelope that has been met, in recorded order. */
  readonly envelopes: readonly StoryEnvelope[];
  /** The conversation that the story owns, if any. */
  readonly correlationId: string | undefined;
}

/** The envelopes that belong to a story, and those of them whose consequences do too. */
export interface Selection {
  readonly kept: readonly StoryEnvelope[];
  readonly followed: readonly StoryEnvelope[];
}

export function selectEnvelopes(found: Findings): Selection {
  const batchOf = ({ subject, type, causationId }: StoryEnvelope): string =>
    JSON.stringify([subject, type, causationId]);
  const sizes = new Map<string, number>();
  for (const batch of found.envelopes.map(batchOf)) sizes.set(batch, (sizes.get(batch) ?? 0) + 1);
  const kept: StoryEnvelope[] = [];
  const followed: StoryEnvelope[] = [];
  const causes = new Set<string | null>();
  for (const envelope of found.envelopes) {
    const verdict = judgeEnvelope(found, envelope, {
      isCaused: causes.has(envelope.causationId),
      isInBatch: envelope.machineId !== null && sizes.get(batchOf(envelope)) !== 1,
    });
    if (verdict === "keep") {
      const consumers = envelope.consumers.filter(({ subject }) => found.subjects.has(subject));
      kept.push({ ...envelope, consumers });
    }
    if (verdict !== "follow") continue;
    kept.push(envelope);
    followed.push(envelope);
    causes.add(envelope.id);
  }
  return { kept, followed };
}

function judgeEnvelope(
  found: Findings,
  { subject, machineId, consumers }: StoryEnvelope,
  { isCaused, isInBatch }: { readonly isCaused: boolean; readonly isInBatch: boolean },
): "follow" | "keep" | "omit" {
  if (subject === found.subject) return "follow";
  const reached = consumers.filter(({ isMachine }) => isMachine).map((one) => one.subject);
  const isForStory = reached.some((one) => found.subjects.has(one));
  const isForPeer = !isForStory && reached.some((one) => isPeer(found, one));
  if (found.subjects.has(subject)) return isInBatch && isForPeer ? "omit" : "follow";
  const owners = instancesOf(found, subject);
  const isForeign = isPeer(found, subject) || owners.some(({ parent }) => parent !== null);
  if (isForPeer || (!isForStory && (isInBatch || isForeign))) return "omit";
  // A long-lived instance answers on the story's behalf. Any other instance continues a story of its own.
  if (machineId !== null)
    return isCaused && owners.some((one) => one.isLongLived) ? "follow" : "keep";
  if (isForeign) return "keep";
  const isUnowned = owners.length === 0 && !instancesOf(found, found.subject)[0]?.isLongLived;
  return isCaused || isUnowned ? "follow" : "keep";
}

/** The subjects that the story has started and shares with no other, and that it does not have yet. */
export function selectStarted(found: Findings, { followed }: Selection): string[] {
  const created = followed.flatMap(({ consumers }) =>
    consumers.flatMap(({ revision, subject }) => (revision === 1 ? subject : [])),
  );
  // Where the chain of causes is broken, the story's own correlation id is the only evidence.
  const seqs = new Set(found.envelopes.flatMap(({ machineId, seq }) => (machineId ? [] : seq)));
  const correlated = [...found.instances.values()]
    .flat()
    .filter(({ correlationId }) => correlationId === found.correlationId)
    .filter(({ start }) => start === null || seqs.has(start.seq))
    .map(({ subject }) => subject);
  return [...new Set([...created, ...correlated])].filter(
    (subject) =>
      !found.subjects.has(subject) && !isPeer(found, subject) && !isShared(found, subject),
  );
}

/** Whether a subject is another of the story's own kind, such as another order. */
function isPeer(found: Findings, subject: string): boolean {
  if (found.subjects.has(subject)) return false;
  const [first] = instancesOf(found, subject);
  return instancesOf(found, found.subject).some(({ machineId }) => machineId === first?.machineId);
}

function isShared(found: Findings, subject: string): boolean {
  const beganAtMs = instancesOf(found, found.subject)[0]?.startedAtMs ?? 0;
  return instancesOf(found, subject).some(
    ({ parent, startedAtMs, isLongLived, start, otherSenders }, index) =>
      parent !== null ||
      startedAtMs < beganAtMs ||
      // A long-lived listener to the subject's own events does not make it shared.
      (isLongLived && (index === 0 || (start !== null && start.subject !== subject))) ||
      otherSenders.some((sender) => !found.subjects.has(sender)),
  );
}

function instancesOf({ instances }: Findings, subject: string): readonly MetInstance[] {
  return instances.get(subject) ?? [];
}
