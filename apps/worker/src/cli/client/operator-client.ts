import type { EditStep, InstanceAction, InstanceReport, ReplayReport } from "@sagascope/core";
import type {
  AuditFilter,
  AuditView,
  BulkAction,
  Erasure,
  ErasureRequest,
  ErasureTarget,
  FailureGroups,
  FeedHolder,
  FeedView,
  InstanceSelection,
  InstanceSummary,
  InstanceTargetFilter,
  JobChange,
  JobRequest,
  LetterCare,
  LetterFilter,
  LetterGroup,
  LetterPurge,
  ListedInstance,
  MovedFeed,
  ReplayItemView,
  ReplayJobView,
  SubjectReport,
  UnsealedField,
  UnsealRequest,
} from "@sagascope/core/internal";
import type { DisplayStatus } from "@sagascope/core/internal/status";
import type {
  InstanceView,
  LetterSelection,
  LetterSummary,
  LetterView,
} from "@sagascope/core/postgres";

/** What is asked of one instance. */
export interface InstanceAct {
  readonly machineId: string;
  readonly subject: string;
  readonly project: string;
  readonly action: InstanceAction;
  readonly dryRun: boolean;
  readonly reason?: string;
  readonly timeoutMs: number;
}

/** An instance as it may be shown: secrets in its context are masked. */
export type ShownInstance = Omit<InstanceView, "snapshot" | "context"> & {
  readonly context: unknown;
};

/** The fields of a dead letter that the CLI prints as text. The others differ between the database and a console. */
export interface ShownLetter
  extends Pick<
    LetterView,
    | "id"
    | "causeTitle"
    | "consumer"
    | "machineId"
    | "machineVersion"
    | "subject"
    | "eventType"
    | "states"
    | "attempts"
    | "occurrences"
    | "lastSeenAt"
    | "capturedAt"
    | "resolvedAt"
    | "replay"
    | "originalKept"
    | "callId"
  > {
  readonly source: string;
  readonly reason: string;
  readonly errors: readonly Omit<LetterView["errors"][number], "at">[];
  readonly envelope: unknown;
}

/** Where a feed is moved to. */
export type FeedTarget =
  | "earliest"
  | "latest"
  | { readonly position: string }
  | { readonly time: Date };

/** What is done to a feed. */
interface FeedAct {
  readonly project: string;
  readonly feed: string;
  readonly reason: string;
}

/** What a list of letters is narrowed to. */
export interface LetterListFilter {
  readonly all: boolean;
  readonly machineId?: string;
  readonly cause?: string;
  readonly archived?: boolean;
  readonly limit: number;
}

/** What is asked of one letter. */
export interface LetterAct {
  readonly kind: "replay" | "resolve" | "put-back";
  readonly letterId: string;
  readonly dryRun: boolean;
  readonly force: boolean;
  readonly edit?: readonly EditStep[];
  readonly reason?: string;
  readonly timeoutMs: number;
}

/**
 * What commands about letters, bulk replays, instances, feeds and the audit need of wherever they work: the database, or a console that is asked
 * with a token. Who acts is known to the client.
 */
export interface OperatorClient {
  listInstances(filter: {
    readonly machineId?: string;
    readonly phase?: InstanceSummary["phase"];
    readonly is?: DisplayStatus;
    readonly limit: number;
  }): Promise<readonly ListedInstance[]>;
  listInstancesOfSubject(subject: string): Promise<readonly InstanceSummary[]>;
  findInstance(machineId: string, subject: string): Promise<ShownInstance | undefined>;
  diagnoseSubject(subject: string): Promise<SubjectReport>;
  /** @throws {CommandFailedError} if no worker answered in time */
  actOnInstance(act: InstanceAct): Promise<InstanceReport>;
  listFeeds(project?: string): Promise<readonly FeedView[]>;
  listFeedHolders(): Promise<readonly FeedHolder[]>;
  moveFeed(act: FeedAct & { readonly to: FeedTarget }): Promise<MovedFeed>;
  forgetFeed(act: FeedAct): Promise<void>;
  listLetters(filter: LetterListFilter): Promise<readonly LetterSummary[]>;
  /** The names of the declared dead-letter sources. */
  listSources(): Promise<readonly string[]>;
  findLetter(id: string): Promise<ShownLetter | undefined>;
  /** @throws {CommandFailedError} if no worker answered in time */
  act(act: LetterAct): Promise<ReplayReport>;
  purge(purge: Omit<LetterPurge, "actor">): Promise<{ readonly letters: number }>;
  /** @returns the ids that moved, or in a dry run would */
  archive(request: {
    readonly kind: "archive" | "restore";
    readonly ids: readonly string[];
    readonly dryRun: boolean;
    readonly reason?: string;
  }): Promise<readonly string[]>;
  /** Fields of a sealed original; audited with its fields and reason. */
  unseal(
    request: Omit<UnsealRequest, "actor"> & { readonly reason: string },
  ): Promise<readonly UnsealedField[]>;
  listGroups(filter: {
    readonly all: boolean;
    readonly consumer?: string;
    readonly limit: number;
  }): Promise<readonly LetterGroup[]>;
  findCare(fingerprint: string): Promise<LetterCare>;
  assign(fingerprint: string, assignee: string | undefined, reason?: string): Promise<void>;
  note(fingerprint: string, note: string, reason?: string): Promise<void>;
  preview(project: string | undefined, filter: LetterFilter): Promise<LetterSelection>;
  listFailureGroups(machine: string | undefined): Promise<FailureGroups>;
  selectInstances(filter: InstanceTargetFilter, action: BulkAction): Promise<InstanceSelection>;
  startJob(request: Omit<JobRequest, "actor">): Promise<ReplayJobView>;
  changeJob(id: string, change: JobChange, reason: string | undefined): Promise<ReplayJobView>;
  listJobs(limit: number): Promise<readonly ReplayJobView[]>;
  findJob(id: string): Promise<ReplayJobView | undefined>;
  listItems(jobId: string, all: boolean, limit: number): Promise<readonly ReplayItemView[]>;
  planErasure(target: ErasureTarget): Promise<Erasure>;
  runErasure(request: Omit<ErasureRequest, "actor">): Promise<Erasure>;
  findErasure(id: string): Promise<Erasure | undefined>;
  searchAudit(
    filter: AuditFilter,
    page: { readonly beforeSeq?: string; readonly limit: number; readonly isExport?: boolean },
  ): Promise<readonly AuditView[]>;
}
