import type { DescribedLetter, LetterWork } from "@sagascope/core/internal";
import type { InstanceFilter } from "../instances/instance-filter.ts";

/** The filter of the dead-letter list, and of a selection, that matches exactly a part's dead letters. */
interface LetterFilter {
  readonly machine: string;
  readonly cause: string;
  readonly reason: string;
  readonly type: string | undefined;
}

/** Those of an incident's sagas or messages that are in one situation. `count` is the length of the list that `filter` gives. */
export type Part = {
  /** Stays the same while the part exists. */
  readonly id: string;
  readonly count: number;
} & (
  | {
      readonly kind: "letters";
      readonly filter: LetterFilter;
      readonly project: string;
      readonly work: LetterWork;
      readonly isInDoubt: boolean;
      readonly hasSucceeded?: true | undefined;
      readonly lookup?: DescribedLetter["lookup"];
    }
  | {
      /** `failed`: a compensation has failed, and the reader sees no dead letter for it. */
      readonly kind: "retrying" | "compensated" | "failed";
      readonly filter: InstanceFilter & { readonly machine: string };
      /** One of the instances. */
      readonly subject: string;
      readonly isLowerBound?: boolean;
    }
);

/** A group of dead letters, retries or failed sagas, before it is merged with the others of its cause. */
export interface Finding {
  /** The machine, relay, feed or source. For a failure that has spread through a family, the machine of the step. */
  readonly consumer: string;
  /** The step, service or event type. */
  readonly name: string;
  readonly isCompensation: boolean;
  /** Masked. */
  readonly error: string;
  readonly firstAt?: Date | undefined;
  readonly lastAt?: Date | undefined;
  /** Whether it needs a person even if nothing else has the same cause. */
  readonly isUrgent: boolean;
  /** Whether its share of the machine's sagas rose within the last hour. */
  readonly hasRisen?: boolean | undefined;
  readonly part: Part;
}

/** One cause at one step or input. */
export interface Incident extends Omit<Finding, "part"> {
  readonly id: string;
  readonly isGrowing: boolean;
  /** In the order in which to repair them. */
  readonly parts: readonly Part[];
}
