import type { Position } from "../diagnosis/place.ts";
import type { StoryEnvelope } from "./story.ts";

/** An instance that a story has met, and that may belong to it. */
export interface MetInstance extends Position {
  readonly isActive: boolean;
  readonly isLongLived: boolean;
  readonly correlationId: string;
  readonly startedAtMs: number;
  /** What its machine published under its subject before this time belongs to an earlier instance. */
  readonly lifeStartMs: number;
  /** The subject of the saga that runs it as a child. */
  readonly parent: string | null;
  /** The event that created it; null if that has expired or is hidden. */
  readonly start: Pick<StoryEnvelope, "seq" | "subject" | "machineId" | "causationId"> | null;
  /** The other subjects under which the producer of `start` has sent it events. */
  readonly otherSenders: readonly string[];
}

/** The start of a conversation, and a sample of its instances, oldest first. */
export interface ConversationSample {
  readonly first: Pick<StoryEnvelope, "seq" | "subject"> | null;
  readonly instances: readonly Position[];
}

/** The envelopes that one round asks for. */
export interface Frontier {
  /** Those that have these subjects, or have reached their instances. */
  readonly subjects: readonly string[];
  /** Those that these envelopes caused. */
  readonly causes: readonly StoryEnvelope[];
  /** Those that came from outside with this correlation id, and have no recorded cause. */
  readonly correlationId: string | undefined;
  /** The positions to leave out. */
  readonly known: readonly string[];
}

/** The bounded reads from which a story is derived. Each subject is a participant: see `participants.ts`. */
export interface StorySource {
  /** Oldest first. */
  listInstances(subjects: readonly string[]): Promise<readonly MetInstance[]>;
  sampleConversation(correlationId: string): Promise<ConversationSample>;
  /** The other subjects in the chains of events that started this one, nearest first. */
  listOrigins(subject: string): Promise<readonly string[]>;
  advance(frontier: Frontier): Promise<{
    readonly envelopes: readonly StoryEnvelope[];
    /** The subjects of the child sagas of `frontier.subjects`. */
    readonly children: readonly string[];
    readonly isCut: boolean;
  }>;
}

/** An instance as it is stored. */
export interface StoredInstance extends Omit<MetInstance, "parent"> {
  readonly parent: Position | null;
  /** Whether it can take the event that started it again, until another event ends it. */
  readonly takesStartAgain: boolean;
  /** For a serial subject: the event types that its chart may publish. */
  readonly publishes: readonly string[];
}

/** A route to a machine. */
export interface StoryRoute extends Pick<StoryEnvelope, "topic" | "type"> {
  readonly machineId: string;
  /** Null if the event's subject selects the instance. */
  readonly keyFrom: string | null;
}

/** The reads of a {@link StorySource}, by stored subjects. */
export interface StoredStories extends Pick<StorySource, "sampleConversation"> {
  listInstances(subjects: readonly string[]): Promise<readonly StoredInstance[]>;
  listRoutes(): Promise<readonly StoryRoute[]>;
  /** The senders in the chains of events that started these machines, or any machine, under the subject. Nearest first. */
  listOrigins(
    subject: string,
    machineIds: readonly string[] | null,
  ): Promise<readonly Pick<StoryEnvelope, "subject" | "machineId">[]>;
  advance(frontier: Frontier): Promise<{
    readonly envelopes: readonly StoryEnvelope[];
    readonly children: readonly { readonly subject: string; readonly parent: Position }[];
    readonly isCut: boolean;
  }>;
}
