import { createHash } from "node:crypto";
import { addressOf, fieldKeyOf } from "../../projects/searchable-fields.ts";
import { OperationRefusedError } from "../errors.ts";

/**
 * Limits on the size of an erasure, because it runs in one transaction. A single subject is erased regardless of its
 * size.
 */
export const ERASED_SUBJECTS_MAX = 1_000;
export const ERASED_ROWS_MAX = 200_000;
/** Only a value that is not a customer's, such as a common word, has more mentions than this. */
export const LISTED_MAX = 10_000;
/** How long after its dry run an erasure can be applied. */
export const ERASURE_PLAN_TTL_MS = 24 * 60 * 60 * 1000;

/** Whose data to erase: that of some subjects, of a searchable field's value, of an e-mail address, or of several of these. */
export interface ErasureTarget {
  readonly subjects?: readonly string[];
  readonly field?: string;
  readonly value?: string;
  /** Finds the instances that have it in any searchable field, and the messages without a subject that mention it. */
  readonly address?: string;
  /** Instances to keep, as `machine/subject`. */
  readonly leaveOut?: readonly string[];
  /** Instances to erase although nothing proves that they are the customer's, as `machine/subject`. */
  readonly include?: readonly string[];
  /** Also erase the messages that mention the customer and belong to no instance. */
  readonly includeMentions?: boolean;
  /** Delete running instances too. They are not compensated. */
  readonly endRunning?: boolean;
}

/** The kinds of rows that an erasure counts, with their labels. */
export const ERASED_KINDS = {
  instances: "Instances",
  history: "History revisions",
  events: "Events",
  deliveries: "Pending deliveries",
  scheduledEvents: "Scheduled events",
  timers: "Timers",
  calls: "Service calls",
  receipts: "Receipts",
  deadLetters: "Dead letters",
  outboxMessages: "Outbox messages",
  commands: "Operator commands",
  bulkJobs: "Rows of selections and bulk jobs",
  searchFields: "Search index entries",
  notes: "Notes, saved views and recent places",
  auditEntries: "Audit entries (their values)",
} as const;

export type ErasedKind = keyof typeof ERASED_KINDS;

/** The number of rows of each kind that are deleted, or from which the customer's data is removed. */
export type ErasureCounts = Readonly<Record<ErasedKind, number>>;

/** Work that an erasure abandons. Any of it may represent money that is still owed. */
export interface UnfinishedWork {
  readonly runningInstances: number;
  readonly openDeadLetters: number;
  /** Those of them that are about a saga's calls or compensations. Absent from the plans of earlier releases, like the next. */
  readonly openCallLetters?: number;
  /** Sagas with the status Effect remains. */
  readonly leftEffects?: number;
  /** Service calls that are in flight, or waiting for their next attempt. */
  readonly pendingCalls: number;
  /** Deliveries, scheduled events and outbox messages. */
  readonly pendingMessages: number;
}

/**
 * An instance that an erasure lists and keeps, with its history, calls, events, dead letters and child sagas. It may
 * have been deleted, or have failed to start.
 */
export interface KeptInstance {
  readonly machineId: string;
  readonly subject: string;
  readonly reason:
    | "openCall"
    | "severalValues"
    | "sameName"
    | "similarValue"
    | "mention"
    | "sameNumber"
    | "otherValue"
    | "leftOut";
}

/** The result of a dry run. It contains data that identifies the customer. */
export interface ErasurePlan {
  readonly target: ErasureTarget;
  readonly subjects: readonly string[];
  /** Those of `subjects` that are in use again, and their children. Their current instances remain. Absent if there are none. */
  readonly reused?: readonly string[];
  /** Those of `subjects` that other customers may use too. Absent from the plans of earlier releases, like the next three. */
  readonly narrowed?: readonly string[];
  readonly kept?: readonly KeptInstance[];
  /** The dead letters of other consumers that remain under those subjects, as `consumer/subject`. */
  readonly keptLetters?: readonly string[];
  /** The texts whose mentions were searched for. */
  readonly searched?: readonly string[];
  /** The number of further e-mail addresses that were searched for. They come from the customer's instances, where they are masked. */
  readonly searchedAddresses?: number;
  /** The instances to be erased, with running instances listed first. */
  readonly instances: readonly {
    readonly machineId: string;
    readonly subject: string;
    readonly isRunning: boolean;
  }[];
  readonly unfinished: UnfinishedWork;
  readonly remaining: {
    /** Other subjects whose data mentions the customer. An empty string represents messages without a subject. */
    readonly mentions: readonly string[];
    /** Those of `mentions` in which a message mentions the customer and belongs to no instance. */
    readonly messages?: readonly string[];
    /** The subjects in which such a message only has one of the customer's ids in another case. */
    readonly similarMessages?: readonly string[];
    /** Whether a list ends at {@link LISTED_MAX}. */
    readonly isIncomplete?: boolean;
    /** Other subjects in the same conversations, such as child instances. */
    readonly related: readonly string[];
    /** The number of audit entries that mention the customer and were not written in erasable form. */
    readonly auditEntries: number;
    /** The number of audit entries, notes and saved views that have a searched text which may be another's. */
    readonly operatorTexts?: number;
    /** The number of sealed broker messages that could not be searched. Absent from the plans of earlier releases. */
    readonly unsearchedMessages?: number;
    /** The number of running instances that lose a child saga. Absent from the plans of earlier releases. */
    readonly runningParents?: number;
  };
}

/** The description of an erasure that both the console and the CLI show. */
export interface ErasureWords {
  /** The row count of each kind, omitting kinds with no rows. */
  readonly counts: readonly { readonly label: string; readonly count: number }[];
  readonly warnings: readonly string[];
  readonly remains: readonly string[];
  /** The first lines of `remains` as data: what can be named, by reason. Absent from the answers of consoles before 0.11.0. */
  readonly kept?: readonly { readonly label: string; readonly keys: readonly string[] }[];
  /** What was searched for, and what to do next. */
  readonly next: readonly string[];
}

/** An erasure, from its dry run to its completion. */
export interface Erasure {
  readonly id: string;
  /** Salted SHA-256 in hex over the target and the subjects. */
  readonly hash: string;
  /** The status is `expired` when the dry run is too old, and also when another erasure removed the same customer. */
  readonly status: "planned" | "done" | "expired";
  readonly counts: ErasureCounts;
  /** Null unless the status is `planned`. */
  readonly plan: ErasurePlan | null;
  readonly words: ErasureWords;
  readonly createdBy: string;
  readonly createdAt: Date;
  readonly expiresAt: Date;
  readonly erasedBy: string | null;
  readonly finishedAt: Date | null;
}

/** Create the error for a refused erasure. `problem` may quote only a mistyped instance, because the message may be logged. */
export function erasureRefused(problem: string): OperationRefusedError {
  return new OperationRefusedError(`erase: ${problem}`);
}

/** An instance's name as an error quotes it. */
export function quoted(key: string): string {
  return `'${key.length > 200 ? `${key.slice(0, 200)}…` : key}'`;
}

/** @throws {OperationRefusedError} if the target is empty, or could match every customer */
export function checkedTarget(target: ErasureTarget): ErasureTarget {
  const { field, includeMentions = false, endRunning = false } = target;
  const subjects = [...new Set(target.subjects)].sort();
  const value = target.value?.trim();
  if ((field === undefined) !== (value === undefined)) {
    throw erasureRefused("a field and a value must be given together");
  }
  const address = target.address === undefined ? undefined : addressOf(target.address);
  if (target.address !== undefined && address === undefined) {
    throw erasureRefused("the address must be one e-mail address, such as ada@example.org");
  }
  const [leaveOut, include] = [target.leaveOut, target.include].map((keys) =>
    keys?.length ? [...new Set(keys)].sort() : undefined,
  );
  if (value === undefined && address === undefined && subjects.length === 0 && !include) {
    throw erasureRefused(
      "give a subject, an instance, an e-mail address, or a searchable field and its value",
    );
  }
  if (value !== undefined && fieldKeyOf(value) === "") {
    throw erasureRefused("the value must contain a letter or a digit");
  }
  if (subjects.some((subject) => subject.trim() === "")) {
    throw erasureRefused("a subject must not be blank");
  }
  if (
    [...subjects, ...(include ?? []), ...(leaveOut ?? []), value ?? ""].some((text) =>
      /[\p{Cc}\p{Cs}]/u.test(text),
    )
  ) {
    throw erasureRefused("subjects and values must be printable text");
  }
  for (const key of include ?? []) {
    if (!/^[^/]+\/./.test(key))
      throw erasureRefused(`name an instance to include as MACHINE/SUBJECT, not ${quoted(key)}`);
    if (leaveOut?.includes(key))
      throw erasureRefused(`${quoted(key)} cannot be both included and left out`);
  }
  return { subjects, field, value, address, leaveOut, include, includeMentions, endRunning };
}

/** See {@link Erasure.hash}. */
export function erasureHash(
  salt: string,
  target: ErasureTarget,
  subjects: readonly string[],
): string {
  return createHash("sha256")
    .update(JSON.stringify([salt, target, subjects]))
    .digest("hex");
}
