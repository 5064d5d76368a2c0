import type { SharedTopicFinding } from "../../choreography/shared-topics.ts";
import type { LetterStanding } from "../../dead-letters/advise.ts";
import type { LetterEvidence } from "../../dead-letters/evidence.ts";

/** The work that a dead letter is about, by the names that its author declared. */
export interface LetterWork {
  readonly consumer: string;
  readonly source: string;
  readonly reason: string;
  /** The saga's step, or else the service, the dead-letter state or the event's type. */
  readonly name: string;
  /** Set if `name` is a saga's step. */
  readonly step?: {
    /** Whether the step's compensation has failed, and not the step. */
    readonly isCompensation: boolean;
    readonly isItem: boolean;
    readonly hasCompensation: boolean;
  };
  /** Set for the unknown outcome of a chart's or XState machine's call. */
  readonly isMachineCall?: true | undefined;
}

/** Runs a read whose cost grows with an incident, or reuses a recent result of the same name. */
export type ShareRead = <T>(name: string, read: () => Promise<T>) => Promise<T>;

/** The filter of the instance list that matches exactly a part's instances. */
export interface SagaFilter {
  readonly machine: string;
  readonly is?: "failed" | "compensated" | "effect_remains";
  readonly failure?: string;
  readonly retrying?: string;
  readonly lookups?: string;
  readonly ended?: "15m" | "1h" | "24h" | "7d" | undefined;
}

/** The filter of the dead-letter list, and of a selection, that matches exactly a part's dead letters. */
interface LetterFilter {
  readonly machine: string;
  readonly cause: string;
  readonly reason: string;
  readonly type: string | undefined;
  readonly evidence?: LetterEvidence | undefined;
}

export interface NamedCause {
  readonly fingerprint: string;
  readonly error: string;
  readonly count: number;
}

/** Those of an incident's sagas or messages that are in one situation. `count` is the length of the list that `filter` gives. */
export type Part = {
  /** Stays the same while the part exists. */
  readonly id: string;
  readonly count: number;
  /** Set if it has many small causes: their number, and the largest. */
  readonly fold?:
    | { readonly causeCount: number; readonly causes: readonly NamedCause[] }
    | undefined;
} & (
  | {
      readonly kind: "letters";
      readonly filter: LetterFilter;
      readonly project: string;
      readonly work: LetterWork;
      /** The most usable standing among the sampled dead letters, in the order `ready`, `later`, `missing`, `past`. */
      readonly standing?: LetterStanding | undefined;
      /** Set if the sampled dead letters differ in standing, or if all are `past` but the sample does not cover the whole part. */
      readonly mayDiffer?: boolean;
      /** Set if the events are unrouted because they were meant for another project. */
      readonly sharedTopic?: SharedTopicFinding | undefined;
      readonly isInDoubt: boolean;
      readonly hasSucceeded?: true | undefined;
      readonly lookup?: "open" | "found-nothing" | undefined;
    }
  | {
      /** `failed`: a compensation has failed, and the reader sees no dead letter for it. `lookups`: the lookups of pending calls keep throwing or finding nothing. */
      readonly kind: "retrying" | "compensated" | "failed" | "lookups";
      readonly filter: SagaFilter;
      /** One of the instances. */
      readonly subject: string;
      readonly isLowerBound?: boolean;
      /** Set if nearly every saga fails at its step, a schedule is failing, or its retries have lasted while no call succeeded there. */
      readonly isOutage?: true | undefined;
      /** The failing schedule whose runs are among these sagas. */
      readonly schedule?: string | undefined;
    }
);

/** A group of dead letters, retries or failed sagas, before it is merged with the others of its cause. */
export interface Finding {
  /** The machine, relay, feed or source. For a failure that has spread through a family, the machine of the step. */
  readonly consumer: string;
  /** The step, service or event type. */
  readonly name: string;
  readonly isCompensation: boolean;
  /** A few members, with their masked errors. */
  readonly samples: readonly { readonly subject: string; readonly error: string }[];
  /** Whether the texts of other members' errors differ from the samples'. */
  readonly varies?: boolean | undefined;
  /** The machines above the samples, from the top down, if they are child sagas. */
  readonly parents?: readonly (readonly string[])[];
  readonly firstAt?: Date | undefined;
  readonly lastAt?: Date | undefined;
  /** Whether it needs a person even if nothing else has the same cause. */
  readonly isUrgent: boolean;
  /** Set if it is urgent only because a few calls wait long for their next attempt. It is listed, but raises no alert yet. */
  readonly isListedOnly?: boolean | undefined;
  /** Whether its share of the machine's sagas rose within the last hour. */
  readonly hasRisen?: boolean | undefined;
  readonly part: Part;
}

/** One cause, or many small ones, at one step or input. */
export interface Incident extends Omit<Finding, "part" | "samples" | "varies"> {
  /** `PLACE-CAUSE`. The incidents of one step share the first half, which a link follows once their causes are regrouped. */
  readonly id: string;
  /** What its members' errors have in common. */
  readonly error: string;
  /** Whether an effect is in doubt, or could not be undone. No limit hides such an incident. */
  readonly isHarmful: boolean;
  readonly isGrowing: boolean;
  /** In the order in which to repair them. */
  readonly parts: readonly Part[];
}
