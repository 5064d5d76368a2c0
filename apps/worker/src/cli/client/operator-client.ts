import type {
  Answer,
  EditStep,
  InstanceAction,
  InstanceReport,
  ReplayReport,
} from "@sagascope/core";
import type {
  ApprovalView,
  AuditFilter,
  AuditView,
  BulkAction,
  CauseTriage,
  Erasure,
  ErasureRequest,
  ErasureTarget,
  FailureGroups,
  FeedHolder,
  FeedView,
  InstanceNoteRequest,
  InstanceSelection,
  InstanceSummary,
  InstanceTargetFilter,
  JobChange,
  JobRequest,
  LetterFilter,
  LetterGroup,
  LetterPurge,
  LetterSelection,
  LetterVersions,
  ListedInstance,
  MovedFeed,
  PauseAction,
  PurgedLetters,
  RepairResult,
  ReplayItemView,
  ReplayJobView,
  RetryGroups,
  Seen,
  ServiceAction,
  ServiceView,
  ShownInstance,
  StoredChart,
  SubjectReport,
  UnsealedField,
  UnsealRequest,
} from "@sagascope/core/internal";
import type { LetterStanding, PauseInDoubt } from "@sagascope/core/internal/reasons";
import type { Share } from "@sagascope/core/internal/share";
import type { FilterStatus } from "@sagascope/core/internal/status";
import type { LetterSummary, LetterView } from "@sagascope/core/postgres";

export interface InstanceAct {
  readonly machineId: string;
  readonly subject: string;
  readonly project: string;
  readonly action: InstanceAction;
  readonly seen?: Seen;
  readonly dryRun: boolean;
  readonly reason?: string;
  readonly timeoutMs: number;
}

/** The fields of a dead letter that the CLI reads. */
export interface ShownLetter
  extends Pick<
    LetterView,
    | "id"
    | "project"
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
    | "resolution"
    | "replay"
    | "originalKept"
    | "callId"
  > {
  readonly source: string;
  readonly reason: string;
  readonly errors: readonly Omit<LetterView["errors"][number], "at">[];
  readonly inDoubt?: PauseInDoubt;
  readonly differingFields?: readonly string[];
  readonly standing?: LetterStanding | undefined;
  readonly envelope: unknown;
  readonly edited?: { readonly envelope: unknown };
  readonly edits?: LetterVersions["edits"];
}

export type ListedApproval = Omit<ApprovalView, "requesterIds">;

export type FeedTarget =
  | "earliest"
  | "latest"
  | { readonly position: string }
  | { readonly time: Date };

interface FeedAct {
  readonly project: string;
  readonly feed: string;
  readonly reason: string;
}

export interface LetterListFilter {
  readonly all: boolean;
  readonly machineId?: string;
  readonly cause?: string;
  readonly archived?: boolean;
  readonly limit: number;
}

export interface LetterAct {
  readonly kind: "replay" | "resolve" | "put-back" | "lookup";
  readonly letterId: string;
  readonly project: string;
  readonly dryRun: boolean;
  readonly force: boolean;
  readonly edit?: readonly EditStep[];
  readonly original?: boolean;
  readonly answer?: Answer;
  readonly seen?: Seen;
  readonly reason?: string;
  readonly timeoutMs: number;
}

/** A command that a worker has finished. */
export interface Reported<Report> {
  readonly commandId: string;
  readonly report: Report;
}

/**
 * The operations behind the dead letter, replay job, instance, feed and audit commands. Implemented directly on the
 * database, and over a console's API with a token. The client supplies the actor.
 */
export interface OperatorClient {
  listInstances(filter: {
    readonly machineId?: string;
    readonly phase?: InstanceSummary["phase"];
    readonly is?: FilterStatus;
    readonly limit: number;
  }): Promise<readonly ListedInstance[]>;
  listInstancesOfSubject(subject: string): Promise<readonly InstanceSummary[]>;
  findInstance(machineId: string, subject: string): Promise<ShownInstance | undefined>;
  noteInstance(request: InstanceNoteRequest): Promise<void>;
  /** Undefined if the database has no share, or cannot report one. */
  findShare(): Promise<Share | undefined>;
  listCharts(ids: readonly number[]): Promise<readonly StoredChart[]>;
  /** @param machineId - says which is meant, if several things have the same number */
  diagnoseSubject(subject: string, machineId?: string): Promise<SubjectReport>;
  /** Refuses a version that is not registered. */
  requireVersion(machineId: string, version: string): Promise<void>;
  /** @throws {CommandFailedError} if no worker answered in time */
  actOnInstance(act: InstanceAct): Promise<Reported<InstanceReport>>;
  /** The status of the work that an operator's command started: running, succeeded or failed. */
  findRepairResult(commandId: string, on: "instance" | "letter"): Promise<RepairResult | undefined>;
  listServices(): Promise<readonly ServiceView[]>;
  pauseService(
    action: Omit<PauseAction, "actor"> & { readonly reason: string },
  ): Promise<ServiceView>;
  resumeService(action: Omit<ServiceAction, "actor">): Promise<ServiceView>;
  listFeeds(project?: string): Promise<readonly FeedView[]>;
  listFeedHolders(): Promise<readonly FeedHolder[]>;
  moveFeed(act: FeedAct & { readonly to: FeedTarget }): Promise<MovedFeed>;
  forgetFeed(act: FeedAct): Promise<void>;
  listLetters(filter: LetterListFilter): Promise<readonly LetterSummary[]>;
  /** The names of the declared dead-letter sources. */
  listSources(): Promise<readonly string[]>;
  findLetter(id: string): Promise<ShownLetter | undefined>;
  /** @throws {CommandFailedError} if no worker answered in time */
  act(act: LetterAct): Promise<Reported<ReplayReport>>;
  purge(purge: Omit<LetterPurge, "actor">): Promise<PurgedLetters>;
  /** @returns the ids that were archived or restored, or would be in a dry run */
  archive(request: {
    readonly kind: "archive" | "restore";
    readonly ids: readonly string[];
    readonly dryRun: boolean;
    readonly reason?: string;
  }): Promise<readonly string[]>;
  /** Read fields of a sealed original. The audit log records the fields and the reason. */
  unseal(
    request: Omit<UnsealRequest, "actor"> & { readonly reason: string },
  ): Promise<readonly UnsealedField[]>;
  listGroups(filter: {
    readonly all: boolean;
    readonly consumer?: string;
    readonly limit: number;
  }): Promise<readonly LetterGroup[]>;
  findTriage(fingerprint: string): Promise<CauseTriage>;
  assign(fingerprint: string, assignee: string | undefined, reason?: string): Promise<void>;
  note(fingerprint: string, note: string, reason?: string): Promise<void>;
  preview(
    project: string | undefined,
    filter: LetterFilter,
    purpose?: "lookup" | "resolve",
  ): Promise<LetterSelection>;
  /** Copy a selection that was frozen for a resolution, with its answer. @returns the copy's id */
  withAnswer(selectionId: string, answer: Answer): Promise<string>;
  listFailureGroups(machine: string | undefined): Promise<FailureGroups>;
  selectInstances(filter: InstanceTargetFilter, action: BulkAction): Promise<InstanceSelection>;
  listRetryGroups(machine: string | undefined): Promise<RetryGroups>;
  /** Select the instances that passed a dry run. */
  selectSucceeded(jobId: string): Promise<InstanceSelection>;
  listApprovals(): Promise<readonly ListedApproval[]>;
  /** @throws {UsageError} without a console */
  decideApproval(
    request: ListedApproval,
    decision: "approved" | "rejected",
    reason: string | undefined,
  ): Promise<void>;
  startJob(request: Omit<JobRequest, "actor">): Promise<ReplayJobView>;
  changeJob(
    id: string,
    change: JobChange,
    reason: string | undefined,
    retryFailed?: boolean,
  ): Promise<ReplayJobView>;
  listJobs(limit: number): Promise<readonly ReplayJobView[]>;
  findJob(id: string): Promise<ReplayJobView | undefined>;
  listItems(
    jobId: string,
    all: boolean,
    limit: number,
    afterOrdinal?: number,
  ): Promise<readonly ReplayItemView[]>;
  planErasure(target: ErasureTarget): Promise<Erasure>;
  runErasure(request: Omit<ErasureRequest, "actor">): Promise<Erasure>;
  findErasure(id: string): Promise<Erasure | undefined>;
  searchAudit(
    filter: AuditFilter,
    page: { readonly beforeSeq?: string; readonly limit: number; readonly isExport?: boolean },
  ): Promise<readonly AuditView[]>;
}
