import type { CommandRecord } from "./records.ts";

/** A filter on open dead letters; omitted fields match everything. */
export interface LetterFilter {
  /** The machine, relay or feed that dead-lettered it. */
  readonly consumer?: string;
  readonly reason?: string;
  /** Fingerprint of the cause. */
  readonly cause?: string;
  readonly eventType?: string;
  /** A case-insensitive substring of the subject. */
  readonly subject?: string;
  readonly capturedFrom?: Date;
  readonly capturedBefore?: Date;
  /** Only these ids. */
  readonly ids?: readonly string[];
  /** Excluded, even if they match everything else. */
  readonly exceptIds?: readonly string[];
  /** The id of a bulk dry run: only the dead letters that it predicts to succeed. */
  readonly succeededIn?: string;
}

/**
 * What a selection is frozen for. `replay` selects replayable open dead letters, `resolve` and `assign` all open ones,
 * `archive` resolved ones, and `restore` archived ones.
 */
export const SELECTION_PURPOSES = ["replay", "resolve", "archive", "restore", "assign"] as const;
export type SelectionPurpose = (typeof SELECTION_PURPOSES)[number];

/** The actions that a job can apply to many instances. */
export const BULK_ACTIONS = [
  "send",
  "resume",
  "cancel",
  "migrate",
  "compensate",
  "restart",
] as const;
export type BulkActionKind = (typeof BULK_ACTIONS)[number];

/** What a job does to its dead letters or instances. */
export type JobKind = Extract<SelectionPurpose, "replay" | "resolve"> | BulkActionKind;

/** Whether a job or selection is of instances. Its `letters` then count instances. */
export function isBulkAction(kind: string): kind is BulkActionKind {
  return BULK_ACTIONS.some((action) => action === kind);
}

/** A frozen set of dead letters, so that exactly the previewed ones are replayed. */
export interface LetterSelection {
  readonly id: string;
  readonly project: string;
  readonly purpose: SelectionPurpose;
  readonly letters: number;
  readonly subjects: number;
  /** Dead letters captured later are excluded. */
  readonly cutOffAt: Date;
  /** Hex SHA-256 of the ids, one per line, in capture order. */
  readonly hash: string;
  /** Counts, by source, of matching dead letters that cannot be replayed in bulk. */
  readonly leftOut: Readonly<Record<string, number>>;
  /** Counts of its dead letters by reason; absent if the selection was too large to scan. */
  readonly reasons?: Readonly<Record<string, number>>;
}

/** How a selection is replayed. */
export interface JobSettings {
  /** Only say what would come of each letter. */
  readonly dryRun: boolean;
  readonly force: boolean;
  readonly reason?: string;
  readonly actor: string;
  /** This many letters first, and the rest only if none of them fails; 0 for none. */
  readonly canary: number;
  /** How long a canary with imported messages waits for their failures to come back; 0 for not at all. Default 30 s. */
  readonly canaryWaitMs?: number;
  /** Letters a second; absent: no limit. */
  readonly ratePerSecond?: number;
  /** Letters under way at once, never two of one subject. */
  readonly parallel: number;
  /** Pause by itself once more than this share of the letters fails. */
  readonly pauseShare: number;
}

export type JobState = "running" | "paused" | "cancelled" | "done";

/** How far a job has come; what is in none of these waits. */
export interface JobCounts {
  /** With the workers. */
  readonly open: number;
  /** Processed, or known to have been; in a dry run: would be. */
  readonly succeeded: number;
  readonly failed: number;
  /** Left alone since an earlier letter of the same subject failed. */
  readonly held: number;
  /** Resolved or gone by the time it was their turn. */
  readonly skipped: number;
}

/** A bulk replay as a worker takes it up. */
export interface ReplayJobRecord extends JobSettings {
  readonly id: string;
  readonly kind: JobKind;
  readonly selectionId: string;
  readonly project: string;
  readonly state: JobState;
  /** Why it is paused. */
  readonly why?: string;
  readonly letters: number;
  /** Given to the workers so far. */
  readonly handedOut: number;
  readonly counts: JobCounts;
  readonly outcomes: Readonly<Record<string, number>>;
  readonly canaryPassed: boolean;
  /** Since the last time that somebody let it go on. */
  readonly lately: { readonly ended: number; readonly failed: number };
  /** How long its rate has not been used. */
  readonly unusedRateMs: number;
  /** Of the imported messages among `counts.succeeded`; absent if the store does not follow them. */
  readonly sends?: {
    readonly sent: number;
    readonly failedAgain: number;
    /** Sent while their destination had no consumer. */
    readonly withoutConsumer?: number;
    /** For how long after the last was sent their sources have been read to the end. */
    readonly watchedMs: number;
  };
}

/** What is to become of a job now. */
export interface JobDecision {
  /** How many letters may be given to the workers, if so many are ready. */
  readonly handOut: number;
  readonly state: JobState;
  readonly why?: string;
  readonly canaryPassed: boolean;
  /** The canary waits for failures to come back, so nothing is gained by polling the job often. */
  readonly isWaiting?: boolean;
}

/** One look at a job: what had ended, what was handed out, and where it stands. */
export interface JobAdvance {
  readonly id: string;
  readonly ended: number;
  readonly handedOut: number;
  readonly state: JobState;
  /** See {@link JobDecision}. */
  readonly isWaiting?: boolean;
  /** The new commands that are already claimed for the caller, who must run them. */
  readonly claimed?: readonly CommandRecord[];
}

/** Bulk replays as the workers see them. Every implementation passes `replayJobStoreContract`. */
export interface ReplayJobStore {
  /**
   * Take up the job that was longest not looked at, count what ended, ask what comes next, and write it: one transaction. Letters
   * are handed out as operator's commands like any other, at most one of a subject at a time and in order of capture. Nobody
   * else looks at the job meanwhile; a worker that dies in the middle has done nothing.
   *
   * @param exceptIds - jobs that were looked at already
   * @param shards - the store may claim new commands of these shards for the caller, which saves claiming them separately
   * @returns undefined when no job is left to look at
   */
  advanceJob(
    exceptIds: readonly string[],
    decide: (job: ReplayJobRecord) => JobDecision,
    shards?: readonly number[],
  ): Promise<JobAdvance | undefined>;
}
