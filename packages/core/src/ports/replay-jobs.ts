import type { JsonValue } from "../kernel/json.ts";
import type { CommandRecord } from "./records.ts";

/** A filter on open dead letters; omitted fields match everything. */
export interface LetterFilter {
  /** The machine, relay or feed that created the dead letter. */
  readonly consumer?: string;
  readonly reason?: string;
  /** Fingerprint of the cause. */
  readonly cause?: string;
  readonly eventType?: string;
  /** A case-insensitive substring of the subject. */
  readonly subject?: string;
  readonly capturedFrom?: Date;
  readonly capturedBefore?: Date;
  /** Match only the dead letters with these ids. */
  readonly ids?: readonly string[];
  /** The ids of dead letters to exclude, even if they match all other fields. */
  readonly exceptIds?: readonly string[];
  /** The id of a bulk dry run. Matches only the dead letters whose replay that dry run predicted to succeed. */
  readonly succeededIn?: string;
}

/**
 * What a selection is frozen for. `replay` selects replayable open dead letters, `resolve` and `assign` all open ones,
 * `lookup` those of paused steps and unknown outcomes, `archive` resolved ones, and `restore` archived ones.
 */
export const SELECTION_PURPOSES = [
  "replay",
  "resolve",
  "archive",
  "restore",
  "assign",
  "lookup",
] as const;
export type SelectionPurpose = (typeof SELECTION_PURPOSES)[number];

/** The actions that a job can apply to many instances. */
export const BULK_ACTIONS = [
  "send",
  "resume",
  "cancel",
  "migrate",
  "compensate",
  "restart",
  "retry",
  "undo",
] as const;
export type BulkActionKind = (typeof BULK_ACTIONS)[number];

/** What a job does to its dead letters or instances. */
export type JobKind = Extract<SelectionPurpose, "replay" | "resolve" | "lookup"> | BulkActionKind;

/**
 * Whether a job or selection applies to instances rather than dead letters. If so, its `letters` field counts
 * instances.
 */
export function isBulkAction(kind: string): kind is BulkActionKind {
  return BULK_ACTIONS.some((action) => action === kind);
}

/** A frozen set of dead letters, so that exactly the previewed ones are replayed. */
export interface LetterSelection {
  /** Its unknown outcomes by what is known of each, such as `not_found`. Only PostgreSQL counts them. */
  readonly evidence?: Readonly<Record<string, number>>;
  readonly id: string;
  readonly project: string;
  readonly purpose: SelectionPurpose;
  readonly letters: number;
  readonly subjects: number;
  /** The time of the freeze; dead letters captured later are excluded. */
  readonly cutOffAt: Date;
  /** Hex SHA-256 of the ids, one per line, in capture order. */
  readonly hash: string;
  /**
   * Counts of the matching dead letters that a replay leaves out. A chart `state` has nothing to replay. Replaying an
   * `unknown_outcome` undoes its step, so those are selected only by reason, cause, evidence or id, and never with others.
   */
  readonly leftOut: Readonly<Record<string, number>>;
  /** Counts of the selected dead letters by reason; absent if the selection was too large to scan. */
  readonly reasons?: Readonly<Record<string, number>>;
}

/** How a selection is replayed. */
export interface JobSettings {
  /** Only report the predicted outcome of each dead letter. */
  readonly dryRun: boolean;
  readonly force: boolean;
  /** Answer that the calls whose keys are past the default lifetime had no effect, and send those keys again. Default: leave them out. */
  readonly includeOldKeys?: boolean;
  readonly reason?: string;
  readonly actor: string;
  /** Replay this many dead letters first, and the rest only if none of them fails. 0 disables the canary. */
  readonly canary: number;
  /**
   * If the canary sent imported messages, how long the job waits to see whether they fail again. 0 disables the wait.
   * Default 30 s.
   */
  readonly canaryWaitMs?: number;
  /** Dead letters per second. Unlimited if absent. */
  readonly ratePerSecond?: number;
  /** Maximum dead letters in flight, and never two of one subject. */
  readonly parallel: number;
  /** Pause automatically once more than this fraction of the dead letters fails. */
  readonly pauseShare: number;
}

export type JobState = "running" | "paused" | "cancelled" | "done";

/** A job's progress. Dead letters in none of these counts are still waiting. */
export interface JobCounts {
  /** Dispatched to workers and not finished yet. */
  readonly open: number;
  /** Processed by this job or earlier. In a dry run, predicted to be processed. */
  readonly succeeded: number;
  readonly failed: number;
  /** Not replayed, because an earlier dead letter of the same subject failed. */
  readonly held: number;
  /** Repaired elsewhere, changed or deleted, left out for an old key, or not settled by a lookup. */
  readonly skipped: number;
}

/** A bulk replay job, as a worker reads it. */
export interface ReplayJobRecord extends JobSettings {
  readonly id: string;
  readonly kind: JobKind;
  readonly selectionId: string;
  readonly project: string;
  readonly state: JobState;
  /** Why the job is paused. */
  readonly why?: string;
  readonly letters: number;
  /** The number of dead letters dispatched so far, without those repaired elsewhere. A new canary resets it. */
  readonly handedOut: number;
  readonly counts: JobCounts;
  readonly outcomes: Readonly<Record<string, number>>;
  readonly canaryPassed: boolean;
  /** Counts since the job was started or last resumed. */
  readonly lately: { readonly ended: number; readonly failed: number };
  /** The unused rate-limit allowance, expressed as elapsed time. */
  readonly unusedRateMs: number;
  /** Counts for the imported messages among `counts.succeeded`. Absent if the store does not track them. */
  readonly sends?: {
    readonly sent: number;
    readonly failedAgain: number;
    /** The number of messages sent while their destination had no consumer. */
    readonly withoutConsumer?: number;
    /**
     * How long the job has watched for repeated failures: the time from the last send until the messages' dead-letter
     * sources were last known to be read to the end.
     */
    readonly watchedMs: number;
  };
}

/** The next action for a job. */
export interface JobDecision {
  /** The maximum number of dead letters to dispatch now. */
  readonly handOut: number;
  readonly state: JobState;
  readonly why?: string;
  readonly canaryPassed: boolean;
  /**
   * Whether the job is waiting to see if its canary's messages fail again, in which case frequent polling gains
   * nothing.
   */
  readonly isWaiting?: boolean;
  /** Whether the canary passes once its sources have confirmed that its messages were processed. */
  readonly needsCanaryCheck?: boolean;
}

/** An imported message that a job has sent. */
export interface SentMessage {
  /** The name of its dead-letter source. */
  readonly source: string;
  /** See `Redelivery.position`. */
  readonly position: JsonValue;
}

/** The result of advancing a job once: how many commands ended, how many were dispatched, and its state. */
export interface JobAdvance {
  readonly id: string;
  readonly ended: number;
  readonly handedOut: number;
  readonly state: JobState;
  /** See {@link JobDecision}. */
  readonly isWaiting?: boolean;
  /** With `needsCanaryCheck`: the distinct positions of the sent messages that have not failed again. */
  readonly canary?: readonly SentMessage[];
  /** The new commands that are already claimed for the caller, who must run them. */
  readonly claimed?: readonly CommandRecord[];
}

/** The workers' side of bulk replays. Every implementation passes `replayJobStoreContract`. */
export interface ReplayJobStore {
  /**
   * In one transaction, take the least recently advanced job, count its finished commands, call `decide` and apply the
   * decision. Dead letters are dispatched as ordinary operator commands, in capture order and at most one per subject
   * at a time. The job is locked meanwhile, and a worker that dies midway changes nothing.
   *
   * @param exceptIds - jobs that were already advanced
   * @param shards - the store may claim new commands of these shards for the caller, which saves claiming them
   *   separately
   * @returns undefined if no job is left to advance
   */
  advanceJob(
    exceptIds: readonly string[],
    decide: (job: ReplayJobRecord) => JobDecision,
    shards?: readonly number[],
  ): Promise<JobAdvance | undefined>;
}
