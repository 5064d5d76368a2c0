// Internals that a release exported from `@sagascope/core`. Never add or remove a name.

export {
  /** @deprecated Internal. */
  type AlertChannel,
  /** @deprecated Internal. */
  type AlertMessage,
  /** @deprecated Internal. */
  CHANNEL_KINDS,
  /** @deprecated Internal. */
  type ChannelKind,
} from "./alerts/alert-channel.ts";
export {
  /** @deprecated Internal. */
  ALERT_SIGNALS,
  /** @deprecated Internal. */
  type AlertRule,
  /** @deprecated Internal. */
  type AlertSignal,
  /** @deprecated Internal. */
  type QuietHours,
} from "./alerts/alert-rule.ts";
export {
  /** @deprecated Internal. */
  createAlertSender,
} from "./alerts/sending/create-sender.ts";
export {
  /** @deprecated Internal. */
  type ChangeClass,
  /** @deprecated Internal. */
  compareDocuments,
  /** @deprecated Internal. */
  countChanges,
  /** @deprecated Internal. */
  type DocumentChange,
} from "./asyncapi/compare-documents.ts";
export type {
  /** @deprecated Internal. */
  DocumentKind,
  /** @deprecated Internal. */
  Passage,
} from "./asyncapi/document-record.ts";
export {
  /** @deprecated Internal. */
  DOCUMENT_BYTES_MAX,
  /** @deprecated Internal. */
  type DocumentFormat,
  /** @deprecated Internal. */
  documentText,
  /** @deprecated Internal. */
  parseDocumentText,
} from "./asyncapi/document-text.ts";
export {
  /** @deprecated Internal. */
  type ParsedAsyncapi,
  /** @deprecated Internal. */
  parseAsyncapiInThread,
  /** @deprecated Internal. */
  toYamlInThread,
} from "./asyncapi/document-thread.ts";
export {
  /** @deprecated Internal. */
  type ForeignDocument,
  /** @deprecated Internal. */
  readComparableDocument,
  /** @deprecated Internal. */
  readForeignDocument,
} from "./asyncapi/foreign-document.ts";
export {
  /** @deprecated Internal. */
  type DataField,
  /** @deprecated Internal. */
  type MessageData,
  /** @deprecated Internal. */
  messageData,
} from "./asyncapi/message-data.ts";
export {
  /** @deprecated Internal. */
  type Outline,
  /** @deprecated Internal. */
  type OutlineChannel,
  /** @deprecated Internal. */
  type OutlineMessage,
  /** @deprecated Internal. */
  type OutlineServer,
  /** @deprecated Internal. */
  outlineOf,
} from "./asyncapi/outline.ts";
export {
  /** @deprecated Internal. */
  type DocumentedService,
  /** @deprecated Internal. */
  servicesOf,
} from "./asyncapi/services-of.ts";
export {
  /** @deprecated Internal. */
  type DocsSite,
  /** @deprecated Internal. */
  docsSite,
  /** @deprecated Internal. */
  type SiteDocument,
} from "./asyncapi/site/docs-site.ts";
export {
  /** @deprecated Internal. */
  type TrafficSample,
  /** @deprecated Internal. */
  withTraffic,
} from "./asyncapi/with-traffic.ts";
export {
  /** @deprecated Internal. */
  type CompiledMachine,
  /** @deprecated Internal. */
  compileChart,
} from "./charts/compile-chart.ts";
export {
  /** @deprecated Internal. */
  structureHashOf,
} from "./charts/structure-hash.ts";
export {
  /** @deprecated Internal. */
  HTTP_WAIT_MAX_MS,
} from "./client/http-client.ts";
export {
  /** @deprecated Internal. */
  maskError,
  /** @deprecated Internal. */
  maskLetter,
} from "./dead-letters/letter-display.ts";
export {
  /** @deprecated Internal. */
  isReservedEventName,
} from "./envelope/event-names.ts";
export type {
  /** @deprecated Internal. */
  FeedOperation,
} from "./feeds/feed-operation.ts";
export {
  /** @deprecated Internal. */
  childMachinesOf,
} from "./instances/actors/child-machines.ts";
export {
  /** @deprecated Internal. */
  diffContext,
} from "./instances/context-diff.ts";
export {
  /** @deprecated Internal. */
  deferredEventsOf,
} from "./instances/deferred-events.ts";
export {
  /** @deprecated Internal. */
  serviceDone,
  /** @deprecated Internal. */
  serviceFailed,
  /** @deprecated Internal. */
  timerFired,
} from "./instances/machine-events.ts";
export {
  /** @deprecated Internal. */
  startInstance,
  /** @deprecated Internal. */
  stepInstance,
} from "./instances/step.ts";
export {
  /** @deprecated Internal. */
  csvText,
} from "./kernel/csv-text.ts";
export {
  /** @deprecated Internal. */
  findBrokenRow,
} from "./operations/audit/audit-chain.ts";
export {
  /** @deprecated Internal. */
  AUDIT_CSV_HEADING,
  /** @deprecated Internal. */
  auditCsvLine,
} from "./operations/audit/audit-csv.ts";
export {
  /** @deprecated Internal. */
  checkDeploy,
  /** @deprecated Internal. */
  type VersionVerdict,
} from "./operations/deploy/check-deploy.ts";
export {
  /** @deprecated Internal. */
  checkRetention,
} from "./ports/retention.ts";
export {
  /** @deprecated Internal. */
  checkPublishable,
  /** @deprecated Internal. */
  type TopicRouting,
} from "./projects/check-publishable.ts";
export {
  /** @deprecated Internal. */
  type ConnectionCheck,
  /** @deprecated Internal. */
  connectionChecksOf,
} from "./projects/connection-checks.ts";
export {
  /** @deprecated Internal. */
  type BrokerUse,
  /** @deprecated Internal. */
  brokersOf,
  /** @deprecated Internal. */
  brokerUsesOf,
} from "./projects/intake.ts";
export {
  /** @deprecated Internal. */
  machineDocumentOf,
  /** @deprecated Internal. */
  systemDocumentOf,
} from "./projects/project-documents.ts";
export {
  /** @deprecated Internal. */
  createDisplayRedaction,
  /** @deprecated Internal. */
  type DisplayRedaction,
  /** @deprecated Internal. */
  type StoredRule,
} from "./projects/redaction-rules.ts";
export {
  /** @deprecated Internal. */
  type ObservedEnvelope,
  /** @deprecated Internal. */
  observerOf,
} from "./projects/senders.ts";
export {
  /** @deprecated Internal. */
  type AlertWatch,
  /** @deprecated Internal. */
  startAlertWatch,
} from "./runtime/upkeep/alert-watch.ts";
