import type { EditStep, ReplayReport } from "@sagascope/core";
import type {
  AuditFilter,
  AuditView,
  BulkAction,
  Erasure,
  ErasureRequest,
  ErasureTarget,
  FailureGroups,
  InstanceSelection,
  InstanceTargetFilter,
  JobChange,
  JobRequest,
  LetterCare,
  LetterFilter,
  LetterGroup,
  LetterPurge,
  ReplayItemView,
  ReplayJobView,
  UnsealedField,
  UnsealRequest,
} from "@sagascope/core/internal";
import type { LetterSelection, LetterSummary, LetterView } from "@sagascope/core/postgres";

import type { EngineClient } from "./engine-client.ts";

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
 * with a token. Who acts is known to the door.
 */
export interface OperatorClient extends EngineClient {
  listLetters(filter: LetterListFilter): Promise<readonly LetterSummary[]>;
  /** The names of the declared dead-letter sources. */
  listSources(): Promise<readonly string[]>;
  findLetter(id: string): Promise<LetterView | undefined>;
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
  unseal(request: Omit<UnsealRequest, "actor">): Promise<readonly UnsealedField[]>;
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
