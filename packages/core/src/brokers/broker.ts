import type { Envelope } from "../envelope/envelope.ts";
import type { RawMessage } from "../envelope/messages/raw-message.ts";
import type { Logger } from "../kernel/logger.ts";
import type { BrokerAddress } from "./broker-address.ts";
import type { BrokerServer } from "./broker-server.ts";
import type { TopicLayout } from "./topic-layout.ts";

/**
 * An external message broker. Every implementation passes `brokerContract`.
 *
 * Envelopes of one subject are dispatched in order, each after the previous one is settled, across all consumers; there is
 * no order across subjects. Delivery is at least once: an unacknowledged envelope is redelivered with the same id, and the
 * consumer's inbox deduplicates it.
 */
export interface Broker {
  /** The kind, for display and logs: `redis-streams`. */
  readonly name: string;
  readonly capabilities: BrokerCapabilities;
  /** Largest message that is published or decoded; default 1 MiB. */
  readonly maxBytes?: number;
  /**
   * Publish one envelope. Text is validated, then sent unchanged.
   *
   * @throws {BrokerUnavailableError} if the broker cannot be reached or does not answer in time: the message may or may not
   *   be stored
   * @throws {BrokerNotReadyError | BrokerDeniedError} if it rejects the call for a reason other than the message
   * @throws {BrokerRefusedError} if it rejects this message
   * @throws {EnvelopeTooLargeError | EnvelopeCorruptError} if it is too large or not an envelope
   */
  publish(topic: string, envelope: Envelope | string): Promise<void>;
  /** Begin to consume a topic. Subscriptions of any number of brokers and processes share its envelopes. */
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
   * @throws {BrokerUnavailableError} if it cannot be reached or does not answer in time
   * @throws {BrokerDeniedError} if it denies access
   */
  ping?(): Promise<void>;
  /** Its protocol and host, for AsyncAPI servers. */
  readonly server?: BrokerServer | undefined;
  /** The names used for a topic on the server, for AsyncAPI bindings. Does not connect. */
  readonly layoutOf?: (topic: string) => TopicLayout;
  /**
   * An existing queue, stream or topic to read from. Does not connect. Absent on brokers that have none.
   *
   * @param group - names the consumer group, durable consumer or queue that the input needs for itself
   * @throws {InvalidConfigError} if the address does not fit this kind of broker
   */
  input?(address: BrokerAddress, group: string): BrokerInput;
  /** An existing queue, exchange, stream or topic to publish to; see `input`. */
  output?(address: BrokerAddress): BrokerOutput;
  /**
   * Check that a topic could be created, without creating it.
   *
   * @throws {InvalidConfigError} if something on the server prevents that
   */
  checkTopic?(topic: string): Promise<void>;
  /** An existing queue or stream with a topic's name, with or without the broker's prefix, which `subscribe` and `publish` do not use. */
  findNamesake?(topic: string): Promise<BrokerAddress | undefined>;
  /** Envelopes received and buffered, not yet dispatched. */
  held(topic: string): number;
  /**
   * Release buffered envelopes, wait up to `drainMs` for those in flight, and disconnect. Unsettled envelopes are
   * redelivered. Idempotent.
   *
   * @param options.drainMs - default 5,000
   */
  close(options?: { readonly drainMs?: number }): Promise<void>;
  /** Make a closed broker usable again; a worker calls it when it starts. Does not connect, and does nothing to an open one. */
  reopen?(): Promise<void>;
}

/** One envelope dispatched to a consumer, until it is settled. */
export interface BrokerDelivery {
  readonly topic: string;
  /** Its `xsmattempt` is the number of earlier deliveries, absent on the first. A value set by the sender is ignored. */
  readonly envelope: Envelope;
  /** The message's bytes as received. */
  readonly body: Uint8Array;
  /** Whether `body` is the whole envelope, not only its data. */
  readonly isStructured?: boolean;
  /** The message with its headers, for a consumer that has to dead-letter it. */
  raw?(): RawMessage;
  /** Number of earlier deliveries, as far as the broker knows. */
  readonly attempt: number;
  ack(): Promise<void>;
  nack(options?: NackOptions): Promise<void>;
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
  /** End after this long without a delivery; 0: as soon as the topic is empty. Undefined: never. */
  readonly idleMs?: number;
  /** Maximum number of unsettled envelopes, buffered or in flight; default 256. */
  readonly windowMax?: number;
  readonly decode?: DecodeMessage;
  /** Overrides the broker's handler for this topic. */
  readonly onUndecodable?: OnUndecodable;
  /** Used if the broker was created without a logger. */
  readonly logger?: Logger;
}

/** Turns a message that is not a CloudEvent into an envelope. Returning undefined, or throwing, leaves it undecodable. */
export type DecodeMessage = (message: RawMessage) => Envelope | undefined;

/** A summary of an undecodable message that is safe to log. */
export interface UndecodableMessage {
  readonly topic: string;
  readonly bytes: number;
  readonly error: { readonly name: string; readonly message: string };
}

/**
 * Stores a message that is not an envelope or is too large. The message is acknowledged once this returns, and stays
 * with the broker as long as this throws. Every broker made by `createBroker` passes `raw`.
 */
export type OnUndecodable = (message: UndecodableMessage, raw?: RawMessage) => Promise<void> | void;

/**
 * The deliveries of a topic. Ending it, by `break` or `close`, releases buffered envelopes; dispatched ones can still be
 * settled.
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
  /** A subject that is waiting for a retry does not block other subjects. */
  readonly delaysAlone: Capability;
  /** The redelivery count survives a consumer crash. */
  readonly countsRedeliveries: Capability;
  /** Published messages survive a server crash and restart. */
  readonly survivesRestart: Capability;
}

export interface BrokerHealth {
  /**
   * True if the last call reached the broker and no subscription is being rejected. Also true before the first call.
   */
  readonly healthy: boolean;
  /** Why it is not healthy; never a URL or a password. */
  readonly problem?: string;
  /** Number of dispatched, unsettled deliveries. */
  readonly inFlight: number;
}

/** Turns an event into the message that a consumer expects. Throwing counts as a failed attempt. */
export type EncodeMessage = (envelope: Envelope) => {
  /** Bytes, text, or anything that can be written as JSON. */
  readonly body?: unknown;
  /** Default: by the type of `body`. */
  readonly contentType?: string;
  /** Headers, SQS message attributes or Redis fields. */
  readonly headers?: Readonly<Record<string, string>>;
};

export interface Endpoint {
  /** Creates and reads nothing. @throws {BrokerAddressMissingError} if the address does not exist */
  check(): Promise<void>;
  /** For AsyncAPI bindings. */
  readonly layout?: TopicLayout;
}

/** An existing address to read from. */
export interface BrokerInput extends Endpoint {
  /** The effect of reading on the broker, as a clause for `doctor`'s output. */
  readonly effect: string;
  /** The input's backlog, in messages. Absent if the broker does not count it. */
  depth?(): Promise<number>;
  subscribe(options?: SubscribeOptions): BrokerSubscription;
}

/** An existing address to publish to. */
export interface BrokerOutput extends Endpoint {
  /** As `Broker.publish`. Without `encode`, the message is the CloudEvents JSON. */
  publish(envelope: Envelope | string, encode?: EncodeMessage): Promise<void>;
}
