import { createHash } from "node:crypto";
import { addressOf, fieldKeyOf } from "../../projects/searchable-fields.ts";
import { OperationRefusedError } from "../errors.ts";

/**
 * Limits on the size of an erasure, because it runs in one transaction. A single subject is erased regardless of its
 * size.
 */
export const ERASED_SUBJECTS_MAX = 1_000;
export const ERASED_ROWS_MAX = 200_000;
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
  /** Also erase the other subjects whose data mentions the customer. */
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
  /** Service calls that are in flight, or waiting for their next attempt. */
  readonly pendingCalls: number;
  /** Deliveries, scheduled events and outbox messages. */
  readonly pendingMessages: number;
}

/** An instance that an erasure keeps, with its history, calls, events and dead letters. */
export interface KeptInstance {
  readonly machineId: string;
  readonly subject: string;
  /** It was named in `leaveOut`, it has another customer's value, or only its number links it to the customer. */
  readonly reason: "leftOut" | "otherValue" | "sameNumber";
}

/** A named number that is erased in several machines or consumers. */
export interface SharedNumber {
  readonly subject: string;
  readonly consumers: readonly string[];
}

/** The result of a dry run. It contains data that identifies the customer. */
export interface ErasurePlan {
  readonly target: ErasureTarget;
  readonly subjects: readonly string[];
  /** Those of `subjects` that are in use again, and their children. Their current instances remain. Absent if there are none. */
  readonly reused?: readonly string[];
  /** Those of `subjects` that other customers may use too. Absent from the plans of earlier releases, like the next five. */
  readonly narrowed?: readonly string[];
  readonly kept?: readonly KeptInstance[];
  /** Other dead letters that remain under those subjects, such as failed starts, as `consumer/subject`. */
  readonly keptLetters?: readonly string[];
  readonly sharedNumbers?: readonly SharedNumber[];
  /** The subjects, and the instances (`machine/subject`), that are erased whole only because they mention the customer. */
  readonly mentioning?: readonly string[];
  /** The texts whose mentions were searched for. */
  readonly searched?: readonly string[];
  /** The first few instances to be erased, with running instances listed first. */
  readonly instances: readonly {
    readonly machineId: string;
    readonly subject: string;
    readonly isRunning: boolean;
    /** Whether the instance is included only because another instance with the same subject has the field value. */
    readonly isBySubjectOnly: boolean;
  }[];
  readonly unfinished: UnfinishedWork;
  readonly remaining: {
    /** Other subjects whose data mentions the customer. An empty string represents messages without a subject. */
    readonly mentions: readonly string[];
    /** Other subjects in the same conversations, such as child instances. */
    readonly related: readonly string[];
    /** The number of audit entries that mention the customer and were not written in erasable form. */
    readonly auditEntries: number;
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
  /** What was searched for, and what to do next. Absent from the answers of consoles before 0.10.0. */
  readonly next?: readonly string[];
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

/** Create the error for a refused erasure. `problem` must never quote the target, because the message may be logged. */
export function erasureRefused(problem: string): OperationRefusedError {
  return new OperationRefusedError(`erase: ${problem}`);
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
  if (value === undefined && address === undefined && subjects.length === 0) {
    throw erasureRefused("give a subject, an e-mail address, or a searchable field and its value");
  }
  if (value !== undefined && fieldKeyOf(value) === "") {
    throw erasureRefused("the value must contain a letter or a digit");
  }
  if (subjects.some((subject) => subject.trim() === "")) {
    throw erasureRefused("a subject must not be blank");
  }
  if ([...subjects, value ?? ""].some((text) => /[\p{Cc}\p{Cs}]/u.test(text))) {
    throw erasureRefused("subjects and values must be printable text");
  }
  const leaveOut = target.leaveOut?.length ? [...new Set(target.leaveOut)].sort() : undefined;
  return { subjects, field, value, address, leaveOut, includeMentions, endRunning };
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
