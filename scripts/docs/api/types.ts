// The types that the API reference describes in addition to those that the entry points export.
import type * as Project from "../../../packages/core/src/projects/project-defaults.ts";
import type * as Policies from "../../../packages/core/src/sagas/error-policies.ts";
import type * as ForEach from "../../../packages/core/src/sagas/for-each.ts";
import type * as Request from "../../../packages/core/src/sagas/request-types.ts";
import type * as Saga from "../../../packages/core/src/sagas/saga-types.ts";
import type { Tolerance } from "../../../packages/core/src/sagas/tolerance.ts";

export type { BullMqDeadLetterOptions } from "../../../packages/core/src/brokers/bullmq/bullmq-dead-letters.ts";
export type { KafkaDeadLetterOptions } from "../../../packages/core/src/brokers/kafka/kafka-dead-letters.ts";
export type { NatsDeadLetterOptions } from "../../../packages/core/src/brokers/nats/nats-dead-letters.ts";
export type { RabbitMqDeadLetterOptions } from "../../../packages/core/src/brokers/rabbitmq/rabbitmq-dead-letters.ts";
export type { SqsDeadLetterOptions } from "../../../packages/core/src/brokers/sqs/sqs-dead-letters.ts";
export type { CallRate } from "../../../packages/core/src/charts/call-limit.ts";
export type {
  CancelOptions,
  InstanceState,
  ResultOptions,
  SendOptions,
  StartOptions,
  WriteOptions,
} from "../../../packages/core/src/client/client.ts";
export type { NoResultReason } from "../../../packages/core/src/client/errors.ts";
export type { HttpClientOptions } from "../../../packages/core/src/client/http-client.ts";
export type { StateChangeOptions } from "../../../packages/core/src/feeds/encoding/state-change-encoding.ts";
export type { DurableCall } from "../../../packages/core/src/instances/actors/remote-actors.ts";
export type { RedactionSettings } from "../../../packages/core/src/kernel/redaction/redaction-settings.ts";
export type { OutboxBrokerOptions } from "../../../packages/core/src/outbox/outbox-broker.ts";
export type { ScheduledEvent } from "../../../packages/core/src/ports/schedule-store.ts";
export type { DeadLetterSourceDefinition } from "../../../packages/core/src/projects/dead-letter-source.ts";
export type { DirectSinkDefinition } from "../../../packages/core/src/projects/direct-sink.ts";
export type { FeedDefinition } from "../../../packages/core/src/projects/feed.ts";
export type { XStateOptions } from "../../../packages/core/src/projects/from-xstate.ts";
export type { IntakeDefinition } from "../../../packages/core/src/projects/intake.ts";
export type {
  DocumentSettings,
  KeyLimits,
  LetterRetention,
  ObserverDefinition,
  ReceiverDefinition,
  RelayDefinition,
  ServicePolicy,
  TopicDefinition,
} from "../../../packages/core/src/projects/project.ts";
export type { ScheduleDefinition } from "../../../packages/core/src/projects/schedule.ts";
export type { VerifySettings } from "../../../packages/core/src/projects/verify-settings.ts";
export type { DueWorkResult } from "../../../packages/core/src/runtime/single-runs/run-due-work.ts";
export type { Jitter } from "../../../packages/core/src/sagas/retry-policy.ts";
export type {
  RoundCall,
  SagaContext,
  SagaFailure,
} from "../../../packages/core/src/sagas/saga-types.ts";
export type { Tolerance } from "../../../packages/core/src/sagas/tolerance.ts";
export type { ClientOptions } from "../../../packages/core/src/stores/create-client.ts";
export type { DatabaseClientOptions } from "../../../packages/core/src/stores/postgres/client/postgres-client.ts";

// The builder's options are unions and intersections, for the sake of inference. These aliases replace them with one table each.
type When<Input, Results> = Saga.Conditional<Input, Results, boolean>;
type Flat<Options> = Pick<Options, keyof Options>;

/**
 * The options of `step`. A step of `parallel` has them too, except `continueOn`, `rounds` and `between`.
 * @interface
 */
export type StepOptions<
  Input,
  Results,
  Name extends string,
  Result,
  ChildInput,
  Received,
> = Saga.TypedStepOptions<
  Input,
  Results,
  Name,
  Result,
  ChildInput,
  Saga.RoundCall<Received>,
  boolean
> &
  When<Input, Results> &
  Saga.Continuing<"any-error" | "refusal"> &
  Saga.CallRounds<Input, Results, number, string>;

/**
 * The options of `forEach`. Timeouts and retry policies apply to each item.
 * @interface
 */
export type ForEachOptions<Input, Results, Item, Result, ChildInput> = ForEach.ItemOptions<
  Input,
  Results,
  Item,
  Result,
  ChildInput,
  boolean
> &
  ForEach.Tolerant<Tolerance> &
  When<Input, Results>;

/** @interface */
export type WaitOptions<Input, Results, Name extends string, Result> = Saga.WaitOptions<
  Input,
  Results,
  Name,
  string | readonly string[],
  string,
  "fail" | "continue",
  Result
> &
  Saga.WaitRounds<Input, Results> &
  When<Input, Results>;

/**
 * The reply must repeat the `subject` and `requestid` of the command.
 * @interface
 */
export type RequestOptions<Input, Results, Name extends string, Result> = Request.RequestOptions<
  Input,
  Results,
  Name,
  string,
  Result
> &
  When<Input, Results>;

/**
 * Give either `durationMs` or `until`. An invalid duration or date fails the step, unless the saga pauses on bugs.
 * @interface
 */
export type SleepOptions<Input, Results> = Flat<Saga.SleepOptions<Input, Results>>;

/** @interface */
export type CompensatingCommand<Input, Results> = Extract<
  Request.RequestOptions<Input, Results, never, string, never>["compensate"],
  object
>;

/**
 * `retryable-error` is anything but a `NonRetryableError`. `programming-error` is as in `SagaOptions`.
 */
export type PauseOn =
  | "any-error"
  | "programming-error"
  | "retryable-error"
  | ((error: unknown) => boolean);
// Fails the type check if the builder accepts a value that is missing above.
true satisfies Policies.PauseOn extends PauseOn ? true : false;

/** @interface */
export type ProjectOptions = Project.ProjectOptions;
