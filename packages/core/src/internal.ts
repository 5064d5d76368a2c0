// `@sagascope/core/internal`: what the console and the CLI need beyond the public API. The packages do not publish this entry
// point, so its names may change in any commit.

export { ALERT_SIGNALS, type QuietHours } from "./alerts/alert-rule.ts";
export { type DueWork, describeDueWork, isLateWork } from "./alerts/due-work.ts";
export type {
  HeldInstances,
  OverdueCount,
  StalledWork,
  StuckGroup,
} from "./alerts/engine-facts.ts";
export type { EngineProblem } from "./alerts/engine-problem.ts";
export { listEngineProblems } from "./alerts/engine-problems.ts";
export { type IncidentFacts, SEVERITIES } from "./alerts/incident-facts.ts";
export { LATE_MS, WORKER_ALIVE_MS } from "./alerts/raised-within.ts";
export { createAlertSender } from "./alerts/sending/create-sender.ts";
export { ASYNCAPI_VERSIONS } from "./asyncapi/asyncapi-options.ts";
export {
  type ChangeClass,
  compareDocuments,
  countChanges,
  type DocumentChange,
} from "./asyncapi/compare-documents.ts";
export { haveDifferentFormats } from "./asyncapi/document-format.ts";
export type { DocumentKind, Passage } from "./asyncapi/document-record.ts";
export { DOCUMENT_BYTES_MAX, documentText } from "./asyncapi/document-text.ts";
export {
  type ParsedAsyncapi,
  parseAsyncapiInThread,
  toYamlInThread,
} from "./asyncapi/document-thread.ts";
export { InvalidDocumentError } from "./asyncapi/errors.ts";
export {
  type ForeignDocument,
  readComparableDocument,
  readForeignDocument,
} from "./asyncapi/foreign-document.ts";
export {
  withConsoleUrl,
  withoutAccounts,
  withoutBrokerHosts,
} from "./asyncapi/generated-servers.ts";
export { fieldOf, locationOf } from "./asyncapi/instance-keys.ts";
export type { MatchedMessage, MatchedService } from "./asyncapi/match-documents.ts";
export { addressesOf, type MessageAddress } from "./asyncapi/message-addresses.ts";
export { type MessageData, messageData } from "./asyncapi/message-data.ts";
export { type Outline, type OutlineMessage, outlineOf } from "./asyncapi/outline.ts";
export { type DocumentedService, servicesOf } from "./asyncapi/services-of.ts";
export { type DocsSite, docsSite, type SiteDocument } from "./asyncapi/site/docs-site.ts";
export {
  originsOf,
  PAGE_FILES,
  PAGE_FOLDERS,
} from "./asyncapi/site/generated-files.ts";
export {
  completeDocuments,
  type ProjectDocument,
  withOtherProjects,
} from "./asyncapi/with-other-projects.ts";
export { withTraffic } from "./asyncapi/with-traffic.ts";
export { matchesAddress } from "./brokers/address-pattern.ts";
export { isMisread } from "./brokers/broker-server.ts";
export { hasFailureHeaders } from "./brokers/failure-headers.ts";
export {
  isDeadLetterName,
  isGeneratedName,
  isIgnoredGroup,
  isIgnoredOnRabbit,
  isInternalTopic,
  isRetryName,
  isSelectedName,
} from "./brokers/infrastructure-names.ts";
export { findMappedSubject, withMappedType } from "./brokers/json-mapping.ts";
export { type KafkaSampler, openKafkaSampler } from "./brokers/kafka/kafka-sample.ts";
export { isKafkaUrl, parseKafkaUrl } from "./brokers/kafka/kafka-url.ts";
export { bodyJson, propertyText } from "./brokers/message-field.ts";
export { roleOfQueue } from "./brokers/rabbitmq/queue-role.ts";
export { isCatchAllKey } from "./brokers/rabbitmq/rabbitmq-catch-all.ts";
export { vhostOf } from "./brokers/rabbitmq/rabbitmq-connection.ts";
export { asksForRabbitLogin, managementOf } from "./brokers/rabbitmq/rabbitmq-management.ts";
export { openRabbitSampler } from "./brokers/rabbitmq/rabbitmq-sample.ts";
export { readArrival } from "./brokers/read-arrival.ts";
export type { Sample, Sampling } from "./brokers/sample.ts";
export { type CompiledMachine, compileChart } from "./charts/compile-chart.ts";
export type { TakenTransition } from "./charts/markers.ts";
export { structureHashOf } from "./charts/structure-hash.ts";
export type { Choreography } from "./choreography/choreography.ts";
export { choreographyOf } from "./choreography/choreography.ts";
export { choreographyOfProject } from "./choreography/choreography-of-project.ts";
export {
  findSharedTopics,
  type SharedTopicFinding,
  sharedTopicWarningsOf,
} from "./choreography/shared-topics.ts";
export { unnamedObservers } from "./choreography/unnamed-observers.ts";
export { answerJson } from "./client/answer-json.ts";
export { EVENT_STREAM, eventStream } from "./client/event-stream.ts";
export { HTTP_WAIT_MAX_MS } from "./client/http-client.ts";
export { SERVED_REQUEST, type ServedRequest } from "./client/send-event.ts";
export { STEP_STATUSES } from "./client/step-status.ts";
export { REQUEST_TRACE } from "./client/store-client.ts";
export { stoppable } from "./client/watching.ts";
export { errorChainText } from "./dead-letters/error-chain.ts";
export { isAfterSuccess } from "./dead-letters/error-fields.ts";
export { findRejectedBy } from "./dead-letters/failed-consumer.ts";
export type { InputStatus } from "./dead-letters/input-status.ts";
export { maskError, maskLetter } from "./dead-letters/letter-display.ts";
export type { SendStatus } from "./dead-letters/send-status.ts";
export { isReservedEventName, START_EVENT } from "./envelope/event-names.ts";
export { HttpEventRefusedError } from "./envelope/http/errors.ts";
export { withTraceparent } from "./envelope/with-traceparent.ts";
export { childMachinesOf } from "./instances/actors/child-machines.ts";
export { maskKeptErrors } from "./instances/actors/error-masks.ts";
export { diffContext } from "./instances/context-diff.ts";
export { deferredEventsOf } from "./instances/deferred-events.ts";
export { serviceDone, serviceFailed, timerFired } from "./instances/machine-events.ts";
export { startInstance, stepInstance } from "./instances/step.ts";
export type { PlannedEffect, PlannedTimer, StepResult } from "./instances/step-result.ts";
export { validTraceparent } from "./kernel/caller-trace.ts";
export { csvText } from "./kernel/csv-text.ts";
export { exponentialDelayMs } from "./kernel/exponential-delay.ts";
export { isJsonObject } from "./kernel/json.ts";
export { escapePointerName, pointerNames, valueAt } from "./kernel/json-pointer.ts";
export { collectMistakes } from "./kernel/mistakes.ts";
export { findMaskedParts, withoutParts } from "./kernel/omit-masked.ts";
export { redactWhatFits } from "./kernel/redaction/redact-what-fits.ts";
export { redactorOf } from "./kernel/redaction/redaction-settings.ts";
export { FORMAT_RELEASE, isReleaseBefore, RELEASE } from "./kernel/release.ts";
export { ReleaseTooOldError } from "./kernel/release-too-old.ts";
export { findRequestTraceparent } from "./kernel/request-trace.ts";
export { generateSealKey } from "./kernel/seal/seal-key-ring.ts";
export { isTracing, outsideTrace } from "./kernel/tracing.ts";
export { describeUnknownOption, fieldsOf } from "./kernel/unknown-options.ts";
export { sleep, waitAtMost } from "./kernel/wait.ts";
export { withinTime } from "./kernel/within-time.ts";
export { ledgerOf, maskLedger, ownerOfCall } from "./ledger/entries/ledger-of.ts";
export { type Remainder, remainderOf } from "./ledger/entries/ledger-summary.ts";
export type { SagaLedger } from "./ledger/entries/saga-ledger.ts";
export { progressOf, type SagaPosition } from "./ledger/entries/saga-progress.ts";
export {
  type Disposition,
  dispositionOf,
  isKnownInEffect,
  isNotSent,
  leavesOf,
  remainsInEffect,
} from "./ledger/ledger-standing.ts";
export { type JudgedStep, judgeSteps } from "./ledger/step-verdicts.ts";
export { findBrokenRow } from "./operations/audit/audit-chain.ts";
export { AUDIT_CSV_HEADING, auditCsvLine } from "./operations/audit/audit-csv.ts";
export { maskAuditEntry } from "./operations/audit/mask-audit.ts";
export type { ApprovalPermission, ApprovalRequester } from "./operations/commands/approval.ts";
export { instanceTarget } from "./operations/commands/command-request.ts";
export { checkDeploy, type VersionVerdict } from "./operations/deploy/check-deploy.ts";
export type { WorkerRelease } from "./operations/deploy/worker-releases.ts";
export {
  type SuggestedAction,
  type SuggestedRequest,
  withAnswer,
} from "./operations/diagnosis/advice.ts";
export type { SubjectDiagnosis } from "./operations/diagnosis/diagnose.ts";
export type { DiagnosedCause, Diagnosis } from "./operations/diagnosis/diagnosis.ts";
export type { Link, Problem, ProblemOf } from "./operations/diagnosis/explanation.ts";
export { stepRefOfLetter } from "./operations/diagnosis/letter-step.ts";
export type { DiagnosedEffect } from "./operations/diagnosis/offer.ts";
export type { PathLevel } from "./operations/diagnosis/place.ts";
export {
  judgeRepair,
  judgeReply,
  type Repair,
  type RepairResult,
  repairOf,
} from "./operations/diagnosis/repair-result.ts";
export type { Usually } from "./operations/diagnosis/usually.ts";
export {
  ERASED_SUBJECTS_MAX,
  type Erasure,
  type ErasureTarget,
} from "./operations/erasure/erasure.ts";
export { effectFindings } from "./operations/failures/effect-findings.ts";
export { failurePattern } from "./operations/failures/failure-group.ts";
export type { LetterWork } from "./operations/incidents/incident.ts";
export { readName } from "./operations/instances/instance-action.ts";
export {
  appliesToFailed,
  type BulkAction,
  type InstanceTarget,
  SELECTED_INSTANCES_MAX,
} from "./operations/jobs/bulk-action.ts";
export { isSuccess } from "./operations/jobs/count-job.ts";
export {
  JOB_CHANGES,
  type JobChange,
  type JobPace,
  type JobRequest,
} from "./operations/jobs/job-request.ts";
export { isRecordable } from "./operations/ledger/record-findings.ts";
export { checkedNote, type OperatorNote } from "./operations/notes.ts";
export {
  type DifferenceGroup,
  type HistoryReport,
  NOT_COMPARED,
  NOT_EVALUATED,
} from "./operations/preview/history-report.ts";
export { type Preview, preparePreview } from "./operations/preview/prepare-preview.ts";
export { previewHistory } from "./operations/preview/preview-history.ts";
export {
  type LettersReport,
  previewLetters,
  UNPREDICTABLE,
} from "./operations/preview/preview-letters.ts";
export { servicesNamed } from "./operations/services/find-named-service.ts";
export type { ServiceView } from "./operations/services/service-view.ts";
export { withRejections } from "./operations/story/rejected-hops.ts";
export {
  letterIdsOf,
  mainSubjectsOf,
  type Story,
  shownEnvelopesOf,
} from "./operations/story/story.ts";
export { isNamesake } from "./operations/story/story-members.ts";
export { isLimitQueue } from "./ports/call-limits.ts";
export { CANCEL_AFTER_TIMER } from "./ports/cancel-after.ts";
export { awaitedChildOf, parentOf } from "./ports/child-calls.ts";
export { HAND_OVER, type HandOver } from "./ports/hand-over.ts";
export { itemIndexOf, itemRef } from "./ports/item-groups.ts";
export { KEPT_TIMER_EVENT } from "./ports/kept-events.ts";
export { type LastLookup, maskLastLookup } from "./ports/last-lookup.ts";
export { ANSWERS, LEDGER_STATES } from "./ports/ledger-entry.ts";
export type { SagaRecords, Seen } from "./ports/records.ts";
export { isReferring } from "./ports/referring-form.ts";
export type { LetterSelection, SelectionPurpose } from "./ports/replay-jobs.ts";
export { isBulkAction, type LetterFilter, SELECTION_PURPOSES } from "./ports/replay-jobs.ts";
export type { Purged, RetentionPolicy } from "./ports/retention.ts";
export { RETAINED } from "./ports/retention.ts";
export { checkPublishable, type TopicRouting } from "./projects/check-publishable.ts";
export {
  type ConnectionCheck,
  connectionChecksOf,
  preventsStart,
} from "./projects/connection-checks.ts";
export { describeCreatedResources } from "./projects/created-resources.ts";
export { openDeadLetterQueue } from "./projects/dead-letter-source.ts";
export { type BrokerUse, brokersOf, brokerUsesOf } from "./projects/intake.ts";
export type { MachineStart } from "./projects/machine-starts.ts";
export { versionsOf } from "./projects/machine-versions.ts";
export { directTopicOf, machineOfTopic } from "./projects/names.ts";
export { machineDocumentOf, systemDocumentOf } from "./projects/project-documents.ts";
export { intakesOfShare, projectOfShare } from "./projects/project-of-share.ts";
export { projectWarningsOf } from "./projects/project-warnings.ts";
export {
  createDisplayRedaction,
  type DisplayRedaction,
  type ShownAndStored,
  withRedactedLog,
} from "./projects/redaction-rules.ts";
export {
  addressOf,
  fieldKeyOf,
  isAddressField,
  isUnsearchable,
  withoutAddress,
} from "./projects/searchable-fields.ts";
export { findSender, type KnownServices, type ObservedEnvelope } from "./projects/senders.ts";
export { isWholeAddressIn, shownFieldValue } from "./projects/shown-matches.ts";
export { adviseOnSource, undeclaredSourcesOf } from "./projects/source-advice.ts";
export { equalValuePattern } from "./projects/value-comparison.ts";
export type { NewAddress } from "./receivers/new-addresses.ts";
export { addListing } from "./receivers/new-addresses.ts";
export {
  openReceiverReader,
  type ReceiverReader,
  type WatchedBroker,
} from "./receivers/receiver-reader.ts";
export { isStuck, type ReceiverState, whereIsMessage } from "./receivers/receiver-state.ts";
export { newAddressText, receiverClause, receiverText } from "./receivers/receiver-text.ts";
export { createEngineWith } from "./runtime/engine.ts";
export { wrongSealKey } from "./runtime/inputs/seal-guard.ts";
export { type DueWorkResult, runDueWork } from "./runtime/single-runs/run-due-work.ts";
export { startAlertWatch } from "./runtime/upkeep/alert-watch.ts";
export { startReceiverWatch } from "./runtime/upkeep/receiver-watch.ts";
export { childSagasOf } from "./sagas/chart-children.ts";
export { requestsOf } from "./sagas/chart-requests.ts";
export { parseRequestId } from "./sagas/request-id.ts";
export { nextOccurrences, SKIP_REASONS } from "./schedules/schedule-state.ts";
export { compileSchema } from "./schemas/compile-schema.ts";
export { partOf, resolved } from "./schemas/resolve-schema.ts";
export { PAUSED_DUE_AT } from "./stores/paused-due-at.ts";
export {
  checkApiToken,
  createApiToken,
  findTokenGrant,
  TOKEN_SCOPES,
  type TokenGrant,
  type TokenScope,
  verifyApiToken,
} from "./stores/postgres/access/api-tokens.ts";
export { findTokenOwners } from "./stores/postgres/access/find-token-owners.ts";
export { type ApiTokenView, listApiTokens } from "./stores/postgres/access/list-api-tokens.ts";
export {
  COMMAND_LINE_CREATOR,
  createLink,
  createResetLink,
  deleteLinksFor,
  LINK_PREFIX,
  type LinkKind,
  linkIdentifierOf,
  type MadeLink,
} from "./stores/postgres/access/one-time-links.ts";
export { resetSecondFactor } from "./stores/postgres/access/reset-second-factor.ts";
export { revokeApiToken } from "./stores/postgres/access/revoke-api-token.ts";
export {
  PERSONAL_SCOPES,
  revokePersonalTokens,
} from "./stores/postgres/access/revoke-personal-tokens.ts";
export { deleteExpiredRateLimits, takePermits } from "./stores/postgres/access/take-permits.ts";
export type { TokenLimits } from "./stores/postgres/access/token-limits.ts";
export { listLimitWarnings, TOKEN_LENGTHS_MAX } from "./stores/postgres/access/token-limits.ts";
export { openChannel } from "./stores/postgres/alerts/channel-secrets.ts";
export { recordConsoleUrl } from "./stores/postgres/alerts/deployment.ts";
export {
  deleteChannel,
  deleteRule,
  saveChannel,
  saveRule,
  testChannel,
} from "./stores/postgres/alerts/edit-alerts.ts";
export { notifyOfIncidents, readIncidentCoverage } from "./stores/postgres/alerts/incident-rule.ts";
export { listDueWork } from "./stores/postgres/alerts/list-due-work.ts";
export {
  listUndelivered,
  type UndeliveredNotices,
} from "./stores/postgres/alerts/list-undelivered.ts";
export { postgresAlertStore } from "./stores/postgres/alerts/postgres-alert-store.ts";
export { listRuleLimits, requireWorkingRule } from "./stores/postgres/alerts/rule-limits.ts";
export {
  isApprovalRequired,
  setApprovalRequired,
} from "./stores/postgres/approvals/approval-setting.ts";
export { decideApproval } from "./stores/postgres/approvals/decide-approval.ts";
export { type ApprovalView, listApprovals } from "./stores/postgres/approvals/list-approvals.ts";
export { appendAudit } from "./stores/postgres/audit/append-audit.ts";
export { type AuditRow, listAudit } from "./stores/postgres/audit/list-audit.ts";
export { recordExport } from "./stores/postgres/audit/record-export.ts";
export {
  type AuditFilter,
  type AuditView,
  countAudit,
  findAuditRows,
  searchAudit,
} from "./stores/postgres/audit/search-audit.ts";
export {
  clientOn,
  displayClientOn,
  type FollowProgress,
  followProgressOn,
} from "./stores/postgres/client/postgres-client.ts";
export { canListen } from "./stores/postgres/connections/can-listen.ts";
export { ConfiguredClient } from "./stores/postgres/connections/configured-client.ts";
export { throttleRejectedPasswords } from "./stores/postgres/connections/log-rejections.ts";
export { CONSOLE_POOL, openCheckedPool } from "./stores/postgres/connections/open-pool.ts";
export { isPasswordRejected } from "./stores/postgres/connections/rejected-passwords.ts";
export { whenReleaseIsRefused } from "./stores/postgres/connections/release-check.ts";
export { findSchemaSetting } from "./stores/postgres/connections/schema-setting.ts";
export { type CountedSpan, readCounts, readTotals } from "./stores/postgres/counts/read-counts.ts";
export { archiveLetters } from "./stores/postgres/dead-letters/archive-letters.ts";
export {
  CAUSE_TITLE,
  FAILURE_SCOPE,
  hasCause,
} from "./stores/postgres/dead-letters/cause-sql.ts";
export {
  assignLetterGroup,
  assignSelection,
  type CauseTriage,
  noteLetterGroup,
} from "./stores/postgres/dead-letters/cause-triage.ts";
export { chooseLetterProject } from "./stores/postgres/dead-letters/choose-project.ts";
export {
  countLetters,
  countOpenLetters,
  type LetterCounts,
} from "./stores/postgres/dead-letters/count-letters.ts";
export {
  type DescribedLetter,
  describeLetters,
} from "./stores/postgres/dead-letters/describe-letters.ts";
export {
  findLetterVersions,
  type LetterVersions,
} from "./stores/postgres/dead-letters/find-edits.ts";
export { getCause } from "./stores/postgres/dead-letters/get-cause.ts";
export {
  LETTER_STATES,
  type LetterSearch,
} from "./stores/postgres/dead-letters/letter-condition.ts";
export {
  type LetterGroup,
  listLetterGroups,
} from "./stores/postgres/dead-letters/list-letter-groups.ts";
export {
  listOpenImports,
  type OpenImports,
} from "./stores/postgres/dead-letters/list-open-imports.ts";
export { listUnusableSealKeys } from "./stores/postgres/dead-letters/list-unusable-seal-keys.ts";
export {
  type LetterBucket,
  measureOpenLetters,
  type OpenCause,
  type OpenLetters,
} from "./stores/postgres/dead-letters/measure-open-letters.ts";
export { openTalliesSql } from "./stores/postgres/dead-letters/open-tallies.ts";
export {
  type LetterPurge,
  type PurgedLetters,
  purgeLetters,
} from "./stores/postgres/dead-letters/purge-letters.ts";
export { withSendStatus } from "./stores/postgres/dead-letters/read-send-status.ts";
export { resealLetters } from "./stores/postgres/dead-letters/reseal-letters.ts";
export {
  type LetterSearchPage,
  searchLetters,
} from "./stores/postgres/dead-letters/search-letters.ts";
export {
  findLetterDetails,
  findShownLetter,
  type LetterDetails,
} from "./stores/postgres/dead-letters/show-letter.ts";
export { acceptKeyLoss, surveySealed } from "./stores/postgres/dead-letters/survey-originals.ts";
export {
  type UnsealedField,
  type UnsealRequest,
  unsealLetter,
} from "./stores/postgres/dead-letters/unseal-letter.ts";
export { deleteImportedDocument, importDocument } from "./stores/postgres/documents/imports.ts";
export {
  type DocumentVersion,
  findDocument,
  listCurrentDocuments,
  listDocumentVersions,
  type StoredDocument,
} from "./stores/postgres/documents/list-documents.ts";
export { listImportedServices } from "./stores/postgres/documents/list-services.ts";
export { arePagesPublic, setPagesPublic } from "./stores/postgres/documents/public-pages.ts";
export { sampleEnvelopes } from "./stores/postgres/documents/sample-envelopes.ts";
export { withObserved } from "./stores/postgres/documents/with-observed.ts";
export {
  CALL_AWAITS_LIMIT,
  CALL_IS_IN_FLIGHT,
  type LimitView,
  listLimits,
} from "./stores/postgres/effects/list-limits.ts";
export { findErasure } from "./stores/postgres/erasure/find-erasure.ts";
export { planErasure } from "./stores/postgres/erasure/plan-erasure.ts";
export { type ErasureRequest, runErasure } from "./stores/postgres/erasure/run-erasure.ts";
export { escapedJson } from "./stores/postgres/escaped-json.ts";
export { findMissingFeedStarts } from "./stores/postgres/feeds/find-missing-starts.ts";
export { forgetFeed } from "./stores/postgres/feeds/forget-feed.ts";
export { type FeedHolder, listFeedHolders } from "./stores/postgres/feeds/list-feed-holders.ts";
export { type FeedView, listFeeds } from "./stores/postgres/feeds/list-feeds.ts";
export { type MovedFeed, moveFeedCursor } from "./stores/postgres/feeds/move-feed-cursor.ts";
export { type DatabaseSize, readDatabaseSize } from "./stores/postgres/growth/database-size.ts";
export {
  findVacuumHolder,
  type VacuumHolder,
} from "./stores/postgres/growth/find-vacuum-holder.ts";
export { restoreSnapshots } from "./stores/postgres/history/restore-snapshots.ts";
export { FAILING_LOOKUPS } from "./stores/postgres/incidents/find-lookup-groups.ts";
export { judgeStalls } from "./stores/postgres/incidents/judge-stalls.ts";
export { listStalls } from "./stores/postgres/incidents/list-stalls.ts";
export {
  countOverdue,
  countStuck,
  listVisibleWork,
  readEngineFacts,
} from "./stores/postgres/incidents/read-engine-facts.ts";
export { type Incidents, readIncidents } from "./stores/postgres/incidents/read-incidents.ts";
export { resolveOvertakenOrders } from "./stores/postgres/incidents/resolve-orders.ts";
export { readChartTraits, readOutcomeTraits } from "./stores/postgres/instances/chart-traits.ts";
export { countStatuses, type StatusCount } from "./stores/postgres/instances/count-statuses.ts";
export {
  BUDGET_START,
  DEAD_INPUT_KEYS,
  isInDoubtSql,
  STORED_AS,
  UNDECIDED_KEYS,
  UNKNOWN_OUTCOME_KEYS,
  UNKNOWN_OUTCOME_OWNERS,
} from "./stores/postgres/instances/display-status-sql.ts";
export {
  childOfCall,
  descendantsOf,
  hasKey,
  parentOfRow,
} from "./stores/postgres/instances/family-sql.ts";
export { findInstance } from "./stores/postgres/instances/find-instance.ts";
export {
  type InstanceNoteRequest,
  listInstanceNotes,
  noteInstance,
} from "./stores/postgres/instances/instance-notes.ts";
export {
  isInLife,
  isOfEarlierLife,
  lifeStart,
  lifeStartOf,
} from "./stores/postgres/instances/life-sql.ts";
export { listAncestors } from "./stores/postgres/instances/list-ancestors.ts";
export { listHistory } from "./stores/postgres/instances/list-history.ts";
export {
  type InstanceSummary,
  type ListedInstance,
  listInstances,
  listInstancesOfSubject,
} from "./stores/postgres/instances/list-instances.ts";
export {
  HAS_PENDING_CALL,
  HAS_PENDING_IN_FAMILY,
  PENDING_COUNTS,
  PENDING_FAMILY_KEYS,
  PENDING_KEYS,
} from "./stores/postgres/instances/pending-sql.ts";
export { listStoredCharts, type StoredChart } from "./stores/postgres/instances/read-charts.ts";
export { readLedger } from "./stores/postgres/instances/read-ledger.ts";
export { withShownStatus } from "./stores/postgres/instances/read-statuses.ts";
export {
  findShownInstance,
  type ShownInstance,
} from "./stores/postgres/instances/show-instance.ts";
export { shownStatusSql } from "./stores/postgres/instances/shown-status-sql.ts";
export {
  ABOVE_TROUBLED_CHILDREN,
  STOP_OF_CHILD,
  stopKeysSql,
  stopSql,
} from "./stores/postgres/instances/stop-sql.ts";
export {
  lateInstancesSql,
  stuckInstancesSql,
} from "./stores/postgres/instances/stuck-sql.ts";
export {
  HAS_INDEXED_EFFECT,
  hasLeftEffectSql,
  leftEffectsSql,
  readUnindexedEffects,
} from "./stores/postgres/left-effects/left-effect-sql.ts";
export { listenOn } from "./stores/postgres/listen-on.ts";
export { findCommand } from "./stores/postgres/operations/find-command.ts";
export { findCopiedMask } from "./stores/postgres/operations/find-copied-mask.ts";
export {
  findVerification,
  requestVerification,
  type VerificationStatus,
} from "./stores/postgres/operations/verify-commands.ts";
export { cancelScheduledByHand } from "./stores/postgres/outbox/cancel-scheduled-by-hand.ts";
export {
  causeSeqOf,
  isCauseOfStep,
  isEventOfLetter,
  isOnlyCandidate,
  isProcessedOriginal,
} from "./stores/postgres/outbox/event-identity.ts";
export { listRelays, type RelayView } from "./stores/postgres/outbox/list-relays.ts";
export { listScheduled, type ScheduledEventView } from "./stores/postgres/outbox/list-scheduled.ts";
export { type Backlog, measureBacklog } from "./stores/postgres/outbox/measure-backlog.ts";
export { discoverOutboxTable } from "./stores/postgres/outbox/table/discover-table.ts";
export { countOutcomes, type OutcomeCounts } from "./stores/postgres/outcomes/count-outcomes.ts";
export { outcomeSql } from "./stores/postgres/outcomes/outcome-sql.ts";
export { type InstanceOutcome, withOutcomes } from "./stores/postgres/outcomes/read-outcomes.ts";
export { stepTraitsOf } from "./stores/postgres/outcomes/step-traits.ts";
export { releaseTooOldOf, sqlStateOf } from "./stores/postgres/pg-errors.ts";
export { readPipeTrend, type SampledBucket } from "./stores/postgres/pipes/read-pipe-trend.ts";
export { recordPipes } from "./stores/postgres/pipes/record-pipes.ts";
export { type PipeKind, type PipeSample, samplesOf } from "./stores/postgres/pipes/samples-of.ts";
export { postgresPreviewSource } from "./stores/postgres/preview/postgres-preview-source.ts";
export { findSavedPreview, savePreview } from "./stores/postgres/preview/saved-previews.ts";
export { findSurvey, listNewAddresses } from "./stores/postgres/projects/broker-surveys.ts";
export { requireVersion } from "./stores/postgres/projects/find-chart.ts";
export { findTopicRouting } from "./stores/postgres/projects/find-topic-routing.ts";
export { listLetterSources } from "./stores/postgres/projects/letter-sources.ts";
export { listSubscriptions } from "./stores/postgres/projects/list-subscriptions.ts";
export { listTopicUses } from "./stores/postgres/projects/list-topic-uses.ts";
export {
  listVersionsInUse,
  listVersionsToCompensate,
} from "./stores/postgres/projects/list-versions-in-use.ts";
export {
  changeProjectSchema,
  findSchemaRefusal,
  requireClientSchema,
} from "./stores/postgres/projects/project-schema.ts";
export { readDeclaredNames } from "./stores/postgres/projects/read-declared-names.ts";
export { readDisplayRedaction } from "./stores/postgres/projects/read-redaction.ts";
export {
  claimReceiver,
  readReceiverStates,
  recordReceiverSample,
} from "./stores/postgres/projects/receiver-readings.ts";
export { postgresReceiverStore } from "./stores/postgres/projects/receiver-store.ts";
export { listReceivers, listUnnamedSenders } from "./stores/postgres/projects/receivers.ts";
export { withSampledInstances } from "./stores/postgres/projects/sample-instances.ts";
export { changeReplayJob } from "./stores/postgres/replay-jobs/change-job.ts";
export { countArrivedSince } from "./stores/postgres/replay-jobs/count-arrived.ts";
export type { LetterAction } from "./stores/postgres/replay-jobs/describe-selection.ts";
export { findSelection, type SelectionView } from "./stores/postgres/replay-jobs/find-selection.ts";
export { freezeAnswer } from "./stores/postgres/replay-jobs/freeze-answer.ts";
export {
  countLeftToRetry,
  freezeFailedInstances,
  freezeFailedLetters,
} from "./stores/postgres/replay-jobs/freeze-failed.ts";
export {
  findInstanceSelection,
  freezeInstances,
  type InstanceSelection,
} from "./stores/postgres/replay-jobs/freeze-instances.ts";
export { freezeSelection } from "./stores/postgres/replay-jobs/freeze-selection.ts";
export { freezeSucceededInstances } from "./stores/postgres/replay-jobs/freeze-succeeded.ts";
export {
  type InstanceTargetFilter,
  listInstanceTargets,
} from "./stores/postgres/replay-jobs/list-instance-targets.ts";
export {
  findReplayJob,
  JOB_ITEM_FILTERS,
  type JobItemFilter,
  listReplayItems,
  listReplayJobs,
  type ReplayItemView,
  type ReplayJobView,
} from "./stores/postgres/replay-jobs/list-jobs.ts";
export { setJobPace } from "./stores/postgres/replay-jobs/set-job-pace.ts";
export { startReplayJob } from "./stores/postgres/replay-jobs/start-job.ts";
export { summarizeDryRun } from "./stores/postgres/replay-jobs/summarize-dry-run.ts";
export { countWouldSucceed } from "./stores/postgres/replay-jobs/would-succeed.ts";
export { listPartitions, type PartitionView } from "./stores/postgres/retention/list-partitions.ts";
export { listRetention, noteRetention } from "./stores/postgres/retention/policy-notes.ts";
export { postgresRetentionStore } from "./stores/postgres/retention/postgres-retention-store.ts";
export { purgeByHand } from "./stores/postgres/retention/purge-by-hand.ts";
export { listAwaitedServices } from "./stores/postgres/retries/list-awaited-services.ts";
export {
  findRetryGroup,
  listRetryGroups,
  type RetryGroups,
} from "./stores/postgres/retries/list-retry-groups.ts";
export { RETRYING_KEYS, WAITS_OF_INSTANCE } from "./stores/postgres/retries/retry-sql.ts";
export {
  type FailureGroup,
  type FailureGroups,
  listFailureGroups,
} from "./stores/postgres/saga-failures/list-failure-groups.ts";
export { listFailureRises } from "./stores/postgres/saga-failures/list-failure-rises.ts";
export { rankFailureGroups } from "./stores/postgres/saga-failures/rank-failure-groups.ts";
export { actOnSchedule, type ScheduleAction } from "./stores/postgres/schedules/act-on-schedule.ts";
export { RECENT_RUNS } from "./stores/postgres/schedules/list-failing-schedules.ts";
export { listSchedules, type ScheduleView } from "./stores/postgres/schedules/list-schedules.ts";
export { countAllSealed, sampleSealed } from "./stores/postgres/sealed-columns.ts";
export { findInstancesByAddress } from "./stores/postgres/search/find-by-address.ts";
export { type FieldMatch, findByField } from "./stores/postgres/search/find-by-field.ts";
export { indexFields } from "./stores/postgres/search/index-fields.ts";
export { readAddressTag } from "./stores/postgres/search/read-address-tag.ts";
export { listServices } from "./stores/postgres/services/list-services.ts";
export {
  type PauseAction,
  pauseService,
  resumeService,
  type ServiceAction,
} from "./stores/postgres/services/pause-service.ts";
export { claimShare, releaseShare } from "./stores/postgres/shares/claim-share.ts";
export {
  type DatabaseIdentity,
  findShare,
  identifyDatabase,
} from "./stores/postgres/shares/find-share.ts";
export { listTopicPartitions } from "./stores/postgres/shares/topic-partitions.ts";
export { fromPgPrepared } from "./stores/postgres/sql.ts";
export { readLongLivedCharts, readStory } from "./stores/postgres/story/read-story.ts";
export type { StoryReport } from "./stores/postgres/story/report-story.ts";
export {
  diagnoseSubject,
  type SubjectChoice,
  type SubjectReport,
} from "./stores/postgres/subjects/diagnose-subject.ts";
export { listSubjectsOfId } from "./stores/postgres/subjects/list-subjects-of-id.ts";
export { readRepairWithAftermath } from "./stores/postgres/subjects/read-aftermath.ts";
export { readRepairResult } from "./stores/postgres/subjects/read-repair-result.ts";
export { countDueTimers, type DueTimers } from "./stores/postgres/timers/count-due-timers.ts";
export { HOLD_KEY_PREFIX, hasHeldTimerSql } from "./stores/postgres/timers/timer-holds.ts";
export { indexOrders } from "./stores/postgres/traffic/index-orders.ts";
export { hasOpenOrders, listOrdersInProgress } from "./stores/postgres/traffic/list-open-orders.ts";
export { listQuietOrders, type QuietOrders } from "./stores/postgres/traffic/list-quiet-orders.ts";
export { readRetryTest } from "./stores/postgres/traffic/order-events.ts";
export { readKnownServices } from "./stores/postgres/traffic/read-orders.ts";
export { readProcess, type SampledProcess } from "./stores/postgres/traffic/read-process.ts";
export { findProjectKeyMismatch } from "./stores/postgres/workers/check-seal-keys.ts";
export { endAbandonedSessions } from "./stores/postgres/workers/end-abandoned-sessions.ts";
export { listHeldInstances } from "./stores/postgres/workers/list-held-instances.ts";
export { listInputs } from "./stores/postgres/workers/list-inputs.ts";
export {
  type LeaseHolder,
  listLeaseHolders,
} from "./stores/postgres/workers/list-lease-holders.ts";
export { listStalledWork } from "./stores/postgres/workers/list-stalled-work.ts";
export { listWorkerReleases } from "./stores/postgres/workers/list-worker-releases.ts";
export { listWorkers, type WorkerView } from "./stores/postgres/workers/list-workers.ts";
export {
  measureWaitingWork,
  type WaitingWork,
} from "./stores/postgres/workers/measure-waiting-work.ts";
export { heldBecause, MISSING_CHARTS } from "./stores/postgres/workers/missing-versions.ts";
export { releaseWorkerLeases } from "./stores/postgres/workers/release-worker-leases.ts";
export { retireWorker } from "./stores/postgres/workers/retire-worker.ts";
export { workerIsAlive } from "./stores/postgres/workers/worker-is-alive.ts";
export { findWriteRefusal, type WriteRefusal } from "./stores/postgres/write-refusal.ts";
export { runInSlices } from "./verify/pausable.ts";
export {
  type Finding,
  isFailing,
  type MachineVerification,
  type Severity,
  verificationLines,
} from "./verify/report.ts";
export { verifyMachines } from "./verify/verify-project.ts";
