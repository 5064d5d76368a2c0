// `sagascope/core`: everything of `sagascope`, `sagascope/brokers` and `sagascope/outbox`, and the low-level API.
export { assign, cancel, enqueueActions, raise } from "xstate";
export { asyncapiDocument } from "./asyncapi/asyncapi-document.ts";
export {
  ASYNCAPI_VERSION,
  type AsyncapiOptions,
  type AsyncapiServer,
  type AsyncapiVersion,
  type InboundRoute,
} from "./asyncapi/asyncapi-options.ts";
export {
  type AsyncapiProblem,
  loadAsyncapiSchema,
  validateAsyncapi,
} from "./asyncapi/validate-asyncapi.ts";
export type {
  Broker,
  BrokerCapabilities,
  BrokerDelivery,
  BrokerHealth,
  BrokerSubscription,
  Capability,
  DecodeMessage,
  EncodeMessage,
  NackOptions,
  OnUndecodable,
  SubscribeOptions as BrokerSubscribeOptions,
  UndecodableMessage,
} from "./brokers/broker.ts";
export type { BrokerAddress } from "./brokers/broker-address.ts";
export type {
  Arrival,
  BrokerDriver,
  BrokerSource,
  Inflow,
  OutgoingMessage,
  Requeued,
} from "./brokers/broker-driver.ts";
export { brokerOfUrl } from "./brokers/broker-of-url.ts";
export type { BrokerOptions } from "./brokers/broker-options.ts";
export {
  type BullMqDeadLetterOptions,
  bullMqDeadLetters,
} from "./brokers/bullmq/bullmq-dead-letters.ts";
export { createBroker } from "./brokers/create-broker.ts";
export type {
  DeadLetterAdapter,
  DeadLetterQueue,
  DeadLetterReader,
  FailedMessage,
  Redelivery,
} from "./brokers/dead-letter-queue.ts";
export {
  BrokerAddressMissingError,
  BrokerDeniedError,
  BrokerNotReadyError,
  BrokerRefusedError,
  BrokerUnavailableError,
} from "./brokers/errors.ts";
export { decodeJson, encodeJson, type JsonMapping } from "./brokers/json-mapping.ts";
export { kafkaBroker } from "./brokers/kafka/kafka-broker.ts";
export type { KafkaPackage, KafkaSettings } from "./brokers/kafka/kafka-client.ts";
export {
  type KafkaDeadLetterOptions,
  kafkaDeadLetters,
} from "./brokers/kafka/kafka-dead-letters.ts";
export type { KafkaOptions } from "./brokers/kafka/kafka-options.ts";
export {
  createMemoryBrokerServer,
  type MemoryBrokerServer,
  memoryBroker,
} from "./brokers/memory/memory-broker.ts";
export type { MessageField } from "./brokers/message-field.ts";
export { type NatsOptions, natsBroker } from "./brokers/nats/nats-broker.ts";
export { type NatsDeadLetterOptions, natsDeadLetters } from "./brokers/nats/nats-dead-letters.ts";
export { createPullSource, type PullSource } from "./brokers/pull-source.ts";
export { type RabbitMqOptions, rabbitMqBroker } from "./brokers/rabbitmq/rabbitmq-broker.ts";
export {
  type RabbitMqDeadLetterOptions,
  rabbitMqDeadLetters,
} from "./brokers/rabbitmq/rabbitmq-dead-letters.ts";
export {
  type RedisStreamsOptions,
  redisStreamsBroker,
} from "./brokers/redis-streams/redis-streams-broker.ts";
export { type SqsOptions, sqsBroker } from "./brokers/sqs/sqs-broker.ts";
export { type SqsDeadLetterOptions, sqsDeadLetters } from "./brokers/sqs/sqs-dead-letters.ts";
export type { CallLimit } from "./charts/call-limit.ts";
export type { Chart } from "./charts/chart.ts";
export { consumedEventsOf } from "./charts/consumed-events.ts";
export { InvalidChartError } from "./charts/errors.ts";
export type {
  Delay,
  Guard,
  LogicArgs,
  LookupResult,
  MachineLogic,
  Service,
  ServiceCall,
} from "./charts/logic.ts";
export { parseChart } from "./charts/parse-chart.ts";
export { type PublicationSpec, publicationsOf } from "./charts/publications.ts";
export type {
  CancelOptions,
  Client,
  InstanceProgress,
  InstanceState,
  ResultOptions,
  SendOptions,
  SendResult,
  StartOptions,
  StartResult,
  StepOutcome,
  WakeOptions,
  WatchOptions,
  WriteOptions,
} from "./client/client.ts";
export {
  ClientRequestError,
  EventRefusedError,
  InvalidInputError,
  NoResultError,
  type NoResultReason,
  UnknownMachineError,
} from "./client/errors.ts";
export { progressResponse } from "./client/event-stream.ts";
export type { StepStatus } from "./client/step-status.ts";
export type { ErrorRecord, NewDeadLetter } from "./dead-letters/letter.ts";
export { letterEnvelope } from "./dead-letters/letter-envelope.ts";
export type { BatchResult } from "./dispatcher/batches/batch-result.ts";
export { safeExtensions } from "./envelope/check-extensions.ts";
export {
  attemptOf,
  createEnvelope,
  type NewEnvelope,
  replaceEnvelope,
  withAttempt,
} from "./envelope/create-envelope.ts";
export { decodeEnvelope } from "./envelope/decode-envelope.ts";
export { encodeEnvelope, envelopeToJson } from "./envelope/encode-envelope.ts";
export {
  ATTEMPT_EXTENSION,
  type Envelope,
  MAX_DATA_DEPTH,
  SPECVERSION,
} from "./envelope/envelope.ts";
export { envelopeFromTransition } from "./envelope/envelope-from-transition.ts";
export { EnvelopeCorruptError, EnvelopeTooLargeError } from "./envelope/errors.ts";
export { defaultEventName } from "./envelope/event-names.ts";
export { decodeHttpEvents } from "./envelope/http/decode-http-events.ts";
export { encodeHttpBinary, encodeHttpStructured } from "./envelope/http/encode-http-events.ts";
export { envelopeOfMessage, messageOf } from "./envelope/messages/envelope-message.ts";
export {
  createMessage,
  createMessages,
  type Message,
  type NewMessage,
} from "./envelope/messages/message.ts";
export type { RawMessage } from "./envelope/messages/raw-message.ts";
export { parseEnvelope } from "./envelope/parse-envelope.ts";
export { readEnvelope } from "./envelope/read-envelope.ts";
export { type EnvelopeEvent, toEvent } from "./envelope/to-event.ts";
export { cloudEventEncoding } from "./feeds/encoding/cloud-event-encoding.ts";
export type { EncodedRecord, FeedEncoding } from "./feeds/encoding/feed-encoding.ts";
export {
  type StateChangeOptions,
  stateChangeEncoding,
} from "./feeds/encoding/state-change-encoding.ts";
export { BatchRefusedError } from "./feeds/errors.ts";
export {
  createFeedRunner,
  type FeedRun,
  type FeedRunner,
  type FeedRunnerOptions,
} from "./feeds/feed-runner.ts";
export type { FeedStores } from "./feeds/feed-stores.ts";
export {
  type RedisStreamOptions,
  toRedisStream,
} from "./feeds/sinks/redis-stream/to-redis-stream.ts";
export { toWebhook, type WebhookOptions } from "./feeds/sinks/webhook/to-webhook.ts";
export type { FeedCycleResult } from "./feeds/tally.ts";
export type { DedupKey } from "./inbox/dedup-key.ts";
export { type DurableCall, durableCall } from "./instances/actors/remote-actors.ts";
export type { ContextChange } from "./instances/context-diff.ts";
export type { Clock } from "./kernel/clock.ts";
export { engineNow } from "./kernel/engine-time.ts";
export { type Fault, SagascopeError, StoreUnavailableError } from "./kernel/errors.ts";
export { newId } from "./kernel/ids.ts";
export type { JsonObject, JsonValue } from "./kernel/json.ts";
export { jsonLogger, type Logger, silentLogger } from "./kernel/logger.ts";
export { PendingError } from "./kernel/pending-error.ts";
export type { RedactionSettings } from "./kernel/redaction/redaction-settings.ts";
export { createRedactor, type Redactor, redact } from "./kernel/redaction/redactor.ts";
export { NonRetryableError, RetryAfterError } from "./kernel/retry-errors.ts";
export { saveProgress } from "./kernel/save-progress.ts";
export { parseSealKeys, type SealKeyRing } from "./kernel/seal/seal-key-ring.ts";
export { shareOf } from "./kernel/share.ts";
export { OperationRefusedError, ReplayRefusedError } from "./operations/errors.ts";
export type { InstanceAction, InstanceActionKind } from "./operations/instances/instance-action.ts";
export type {
  CommandReport,
  InstanceOutcome,
  InstanceReport,
} from "./operations/instances/instance-report.ts";
export type { EditChange, EditStep } from "./operations/letters/letter-edit.ts";
export type { ReplayOutcome, ReplayReport } from "./operations/letters/replay-report.ts";
export { MessageRejectedError, NotAQueueOperationError } from "./outbox/errors.ts";
export type { DecodeBody } from "./outbox/message-body.ts";
export { type OutboxBrokerOptions, outboxBroker } from "./outbox/outbox-broker.ts";
export type {
  ClaimedRow,
  ClaimRequest,
  FailedTry,
  GivenUp,
  OutboxLetterReason,
  OutboxOrder,
  OutboxStats,
  OutboxStorage,
  OutboxWakeUps,
  Receipt,
} from "./outbox/outbox-storage.ts";
export {
  DROP_ON_FAILURE_QUEUE,
  KEEP_EXISTING_TIMERS,
  ORDERED_RETRY_RELAY,
  RETRY_THEN_DROP_QUEUE,
  STOP_ON_FAILURE_RELAY,
} from "./outbox/presets.ts";
export {
  forwardResult,
  type MessageHandler,
  type QueueDelivery,
} from "./outbox/queue/handle-message.ts";
export type { MessageSettlement } from "./outbox/queue/message-settlement.ts";
export {
  createOutboxQueue,
  type OutboxQueue,
  type OutboxQueueOptions,
  type SubscribeOptions,
} from "./outbox/queue/outbox-queue.ts";
export {
  type AckPolicy,
  QUEUE_DEFAULTS,
  type QueueSettings,
} from "./outbox/queue/queue-settings.ts";
export {
  createOutboxRelay,
  type OutboxRelay,
  type OutboxRelayOptions,
} from "./outbox/relay/outbox-relay.ts";
export type {
  LostLeases,
  RelayHooks,
  RelayLetter,
  RelayRetry,
  RelayRound,
} from "./outbox/relay/relay-hooks.ts";
export type { PublishMessage, RelayCall } from "./outbox/relay/relay-round.ts";
export {
  RELAY_DEFAULTS,
  type RelaySettings,
  worstCaseRoundMs,
} from "./outbox/relay/relay-settings.ts";
export {
  constantRetry,
  type ExponentialRetryOptions,
  exponentialRetry,
  linearRetry,
  noRetry,
  type RetryJitter,
} from "./outbox/retry/retry-strategies.ts";
export type { MessageFailure, RetryLimits, RetryStrategy } from "./outbox/retry/retry-strategy.ts";
export { type SignalSource, type Stoppable, stopOnSignals } from "./outbox/stop-on-signals.ts";
export type { OutboxPoisonPolicy } from "./outbox/work/decide-failure.ts";
export type { LeasePhase } from "./outbox/work/lease-watch.ts";
export { DEFAULT_ATTEMPTS_MAX } from "./planner/failures/settle-failure.ts";
export type { EngineStores } from "./ports/engine-stores.ts";
export type { Answer, LedgerEntry } from "./ports/ledger-entry.ts";
export type { ChartRecord } from "./ports/records.ts";
export type { ScheduledEvent, ScheduleTime } from "./ports/schedule-store.ts";
export type { RefusalReason } from "./ports/stored-answer.ts";
export type { CauseFacts, CauseRule, RuledCause } from "./projects/cause-rule.ts";
export type { DeadLetterSourceDefinition } from "./projects/dead-letter-source.ts";
export { defineMachine } from "./projects/define-machine.ts";
export { defineProject, type Project } from "./projects/define-project.ts";
export type { DirectEvent, DirectSinkDefinition } from "./projects/direct-sink.ts";
export { InvalidProjectError } from "./projects/errors.ts";
export type {
  FeedCall,
  FeedDefinition,
  FeedFunction,
  FeedPoisonPolicy,
  FeedReceipt,
  FeedRecord,
  FeedSink,
  FeedSinkContext,
  FeedStart,
  OpenFeedSink,
} from "./projects/feed.ts";
export { fromXState, type XStateOptions } from "./projects/from-xstate.ts";
export { type IntakeDefinition, toBroker } from "./projects/intake.ts";
export type { MachineRef, TypedMachine, XStateTypes } from "./projects/machine-types.ts";
export { letterTopic } from "./projects/names.ts";
export type {
  DocumentSettings,
  MachineDefinition,
  MachineDocumentSettings,
  ObserverDefinition,
  ProjectDefinition,
  ReceiverDefinition,
  RelayDefinition,
  Route,
  ServicePolicy,
  TopicDefinition,
} from "./projects/project.ts";
export type { ProjectOptions } from "./projects/project-defaults.ts";
export type { RelayDelivery, RelayPublish } from "./projects/relay-publish.ts";
export type { MonitoredEngine } from "./runtime/engine.ts";
export {
  createEngine,
  DEFAULT_TIMINGS,
  type Engine,
  type EngineOptions,
  type EngineTimings,
} from "./runtime/engine.ts";
export { NotQuietError } from "./runtime/errors.ts";
export {
  createDirectSink,
  type DirectSink,
  type DirectSinkOptions,
} from "./runtime/outputs/direct-sink.ts";
export { runForever } from "./runtime/single-runs/run-forever.ts";
export {
  createOnceRunner,
  DEFAULT_CONCURRENCY,
  type OnceRunner,
  type OnceRunnerOptions,
} from "./runtime/single-runs/run-once.ts";
export type {
  EnvelopeOutcome,
  HandleOutcome,
  RunResult,
} from "./runtime/single-runs/run-result.ts";
export type { SagaBuilder, SagaMachine, SagaOptions } from "./sagas/builder-types.ts";
export { fromSaga } from "./sagas/child-saga.ts";
export { defineSaga } from "./sagas/define-saga.ts";
export type { ForEachOptions, ItemCall } from "./sagas/for-each.ts";
export { recommendedOptions } from "./sagas/removed-options.ts";
export type { RequestOptions } from "./sagas/request-types.ts";
export { type Jitter, RetryPolicy, type RetryPolicyOptions } from "./sagas/retry-policy.ts";
export { sagaBuilder } from "./sagas/saga-builder.ts";
export type { SagaStep, SagaStepOptions } from "./sagas/saga-step.ts";
export type {
  CompensationCall,
  SagaCall,
  SagaContext,
  SleepOptions,
  StepOptions,
  WaitOptions,
} from "./sagas/saga-types.ts";
export type { ItemOutcome } from "./sagas/tolerance.ts";
export type { DataSchema } from "./schemas/data-schema.ts";
export { type ClientOptions, createClient } from "./stores/create-client.ts";
