import type { AsyncapiServer, AsyncapiVersion } from "../asyncapi/asyncapi-options.ts";
import type { CallRate } from "../charts/call-limit.ts";
import type { CallRetries, LogicArgs, MachineLogic } from "../charts/logic.ts";
import type { DedupKey } from "../inbox/dedup-key.ts";
import type { RedactionSettings } from "../kernel/redaction/redaction-settings.ts";
import type { DataSchema } from "../schemas/data-schema.ts";
import type { CauseRule } from "./cause-rule.ts";
import type { DeadLetterSourceDefinition } from "./dead-letter-source.ts";
import type { DirectSinkDefinition } from "./direct-sink.ts";
import type { FeedDefinition } from "./feed.ts";
import type { IntakeDefinition } from "./intake.ts";
import type { RelayPublish } from "./relay-publish.ts";
import type { ScheduleDefinition } from "./schedule.ts";
import type { VerifySettings } from "./verify-settings.ts";

/** What one `sagascope.config.ts` declares: the unit of deployment. */
export interface ProjectDefinition {
  /** Identifies the project in the database. Workers with the same project name share its work. */
  readonly name: string;
  /** The sagas and machines that the project runs. Default: none. */
  readonly machines: readonly MachineDefinition[];
  /** The project's topics, as names or definitions. Default: those that its machines and routes use. */
  readonly topics: readonly (string | TopicDefinition)[];
  /** Which envelope types go to which machines. Default: one route per chart event, on the topic `<name>.commands`. */
  readonly routes: readonly Route[];
  /** Keep the default routes beside those in `routes`, which replace only the ones for the same machine and event. Default: false. */
  readonly keepDefaultRoutes?: boolean;
  /** Forward a topic's envelopes to a broker or function, in order per subject. Default: none. */
  readonly relays?: readonly RelayDefinition[];
  /** External services whose envelopes are recorded, so that they appear in conversations. Default: none. */
  readonly observers?: readonly ObserverDefinition[];
  /** External consumers: the event types that each gets, and the queue or group whose backlog the worker reads. Default: none. */
  readonly receivers?: readonly ReceiverDefinition[];
  /** Deliver a topic's events to a sink in order, from a durable cursor. Default: none. */
  readonly feeds?: readonly FeedDefinition[];
  /** Functions called with published events right after the commit. Best effort: they may miss events. */
  readonly directSinks?: readonly DirectSinkDefinition[];
  /** Broker topics consumed into topics of the project. */
  readonly intakes?: readonly IntakeDefinition[];
  /** Other services' dead-letter queues, whose messages are imported as dead letters. */
  readonly deadLetterSources?: readonly DeadLetterSourceDefinition[];
  /** Recurring starts of machines, or recurring events. */
  readonly schedules?: readonly ScheduleDefinition[];
  /** Topics whose dead letters are announced on `<topic>.dlq`, which must be among the topics. */
  readonly announceLetters?: readonly string[];
  /**
   * Schemas of envelope data, by envelope type: JSON Schema, or a schema that converts to it, such as zod's. They appear in
   * AsyncAPI documents and are enforced by routes with `validate`. A chart may declare its own in `meta.schemas`.
   */
  readonly schemas?: Readonly<Record<string, DataSchema>>;
  /** Additional settings for the AsyncAPI documents. */
  readonly documents?: DocumentSettings;
  /** Maximum length of a causation chain; an envelope beyond it is dead-lettered. Default 100. */
  readonly causationDepthMax?: number;
  /** Which values are masked in displayed data. Default: credentials, payment data, personal identifiers, and e-mail and street addresses. */
  readonly redaction?: RedactionSettings;
  /** How long dead letters are kept; default forever. */
  readonly letterRetention?: LetterRetention;
  /** Names a dead letter's cause, which determines its group. Default: the error message with variable parts removed. */
  readonly cause?: CauseRule;
}

/** AsyncAPI settings that cannot be derived from a project's charts and routes. */
export interface DocumentSettings {
  /** AsyncAPI specification version; default 3.0.0. */
  readonly version?: AsyncapiVersion;
  /** Title of the system's document; default `<project> system`. */
  readonly title?: string;
  /** The description in the project's AsyncAPI document. */
  readonly description?: string;
  /** Version of the system's document; default `1.0.0`. */
  readonly apiVersion?: string;
  /**
   * The AsyncAPI servers (brokers) by name, each with at least `host` and `protocol`. Bindings are generated for kafka,
   * amqp, nats, redis and sqs. Default: the database's own queue.
   */
  readonly servers?: Readonly<Record<string, AsyncapiServer>>;
}

/** AsyncAPI settings that cannot be derived from a machine's chart. */
export interface MachineDocumentSettings {
  /** Default: `<machine> events`. */
  readonly title?: string;
  readonly description?: string;
  /** Exclude the machine from the system's document and from public pages. */
  readonly isHidden?: boolean;
}

/** When workers permanently delete dead letters. Each deletion is recorded in the audit log. */
export interface LetterRetention {
  /** Delete resolved dead letters this long after they were resolved. */
  readonly resolvedMs?: number;
  /** Delete open dead letters this long after they were last seen; they can then no longer be replayed. */
  readonly unresolvedMs?: number;
}

/** A named stream that envelopes are published to. */
export interface TopicDefinition {
  /** The name by which routes, relays and feeds refer to the topic. */
  readonly name: string;
  /**
   * What happens to an envelope whose type matches no route: it is dead-lettered, or ignored (still recorded and shown in
   * conversations). The default is to dead-letter it, except on a topic that an observer names, or that has no routes and is
   * consumed in full by a relay or feed.
   */
  readonly onUnknown?: "dead_letter" | "ignore";
  /**
   * The field that holds an event's key, which orders events and identifies their instance: a JSON Pointer such as
   * `/data/orderId`, or an attribute such as `partitionkey`. An event without that field uses its subject.
   */
  readonly keyFrom?: string;
}

/** Delivers envelopes of one type on one topic to a machine. The subject identifies the instance. */
export interface Route {
  /** The topic on which the envelopes arrive. */
  readonly topic: string;
  /** Exact envelope type. */
  readonly type: string;
  /** Machine id. */
  readonly machine: string;
  /** The chart event to send. Default: EVENT for a type `xsm.<machine>.<EVENT>`, otherwise the whole type. */
  readonly event?: string;
  /** Validate the data against the type's schema, without changing it; a mismatch becomes a dead letter that names the field. */
  readonly validate?: boolean;
  /** Like `validate`, but delivers the schema's output, with its defaults and transforms. */
  readonly parse?: boolean;
  /** Like a topic's `keyFrom`, for this route only. The field is required: there is no fallback to the subject. */
  readonly keyFrom?: string;
  /**
   * Whether this route may start an instance whose initial states take or defer its event. Default: true, unless a saga
   * would then run without its input. Any other event whose subject has no instance is kept until the start, for 15 minutes.
   */
  readonly starts?: boolean;
  /**
   * What becomes of an event that comes before its instance, or before the state that takes it. By default it is kept for
   * 15 minutes, and becomes a dead letter if it is still unused.
   */
  readonly onEarly?: "dead_letter" | "ignore";
  /** The priority of the route's events, and of the instances that they start. Default: the priority of each event, if it has one. */
  readonly priority?: "high" | "low";
}

/** A chart, its implementation, and its execution settings. */
export interface MachineDefinition {
  /** Chart JSON in XState v5 or v4 syntax. */
  readonly chart: unknown;
  /** The implementations of the chart's services, actions, guards and delays. */
  readonly logic: MachineLogic;
  /**
   * Earlier versions that still have running instances. Each instance runs on the code and settings that are listed with
   * its version. A version inherits the settings that it does not declare.
   */
  readonly previous?: readonly MachineDefinition[];
  /**
   * Other chart versions whose instances may run on this code. Each instance keeps its own chart. A chart without a
   * version counts as `0.0.0`.
   */
  readonly compatibleWith?: readonly string[];
  /** Topic that the chart publishes to; default `events`. */
  readonly topic?: string;
  /** How services are called, by `invoke.src`. */
  readonly services?: Readonly<Record<string, ServicePolicy>>;
  /** The key that identifies duplicate envelopes; default the envelope's id. */
  readonly dedupKey?: DedupKey;
  /**
   * How long receipts are kept to detect duplicates; null keeps them forever. Default `SAGASCOPE_KEEP_RECEIPTS`, or 7
   * days. If neither this, that variable nor a `dedupKey` is set, they also last while their instance runs.
   */
  readonly receiptTtlMs?: number | null;
  /** Attempts before an envelope, or a timer that crashes workers, is dead-lettered; default 5. */
  readonly attemptsMax?: number;
  /**
   * What happens to an event for an instance that has finished; by default it becomes a dead letter. Ignore such events only
   * if the chart merely follows other services. They are still recorded, and a late cancellation is still a dead letter.
   */
  readonly afterEnd?: "dead_letter" | "ignore";
  /**
   * What happens to a start whose subject was already started with another input. By default it becomes a dead letter,
   * and `client.start` throws if it can tell. Ignore such starts only if they all mean the same request.
   */
  readonly secondStart?: "dead_letter" | "ignore";
  /** Key names whose values are masked besides the built-in ones. */
  readonly redactKeys?: readonly string[];
  /** What is masked in this machine's data, in addition to what the project's `redaction` masks. */
  readonly redaction?: RedactionSettings;
  /** Whether dead letters and their announcements include the instance's snapshot; default true. */
  readonly includeSnapshot?: boolean;
  /**
   * Context fields that the console finds and filters instances by, as dotted paths: `customer`, `invoice.number`. A path through
   * an array matches every element. A saga's fields may also be in its input. Existing instances are backfilled.
   * Masked values are not indexed, except that an e-mail address is found by its exact value.
   */
  readonly searchable?: readonly string[];
  /** Settings for the machine's AsyncAPI document, such as its title. */
  readonly document?: MachineDocumentSettings;
  /** Facts that `sagascope verify` cannot read from the chart, such as which call compensates which. */
  readonly verify?: VerifySettings;
}

/**
 * Timeout, retry and concurrency settings of one service. If the chart handles the service's errors, a call is
 * attempted only once by default.
 */
export interface ServicePolicy {
  /** Call timeout; default 30,000, or for a saga step 30,000 more than the step's own timeout. */
  readonly timeoutMs?: number;
  /** Attempts before the error reaches the chart, or becomes a dead letter if the chart does not handle it. */
  readonly attemptsMax?: number;
  /** Delay before the second attempt, doubled for each further one; default 500. */
  readonly backoffMs?: number;
  /** A `RetryPolicy` that sets attempts, backoff and jitter, instead of `attemptsMax` and `backoffMs`. */
  readonly retry?: CallRetries;
  /** Declares that a machine's service changes nothing, so that an abandoned call never needs an operator. Default false. */
  readonly readOnly?: boolean;
  /**
   * How long the provider keeps an idempotency key, in milliseconds, or `Infinity`. After that time, a key that may have
   * taken effect is sent again only on an operator's answer. Default 23 hours, and unlimited with `readOnly`.
   */
  readonly keyLifetimeMs?: number;
  /** Maximum concurrent calls across all workers; further calls wait, oldest first. Default no limit. */
  readonly concurrency?: number;
  /** Maximum attempts started per time window, across all workers. Default no limit. */
  readonly rate?: CallRate;
  /** Limits for each key, such as a tenant. Keys take turns within the limits of the whole service. */
  readonly perKey?: KeyLimits;
  /** Shares these limits with every service and step of the project that uses the same name. */
  readonly limitName?: string;
  /** @internal Set by `defineProject`: the project in which `limitName` is shared. */
  readonly limitProject?: string;
}

export type { CallRate };

/** Limits that apply separately to each key of a service. */
export interface KeyLimits {
  /**
   * Returns the key that a call is limited by. Must be synchronous and pure. If it throws or returns no key, the call
   * fails without being made.
   */
  key(
    call: LogicArgs & {
      readonly subject: string;
      readonly input: LogicArgs["context"];
      readonly params?: LogicArgs["context"];
      /** Only for an item of a `forEach`, or its compensation. */
      readonly item?: LogicArgs["context"];
      readonly index?: number;
    },
  ): string | number;
  /** The maximum number of concurrent attempts per key; no limit by default. */
  readonly concurrency?: number;
  /** The maximum rate of attempts per key; no limit by default. */
  readonly rate?: CallRate;
}

/** Forwards a topic's envelopes to a broker or function, in order per subject. */
export interface RelayDefinition {
  /** The relay's name, which must be unique among the project's feeds, relays and machines. */
  readonly name: string;
  /** The topic whose envelopes are forwarded. */
  readonly topic: string;
  /** Exact envelope types; default all. */
  readonly types?: readonly string[];
  /** Sends one envelope to the destination. Throw if it was not accepted. */
  readonly publish: RelayPublish;
  /** Attempts before an envelope is dead-lettered; default 5. */
  readonly attemptsMax?: number;
  /** Count timeouts, connection errors and HTTP 429, 502, 503 and 504 as attempts, for a destination that depends on the envelope; default false. */
  readonly countsNetworkErrors?: boolean;
  /** A publish that takes longer is aborted and retried as an outage; default 5,000. */
  readonly timeoutMs?: number;
  /** Envelopes of different subjects published concurrently by one worker; default 64. */
  readonly concurrency?: number;
}

/**
 * An external service whose envelopes are recorded so that they appear in conversations. Routes and relays may consume some
 * of them; the rest have no delivery and are never dead-lettered.
 */
export interface ObserverDefinition {
  /** The service's name in the console. */
  readonly name: string;
  /** The topic on which the service's envelopes arrive. It need not be listed in the project's `topics`. */
  readonly topic: string;
  /**
   * The `source` attribute of the service's envelopes. Default: any source except those of machines and of the topic's
   * other observers.
   */
  readonly source?: string;
  /**
   * The exact event types that the service publishes. They name an event's sender if no `source` does, so observers with
   * the same `source`, or none, must list different types. Default: any type.
   */
  readonly types?: readonly string[];
  /** The service's event types that end a process. A subject that has one is never reported as quiet. Default: none. */
  readonly finalTypes?: readonly string[];
  /**
   * A field of the event data that distinguishes kinds of order, as a dotted path: `shipping.method`. An order is compared
   * only with those that have the same value in their first event on this topic that has one. Default: none.
   */
  readonly compareBy?: string;
  /**
   * Fields of the service's event data that an order is found and erased by, as dotted paths: `customer.email`. They are
   * indexed like a machine's, also for stored events. Default: none.
   */
  readonly searchable?: readonly string[];
}

/** An external service that consumes events from its own queue or consumer group. Sagascope delivers nothing to it. */
export interface ReceiverDefinition {
  /** The service's name in the console. Use its observer's name, if it has one. */
  readonly name: string;
  /** The project's topic on which those events are recorded. */
  readonly topic: string;
  /** The exact event types that the service consumes. */
  readonly types: readonly string[];
  /** Its queue on RabbitMQ, whose backlog and consumers the worker reads. Default: `name`. */
  readonly queue?: string;
  /** Its consumer group on Kafka, whose lag and state the worker reads. Default: `name`. */
  readonly group?: string;
}
