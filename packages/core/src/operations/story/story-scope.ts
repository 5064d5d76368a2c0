import type { Position } from "../diagnosis/place.ts";
import { letterIdsOf, mainSubjectsOf, type Story } from "./story.ts";

/** How many instances, and how many subjects without one, a diagnosis reads besides the subject's own. */
const RELATED_MAX = 50;

/** The part of a story that a diagnosis reads. */
export interface StoryScope {
  readonly instances: readonly Position[];
  /** The subjects whose events and pending deliveries are read, although they may have no instance. */
  readonly subjects: readonly string[];
  /** The subjects all of whose dead letters belong to the story. */
  readonly mainSubjects: readonly string[];
  readonly letterIds: readonly string[];
  readonly startedBy: string | undefined;
}

/** Prefer the instances that have failed, and then those that are active. A diagnosis chooses among child sagas itself. */
export function scopeOf(story: Story): StoryScope {
  const consumers = story.envelopes
    .flatMap((envelope) => envelope.consumers)
    .filter(({ isMachine, subject }) => isMachine && story.subjects.get(subject) !== "child");
  const subjectsWith = (outcome: string): string[] =>
    consumers.flatMap((one) => (one.outcome === outcome ? one.subject : []));
  const failed = new Set(subjectsWith("failed"));
  const rank = ({ subject, isActive }: Story["instances"][number]): number =>
    2 * Number(failed.has(subject)) + Number(isActive);
  return {
    instances: story.instances
      .filter(({ relation }) => relation !== "child")
      .sort((one, other) => rank(other) - rank(one))
      .slice(0, RELATED_MAX),
    subjects: [...new Set([...failed, ...subjectsWith("pending")])].slice(0, RELATED_MAX),
    mainSubjects: mainSubjectsOf(story),
    letterIds: letterIdsOf(story),
    startedBy: story.startedBy,
  };
}
