// Internals that a release exported from `@sagascope/core/postgres`. Never add or remove a name.

export type {
  /** @deprecated Internal. */
  HeldInstances,
  /** @deprecated Internal. */
  StalledWork,
} from "../../alerts/engine-facts.ts";
export type {
  /** @deprecated Internal. */
  SubjectDiagnosis,
} from "../../operations/diagnosis/diagnose.ts";
export type {
  /** @deprecated Internal. */
  Diagnosis,
} from "../../operations/diagnosis/diagnosis.ts";
export {
  /** @deprecated Internal. */
  appliesToFailed,
  /** @deprecated Internal. */
  type BulkAction,
  /** @deprecated Internal. */
  type InstanceTarget,
  /** @deprecated Internal. */
  SELECTED_INSTANCES_MAX,
} from "../../operations/jobs/bulk-action.ts";
export {
  /** @deprecated Internal. */
  JOB_CHANGES,
  /** @deprecated Internal. */
  type JobChange,
  /** @deprecated Internal. */
  type JobPace,
  /** @deprecated Internal. */
  type JobRequest,
} from "../../operations/jobs/job-request.ts";
export {
  /** @deprecated Internal. */
  isBulkAction,
  /** @deprecated Internal. */
  type LetterFilter,
} from "../../ports/replay-jobs.ts";
export {
  /** @deprecated Internal. */
  fieldKeyOf,
} from "../../projects/searchable-fields.ts";
export {
  /** @deprecated Internal. */
  checkApiToken,
  /** @deprecated Internal. */
  createApiToken,
  /** @deprecated Internal. */
  findApiToken,
  /** @deprecated Internal. */
  TOKEN_SCOPES,
  /** @deprecated Internal. */
  type TokenCheck,
  /** @deprecated Internal. */
  type TokenScope,
  /** @deprecated Internal. */
  verifyApiToken,
} from "./access/api-tokens.ts";
export {
  /** @deprecated Internal. */
  type ApiTokenView,
  /** @deprecated Internal. */
  listApiTokens,
} from "./access/list-api-tokens.ts";
export {
  /** @deprecated Internal. */
  revokeApiToken,
} from "./access/revoke-api-token.ts";
export {
  /** @deprecated Internal. */
  PERSONAL_SCOPES,
  /** @deprecated Internal. */
  revokePersonalTokens as endTokensOf,
} from "./access/revoke-personal-tokens.ts";
export {
  /** @deprecated Internal. */
  deleteExpiredRateLimits as forgetOldRateLimits,
  /** @deprecated Internal. */
  type Permits,
  /** @deprecated Internal. */
  type RateLimit,
  /** @deprecated Internal. */
  takePermits,
} from "./access/take-permits.ts";
export {
  /** @deprecated Internal. */
  deleteChannel,
  /** @deprecated Internal. */
  deleteRule,
  /** @deprecated Internal. */
  saveChannel,
  /** @deprecated Internal. */
  saveRule,
  /** @deprecated Internal. */
  testChannel,
} from "./alerts/edit-alerts.ts";
export {
  /** @deprecated Internal. */
  type AlertKeyUse,
  /** @deprecated Internal. */
  listAlertKeyUse,
} from "./alerts/list-key-use.ts";
export {
  /** @deprecated Internal. */
  postgresAlertStore,
} from "./alerts/postgres-alert-store.ts";
export {
  /** @deprecated Internal. */
  appendAudit,
} from "./audit/append-audit.ts";
export {
  /** @deprecated Internal. */
  type AuditRow,
  /** @deprecated Internal. */
  listAudit,
} from "./audit/list-audit.ts";
export {
  /** @deprecated Internal. */
  type AuditFilter,
  /** @deprecated Internal. */
  type AuditView,
  /** @deprecated Internal. */
  searchAudit,
} from "./audit/search-audit.ts";
export {
  /** @deprecated Internal. */
  clientOn,
} from "./client/postgres-client.ts";
export {
  /** @deprecated Internal. */
  canListen,
} from "./connections/can-listen.ts";
export {
  /** @deprecated Internal. */
  CONSOLE_POOL,
} from "./connections/open-pool.ts";
export {
  /** @deprecated Internal. */
  type CountedSpan,
  /** @deprecated Internal. */
  readCounts,
  /** @deprecated Internal. */
  readTotals,
} from "./counts/read-counts.ts";
export {
  /** @deprecated Internal. */
  type ArchiveRequest,
  /** @deprecated Internal. */
  archiveLetters,
} from "./dead-letters/archive-letters.ts";
export {
  /** @deprecated Internal. */
  assignLetterGroup,
  /** @deprecated Internal. */
  assignSelection,
  /** @deprecated Internal. */
  type CauseTriage as LetterCare,
  /** @deprecated Internal. */
  findCauseTriage as findLetterCare,
  /** @deprecated Internal. */
  noteLetterGroup,
} from "./dead-letters/cause-triage.ts";
export {
  /** @deprecated Internal. */
  chooseLetterProject,
} from "./dead-letters/choose-project.ts";
export {
  /** @deprecated Internal. */
  countLetters,
  /** @deprecated Internal. */
  countOpenLetters,
  /** @deprecated Internal. */
  type LetterCounts,
} from "./dead-letters/count-letters.ts";
export {
  /** @deprecated Internal. */
  LETTER_STATES,
  /** @deprecated Internal. */
  type LetterSearch,
} from "./dead-letters/letter-condition.ts";
export {
  /** @deprecated Internal. */
  type LetterGroup,
  /** @deprecated Internal. */
  listLetterGroups,
} from "./dead-letters/list-letter-groups.ts";
export {
  /** @deprecated Internal. */
  listUnusableSealKeys,
} from "./dead-letters/list-unusable-seal-keys.ts";
export {
  /** @deprecated Internal. */
  type LetterBucket,
  /** @deprecated Internal. */
  type LetterSpans,
  /** @deprecated Internal. */
  measureOpenLetters,
  /** @deprecated Internal. */
  type OpenCause,
  /** @deprecated Internal. */
  type OpenLetters,
} from "./dead-letters/measure-open-letters.ts";
export {
  /** @deprecated Internal. */
  type LetterPurge,
  /** @deprecated Internal. */
  purgeLetters,
} from "./dead-letters/purge-letters.ts";
export {
  /** @deprecated Internal. */
  listSealKeyUse,
  /** @deprecated Internal. */
  resealLetters,
  /** @deprecated Internal. */
  type SealKeyUse,
} from "./dead-letters/reseal-letters.ts";
export {
  /** @deprecated Internal. */
  type LetterSearchPage,
  /** @deprecated Internal. */
  searchLetters,
} from "./dead-letters/search-letters.ts";
export {
  /** @deprecated Internal. */
  type UnsealedField,
  /** @deprecated Internal. */
  type UnsealRequest,
  /** @deprecated Internal. */
  unsealLetter,
} from "./dead-letters/unseal-letter.ts";
export {
  /** @deprecated Internal. */
  type DocumentImport,
  /** @deprecated Internal. */
  deleteImportedDocument as forgetImport,
  /** @deprecated Internal. */
  importDocument,
} from "./documents/imports.ts";
export {
  /** @deprecated Internal. */
  type DocumentVersion,
  /** @deprecated Internal. */
  findDocument,
  /** @deprecated Internal. */
  listCurrentDocuments,
  /** @deprecated Internal. */
  listDocumentVersions,
  /** @deprecated Internal. */
  type StoredDocument,
} from "./documents/list-documents.ts";
export {
  /** @deprecated Internal. */
  arePagesPublic,
  /** @deprecated Internal. */
  setPagesPublic,
} from "./documents/public-pages.ts";
export {
  /** @deprecated Internal. */
  sampleEnvelopes,
} from "./documents/sample-envelopes.ts";
export {
  /** @deprecated Internal. */
  forgetFeed,
} from "./feeds/forget-feed.ts";
export {
  /** @deprecated Internal. */
  type FeedHolder,
  /** @deprecated Internal. */
  listFeedHolders,
} from "./feeds/list-feed-holders.ts";
export {
  /** @deprecated Internal. */
  type FeedView,
  /** @deprecated Internal. */
  listFeeds,
} from "./feeds/list-feeds.ts";
export {
  /** @deprecated Internal. */
  deleteExpiredFeedPositions as forgetFeedPositions,
} from "./feeds/lowest-feed-cursor.ts";
export {
  /** @deprecated Internal. */
  type FeedMove,
  /** @deprecated Internal. */
  type MovedFeed,
  /** @deprecated Internal. */
  moveFeedCursor,
} from "./feeds/move-feed-cursor.ts";
export {
  /** @deprecated Internal. */
  restoreSnapshots,
} from "./history/restore-snapshots.ts";
export {
  /** @deprecated Internal. */
  type InstanceSummary,
  /** @deprecated Internal. */
  listInstances,
  /** @deprecated Internal. */
  listInstancesOfSubject,
} from "./instances/list-instances.ts";
export {
  /** @deprecated Internal. */
  listenOn,
} from "./listen-on.ts";
export {
  /** @deprecated Internal. */
  findCommand,
} from "./operations/find-command.ts";
export {
  /** @deprecated Internal. */
  type CancelledEvent,
  /** @deprecated Internal. */
  cancelScheduledByHand,
  /** @deprecated Internal. */
  type ScheduledCancellation,
} from "./outbox/cancel-scheduled-by-hand.ts";
export {
  /** @deprecated Internal. */
  listRelays,
  /** @deprecated Internal. */
  type RelayView,
} from "./outbox/list-relays.ts";
export {
  /** @deprecated Internal. */
  listScheduled,
  /** @deprecated Internal. */
  type ScheduledEventView,
} from "./outbox/list-scheduled.ts";
export {
  /** @deprecated Internal. */
  type Backlog,
  /** @deprecated Internal. */
  type BacklogRow,
  /** @deprecated Internal. */
  measureBacklog,
} from "./outbox/measure-backlog.ts";
export {
  /** @deprecated Internal. */
  sqlStateOf,
} from "./pg-errors.ts";
export {
  /** @deprecated Internal. */
  readPipeTrend,
  /** @deprecated Internal. */
  type SampledBucket,
} from "./pipes/read-pipe-trend.ts";
export {
  /** @deprecated Internal. */
  recordPipes,
} from "./pipes/record-pipes.ts";
export {
  /** @deprecated Internal. */
  type PipeKind,
  /** @deprecated Internal. */
  type PipeSample,
  /** @deprecated Internal. */
  samplesOf,
} from "./pipes/samples-of.ts";
export {
  /** @deprecated Internal. */
  requireVersion,
} from "./projects/find-chart.ts";
export {
  /** @deprecated Internal. */
  findTopic,
} from "./projects/find-topic.ts";
export {
  /** @deprecated Internal. */
  findTopicRouting,
} from "./projects/find-topic-routing.ts";
export {
  /** @deprecated Internal. */
  listLetterSources,
} from "./projects/letter-sources.ts";
export {
  /** @deprecated Internal. */
  listVersionsInUse,
} from "./projects/list-versions-in-use.ts";
export {
  /** @deprecated Internal. */
  readDisplayRedaction,
} from "./projects/read-redaction.ts";
export {
  /** @deprecated Internal. */
  changeReplayJob,
} from "./replay-jobs/change-job.ts";
export {
  /** @deprecated Internal. */
  findSelection,
  /** @deprecated Internal. */
  type SelectionView,
} from "./replay-jobs/find-selection.ts";
export {
  /** @deprecated Internal. */
  findInstanceSelection,
  /** @deprecated Internal. */
  freezeInstances,
  /** @deprecated Internal. */
  type InstanceSelection,
} from "./replay-jobs/freeze-instances.ts";
export {
  /** @deprecated Internal. */
  freezeSelection,
} from "./replay-jobs/freeze-selection.ts";
export {
  /** @deprecated Internal. */
  type InstanceTargetFilter,
  /** @deprecated Internal. */
  listInstanceTargets,
} from "./replay-jobs/list-instance-targets.ts";
export {
  /** @deprecated Internal. */
  findReplayJob,
  /** @deprecated Internal. */
  JOB_ITEM_FILTERS,
  /** @deprecated Internal. */
  type JobItemFilter,
  /** @deprecated Internal. */
  listReplayItems,
  /** @deprecated Internal. */
  listReplayJobs,
  /** @deprecated Internal. */
  type ReplayItemView,
  /** @deprecated Internal. */
  type ReplayJobView,
} from "./replay-jobs/list-jobs.ts";
export {
  /** @deprecated Internal. */
  setJobPace,
} from "./replay-jobs/set-job-pace.ts";
export {
  /** @deprecated Internal. */
  startReplayJob,
} from "./replay-jobs/start-job.ts";
export {
  /** @deprecated Internal. */
  listPartitions,
  /** @deprecated Internal. */
  type PartitionView,
} from "./retention/list-partitions.ts";
export {
  /** @deprecated Internal. */
  listRetention,
  /** @deprecated Internal. */
  type NotedRetention,
  /** @deprecated Internal. */
  noteRetention,
  /** @deprecated Internal. */
  type RetentionNote,
} from "./retention/policy-notes.ts";
export {
  /** @deprecated Internal. */
  postgresRetentionStore,
} from "./retention/postgres-retention-store.ts";
export {
  /** @deprecated Internal. */
  type PurgeRequest,
  /** @deprecated Internal. */
  purgeByHand,
} from "./retention/purge-by-hand.ts";
export {
  /** @deprecated Internal. */
  indexFields,
} from "./search/index-fields.ts";
export {
  /** @deprecated Internal. */
  STEADY_CONNECTION,
} from "./steady-connection.ts";
export {
  /** @deprecated Internal. */
  diagnoseSubject,
} from "./subjects/diagnose-subject.ts";
export {
  /** @deprecated Internal. */
  countDueTimers,
  /** @deprecated Internal. */
  type DueTimers,
} from "./timers/count-due-timers.ts";
export {
  /** @deprecated Internal. */
  endAbandonedSessions,
} from "./workers/end-abandoned-sessions.ts";
export {
  /** @deprecated Internal. */
  listHeldInstances,
} from "./workers/list-held-instances.ts";
export {
  /** @deprecated Internal. */
  type LeaseHolder,
  /** @deprecated Internal. */
  listLeaseHolders,
} from "./workers/list-lease-holders.ts";
export {
  /** @deprecated Internal. */
  listStalledWork,
} from "./workers/list-stalled-work.ts";
export {
  /** @deprecated Internal. */
  listWorkers,
  /** @deprecated Internal. */
  type WorkerView,
} from "./workers/list-workers.ts";
export {
  /** @deprecated Internal. */
  heldBecause,
} from "./workers/missing-versions.ts";
export {
  /** @deprecated Internal. */
  type HeldLeases,
  /** @deprecated Internal. */
  type LeaseReleaseRequest as HandBack,
  /** @deprecated Internal. */
  releaseWorkerLeases as handBackLeases,
} from "./workers/release-worker-leases.ts";
export {
  /** @deprecated Internal. */
  retireWorker,
} from "./workers/retire-worker.ts";
