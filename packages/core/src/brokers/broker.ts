import type { Envelope } from "../envelope/envelope.ts";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import type { Logger } from "../kernel/logger.ts";
import type { SetupWarning } from "../kernel/setup-warning.ts";
import type { BrokerAddress, GroupStart } from "./broker-address.ts";
import type { BrokerServer } from "./broker-server.ts";
import type { CreatedResource } from "./created-resource.ts";
import type { InputUse } from "./input-use.ts";
import type { TopicLayout } from "./topic-layout.ts";

/**
 * An external message broker. Every implementation passes `brokerContract`.
 *
 * Envelopes of one subject are dispatched in order, each after the previous one is settled, across all consumers; there is
 * no order across subjects. Delivery is at least once: an unacknowledged envelope is redelivered with the same id, and the
 * consumer's inbox deduplicates it.
 */
export interface Broker {
  /** The kind of broker, for display and logs, such as `redis-streams`. */
  readonly name: string;
  readonly capabilities: BrokerCapabilities;
  /** Largest message that is published or decoded; default 1 MiB. */
  readonly maxBytes?: number;
  /**
   * Publish one envelope. Text is validated, then sent unchanged.
   *
   * @throws {BrokerUnavailableError} if the broker cannot be reached or does not answer in time: the message may or may
   *   not be stored
   * @throws {BrokerNotReadyError | BrokerDeniedError} if the broker rejects the call for a reason other than the
   *   message
   * @throws {BrokerRefusedError} if the broker rejects this message
   * @throws {EnvelopeTooLargeError | EnvelopeCorruptError} if the message is too large or not an envelope
   */
  publish(topic: string, envelope: Envelope | string, options?: PublishOptions): Promise<void>;
  /**
   * Start consuming a topic. Its envelopes are divided among all its subscriptions, across broker instances and
   * processes.
   */
  subscribe(topic: string, options?: SubscribeOptions): BrokerSubscription;
  /**
   * Acknowledge a delivery. Does nothing if it is already settled or belongs to another broker.
   *
   * @throws {BrokerUnavailableError} if the acknowledgement failed: the envelope will be redelivered
   */
  ack(delivery: BrokerDelivery): Promise<void>;
  /** Reject a delivery. By default it is redelivered before later envelopes of its subject. Otherwise like `ack`. */
  nack(delivery: BrokerDelivery, options?: NackOptions): Promise<void>;
  /** Create the topics' resources on the broker. Idempotent. */
  createTopics(topics: readonly string[]): Promise<void>;
  /** Health as observed by earlier calls; does not contact the broker. */
  health(): BrokerHealth;
  /**
   * Check connectivity and credentials without side effects. Absent if there is no server.
   *
   * @throws {BrokerUnavailableError} if the server cannot be reached or does not answer in time
   * @throws {BrokerDeniedError} if the server denies access
   */
  ping?(): Promise<void>;
  /** The broker's protocol and host, for AsyncAPI servers. */
  readonly server?: BrokerServer | undefined;
  /** The names used for a topic on the server, for AsyncAPI bindings. Does not connect. */
  readonly layoutOf?: (topic: string) => TopicLayout;
  /**
   * An existing queue, stream or topic to read from. Does not connect. Absent if the broker does not support existing
   * addresses.
   *
   * @param group - the name of the consumer group, durable consumer or queue that the input needs for itself
   * @throws {InvalidConfigError} if the address does not fit this kind of broker
   */
  input?(address: BrokerAddress, group: string, use?: InputUse): BrokerInput;
  /** An existing queue, exchange, stream or topic to publish to; see `input`. */
  output?(address: BrokerAddress): BrokerOutput;
  /**
   * Check that a topic could be created, without creating it.
   *
   * @throws {InvalidConfigError} if something on the server prevents that
   */
  checkTopic?(topic: string): Promise<void>;
  /** As {@link BrokerInput.checkPermissions}, for subscribing to a topic. */
  checkPermissions?(topic: string): Promise<readonly string[]>;
  /**
   * Find an existing queue or stream that is named like the topic (with or without the broker's prefix), but that
   * `subscribe` and `publish` do not use.
   */
  findNamesake?(topic: string): Promise<BrokerAddress | undefined>;
  /** Find faults in the broker's setup that cause no error, for a worker's log and `doctor`. Changes nothing. With `topic`, also in that topic's setup. */
  findWarnings?(topic?: string): Promise<readonly SetupWarning[]>;
  /** The number of a topic's envelopes that are buffered and not yet dispatched. */
  held(topic: string): number;
  /**
   * Release buffered envelopes, wait up to `drainMs` for those in flight, and disconnect. Unsettled envelopes are
   * redelivered. Idempotent.
   *
   * @param options.drainMs - default 5,000
   */
  close(options?: { readonly drainMs?: number }): Promise<void>;
  /**
   * Make a closed broker usable again; a worker calls this method when it starts. Does not connect, and does nothing if
   * the broker is open.
   */
  reopen?(): Promise<void>;
}

export interface PublishOptions {
  /**
   * The same for each repeat of one publish. An SQS FIFO queue then drops the repeats for five minutes; other brokers
   * ignore it. Default: a new id.
   */
  readonly deduplicationId?: string | undefined;
}

/** One envelope dispatched to a consumer, until it is settled. */
export interface BrokerDelivery {
  readonly topic: string;
  /**
   * The decoded envelope. Its `xsmattempt` extension is the number of earlier deliveries, and is absent on the first. A
   * value set by the sender is ignored.
   */
  readonly envelope: Envelope;
  /** The message's bytes as received. */
  readonly body: Uint8Array;
  /** Whether `body` is the whole envelope, not only its data. */
  readonly isStructured?: boolean;
  /** The message with its headers, for a consumer that has to dead-letter it. */
  raw?(): RawMessage;
  /** Number of earlier deliveries, as far as the broker knows. */
  readonly attempt: number;
  readonly channel?: DeliveryChannel | undefined;
  ack(): Promise<void>;
  nack(options?: NackOptions): Promise<void>;
}

/** The channel of a broker that redelivers all unacknowledged messages when that channel closes. */
export interface DeliveryChannel {
  /** Unique among all processes. */
  readonly id: string;
  /** How many messages can be unacknowledged at once. */
  readonly prefetch: number;
  isClosed(): boolean;
}

export interface NackOptions {
  /** `false` discards the message; default true. */
  readonly requeue?: boolean;
  /**
   * Minimum delay before redelivery; default 0. Other subjects are not blocked if the broker has the `delaysAlone`
   * capability.
   */
  readonly delayMs?: number;
}

export interface SubscribeOptions {
  /**
   * End the subscription after this long without a delivery. With 0, it ends as soon as the topic is empty; by default
   * it never ends.
   */
  readonly idleMs?: number;
  /** Maximum number of unsettled envelopes, buffered or in flight; default 256. */
  readonly windowMax?: number;
  readonly decode?: DecodeMessage<"skip">;
  /** Overrides the broker's `onUndecodable` for this topic. */
  readonly onUndecodable?: OnUndecodable;
  /** Used if the broker was created without a logger. */
  readonly logger?: Logger;
}

/**
 * Turns a message that is not a CloudEvent into an envelope. Returning undefined, or throwing, leaves it undecodable.
 * A `DecodeMessage<"skip">` may also return `"skip"`, which acknowledges the message without storing it.
 */
export type DecodeMessage<Skip extends "skip" = never> = (
  message: RawMessage,
) => Envelope | Skip | undefined;

/** A summary of an undecodable message that is safe to log. */
export interface UndecodableMessage {
  readonly topic: string;
  readonly bytes: number;
  readonly error: { readonly name: string; readonly message: string };
}

/**
 * Stores a message that is not an envelope or is too large. The message is acknowledged once the function returns, and
 * stays with the broker as long as the function throws. Every broker made by `createBroker` passes `raw`.
 */
export type OnUndecodable = (message: UndecodableMessage, raw?: RawMessage) => Promise<void> | void;

/**
 * The deliveries of a topic. Ending the subscription, by `break` or `close`, releases its buffered envelopes;
 * dispatched envelopes can still be settled.
 */
export interface BrokerSubscription extends AsyncIterable<BrokerDelivery> {
  /** The deliveries available now, up to the limit; waits for the first. Empty once the subscription has ended. */
  take(max: number): Promise<readonly BrokerDelivery[]>;
  /**
   * The error that prevents the subscription from receiving, as observed by earlier calls; undefined if there is none.
   */
  problem?(): unknown;
  close(): Promise<void>;
}

/** `true` if the broker has the capability; otherwise a sentence that explains why not. */
export type Capability = true | string;

/** The guarantees that differ between brokers. */
export interface BrokerCapabilities {
  /** Whether other subjects continue while one subject is waiting for a retry. */
  readonly delaysAlone: Capability;
  /** Whether the redelivery count survives a consumer crash. */
  readonly countsRedeliveries: Capability;
  /** Whether published messages survive a server crash and restart. */
  readonly survivesRestart: Capability;
}

export interface BrokerHealth {
  /**
   * True if the last call reached the broker and no subscription is being rejected. Also true before the first call.
   */
  readonly healthy: boolean;
  /** Why the broker is not healthy. Never contains a URL or a password. */
  readonly problem?: string;
  /** Number of dispatched, unsettled deliveries. */
  readonly inFlight: number;
}

/** Turns an event into the message that a consumer expects. Throwing counts as a failed attempt. */
export type EncodeMessage = (envelope: Envelope) => {
  /** Bytes, text, or anything that can be written as JSON. */
  readonly body?: unknown;
  /** By default, derived from the type of `body`. */
  readonly contentType?: string;
  /** Headers, SQS message attributes or Redis fields. */
  readonly headers?: Readonly<Record<string, string>>;
};

export interface Endpoint {
  /**
   * Check that the address exists, without creating or reading anything.
   *
   * @throws {BrokerAddressMissingError} if the address does not exist
   */
  check(): Promise<void>;
  /** As {@link Broker.findWarnings}, for this address. */
  findWarnings?(): Promise<readonly SetupWarning[]>;
  /** The names used on the server, for AsyncAPI bindings. */
  readonly layout?: TopicLayout;
}

/** An existing address to read from. */
export interface BrokerInput extends Endpoint {
  /** What reading from this input does to the broker, as a clause for `doctor`'s output. */
  readonly effect: string;
  /** What reading creates at the broker, which a worker reports when it starts. */
  readonly created?: CreatedResource | undefined;
  /**
   * Check, without reading a message, that the account may read the input.
   *
   * @returns one message for each permission that is missing or cannot be checked
   */
  checkPermissions?(): Promise<readonly string[]>;
  /** The input's backlog, in messages. Absent if the broker does not count it. */
  depth?(): Promise<number>;
  /** The group through which a stream is read. Absent for a queue. */
  readonly group?: ConsumerGroup;
  subscribe(options?: SubscribeOptions): BrokerSubscription;
}

/** A consumer group, or NATS durable consumer, on an existing stream. */
export interface ConsumerGroup {
  readonly name: string;
  /** The configured start position, if any. */
  readonly startAt: GroupStart | undefined;
  /** Whether the broker has a position for the group. */
  exists(): Promise<boolean>;
  /** Whether the stream has messages that another consumer may already have handled. */
  hasHistory(): Promise<boolean>;
  /** Create the group, unless it exists. */
  create(startAt: GroupStart): Promise<void>;
}

/** An existing address to publish to. */
export interface BrokerOutput extends Endpoint {
  /** As `Broker.publish`. Without `encode`, the message is the CloudEvents JSON. */
  publish(
    envelope: Envelope | string,
    encode?: EncodeMessage,
    options?: PublishOptions,
  ): Promise<void>;
}
