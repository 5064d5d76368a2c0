import type { Position } from "../diagnosis/place.ts";
import type { Comparison } from "../diagnosis/usually.ts";

/** A machine that an envelope has reached, or another consumer that has not accepted it. */
export interface StoryConsumer {
  /** The machine's id, or the name of a relay or feed. */
  readonly name: string;
  readonly isMachine: boolean;
  readonly subject: string;
  /** `failed`: the envelope, or a call or timer that it caused, has the open dead letter `letterId`. */
  readonly outcome: "handled" | "pending" | "failed";
  readonly letterId: string | null;
  /** The transition that it caused; null if there is none, or if a later instance has the subject. */
  readonly revision: number | null;
}

/** An envelope of a story, without its data. */
export interface StoryEnvelope {
  readonly seq: string;
  readonly id: string;
  readonly type: string;
  readonly topic: string;
  readonly source: string;
  readonly subject: string;
  /** The machine that published it; null if it came from outside. */
  readonly machineId: string | null;
  readonly correlationId: string;
  readonly causationId: string | null;
  readonly atMs: number;
  /** The time of its Kafka record, or else `atMs`. */
  readonly sentAtMs?: number;
  /** Orders observed events that have the same time. */
  readonly tiePlace?: number | undefined;
  readonly consumers: readonly StoryConsumer[];
  /** For an event from outside that has a number as its subject, and started another: the routes' `keyFrom` paths at which its data repeats that number. */
  readonly subjectPaths?: readonly string[];
}

/**
 * How a subject is part of a story. `own`: the story is named after it. `started`: the story started it. `child`: it is
 * a child saga. `shared`: it only exchanged events with the story, and its other events are not part of it.
 */
export type StoryRelation = "own" | "started" | "child" | "shared";

/** An instance that takes part in a story. */
export interface StoryInstance extends Position {
  readonly relation: StoryRelation;
  readonly isActive: boolean;
}

/** Everything that happened because of one subject, such as an order, under any subject and correlation id. */
export interface Story {
  /** The subject that began it: `order-42`, also in the story of `payment-9`. */
  readonly subject: string;
  /** The subject that started this one, but has a story of its own, such as a batch. */
  readonly startedBy: string | undefined;
  /** The machine that distinguishes `startedBy` from other things with the same number; absent if it is no number. */
  readonly startedByMachineId?: string | undefined;
  /** The correlation id of its first instance. */
  readonly correlationId: string | undefined;
  /** Whether it began that conversation, and shares it with no subject of its kind. */
  readonly ownsConversation: boolean;
  /** Whether its first instance serves one request after another, as a customer's basket does. */
  readonly isLongLived: boolean;
  /** Whether it is that of a child saga, whose parent is `startedBy`. */
  readonly isChild: boolean;
  /** The subjects that belong to it entirely. */
  readonly subjects: ReadonlyMap<string, Exclude<StoryRelation, "shared">>;
  /** The machine that distinguishes `subject` from other things with the same number; absent if it is no number. */
  readonly machineId?: string | undefined;
  /**
   * The machines that have one of its subjects, or the subject that was asked for, only by chance: payment 42 in the story
   * of order 42. A shared instance is also in `instances`.
   */
  readonly namesakes: readonly Position[];
  /** Its instances that have the number which was asked for, although no route or start shows that they share their ids. */
  readonly coincident?: readonly Position[];
  /** In recorded order. */
  readonly envelopes: readonly StoryEnvelope[];
  /** Oldest first. */
  readonly instances: readonly StoryInstance[];
  /** Whether a limit ended the read, so that envelopes or instances are missing. */
  readonly isCut: boolean;
  /** How `subject` compares with similar ones, if that was read for `tiePlace`. */
  readonly comparison?: Comparison;
}

/** The limits of one read. A round follows the story one subject further. */
export const STORY_LIMITS = { envelopes: 1_000, subjects: 200, rounds: 16 } as const;

/** The story's subjects other than child sagas, its own first. */
export function mainSubjectsOf({ subjects }: Story): string[] {
  return [...subjects].flatMap(([subject, relation]) => (relation === "child" ? [] : subject));
}

/**
 * The story's envelopes as they are shown. Kafka's topics are stored in any order, so observed events take their records'
 * times. A story with an instance keeps the order in which its machines received them.
 */
export function shownEnvelopesOf(story: Story): readonly StoryEnvelope[] {
  if (!isObservedStory(story)) return story.envelopes;
  return story.envelopes
    .map((one) => ({ ...one, atMs: one.sentAtMs ?? one.atMs }))
    .sort((one, other) => one.atMs - other.atMs || (one.tiePlace ?? 0) - (other.tiePlace ?? 0));
}

export function isObservedStory({ envelopes, instances }: Story): boolean {
  return instances.length === 0 && envelopes.every((one) => one.machineId === null);
}

/** The open dead letters of the story's envelopes, which include those in shared instances. */
export function letterIdsOf({ envelopes }: Story): string[] {
  return envelopes.flatMap(({ consumers }) => consumers.flatMap(({ letterId }) => letterId ?? []));
}
