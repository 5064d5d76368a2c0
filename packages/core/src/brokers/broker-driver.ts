import type { RawMessage } from "../envelope/messages/raw-message.ts";
import type { SetupWarning } from "../kernel/setup-warning.ts";
import type {
  BrokerCapabilities,
  BrokerInput,
  DeliveryChannel,
  Endpoint,
  PublishOptions,
} from "./broker.ts";
import type { BrokerAddress } from "./broker-address.ts";
import type { OpenMonitor } from "./broker-monitor.ts";
import type { InputUse } from "./input-use.ts";
import type { ShareReading } from "./share-reading.ts";
import type { TopicLayout } from "./topic-layout.ts";

/**
 * The transport for one kind of broker; `createBroker` turns it into a `Broker`. A driver moves bytes and knows nothing
 * about envelopes or ordering.
 */
export interface BrokerDriver {
  readonly name: string;
  readonly capabilities: BrokerCapabilities;
  /**
   * Resolves once the broker has stored the message durably.
   *
   * @throws {BrokerUnavailableError} if the broker cannot be reached or does not answer. Any other error means that the
   *   broker rejects this message.
   */
  publish(message: OutgoingMessage): Promise<void>;
  /** Start consuming a topic until closed, reconnecting automatically. */
  open(topic: string, inflow: Inflow): BrokerSource;
  createTopics(topics: readonly string[]): Promise<void>;
  /** Check the server without side effects. Absent if there is no server. */
  ping?(): Promise<void>;
  /** The names used for a topic on the server, for AsyncAPI bindings. Does not connect. */
  readonly layoutOf?: (topic: string) => TopicLayout;
  /** See `Broker.checkTopic`. */
  readonly checkTopic?: (topic: string) => Promise<void>;
  /** See `Broker.findWarnings`. */
  readonly findWarnings?: (topic?: string) => Promise<readonly SetupWarning[]>;
  /** See `Broker.checkPermissions`. */
  readonly checkPermissions?: (topic: string) => Promise<readonly string[]>;
  readonly existing?: ExistingDriver;
  /** Absent if the driver cannot read other services' backlogs. */
  readonly openMonitor?: OpenMonitor;
  /** This driver on the same connections, reading only one share's part of each topic. Absent if it cannot divide a topic. */
  readonly forShare?: (reading: ShareReading) => BrokerDriver;
  close(): Promise<void>;
}

/** An envelope as bytes. */
export interface OutgoingMessage extends PublishOptions {
  readonly topic: string;
  readonly id: string;
  readonly subject: string;
  readonly body: Uint8Array;
  readonly contentType: string;
}

/** The buffer that a driver pushes received messages into. */
export interface Inflow {
  /** Free buffer slots. A driver that relies on the broker's prefetch limit may exceed it by up to that limit. */
  room(): number;
  push(arrivals: readonly Arrival[]): void;
  /** Resolves when buffer space may have become free, or the source is closed. */
  changed(): Promise<void>;
  /**
   * Withdraw messages that the broker is reclaiming. Buffered messages are removed and never dispatched; messages in
   * flight can still be settled.
   *
   * @returns the messages that were removed
   */
  recall(arrivals: readonly Arrival[]): readonly Arrival[];
  /**
   * Report messages that the broker requeued when their connection closed. They will be redelivered, so settling them
   * has no effect.
   */
  lost(arrivals: readonly Arrival[]): void;
  /** Report messages that the broker deleted before they were read. */
  expired?(loss: ExpiredMessages): void;
  /** Report a successful fetch. A probe must not be reported, because it does not prove that reading is allowed. */
  worked(): void;
  /**
   * Report a connection failure, a rejection by the broker or a local problem such as a missing package. It is logged
   * once, and the driver keeps retrying.
   */
  failed(error: unknown): void;
  /**
   * A separate health reporter for one of several independent fetch loops, so that a success in one loop does not clear
   * another's error.
   */
  apart(): Pick<Inflow, "worked" | "failed">;
}

/** Messages that a broker deleted before they were read. */
export interface ExpiredMessages {
  readonly messages: number;
  /** Their position, for the log, such as `partition 0, offsets 10 to 509`. */
  readonly where: string;
  /** Set if every reader of the input finds this loss, so that their counts must not be added. */
  readonly isFoundByAll?: boolean;
  /** Set if the broker cannot tell how many messages were lost, if any. `messages` is then 0. */
  readonly isPossible?: boolean;
}

/** One message received from a broker. */
export interface Arrival {
  readonly body: Uint8Array;
  readonly headers: Readonly<Record<string, string>>;
  /**
   * The raw headers and properties that `headers` cannot represent. Called only for a message that is not an acceptable
   * CloudEvent.
   */
  readonly details?: () => Pick<RawMessage, "rawHeaders" | "properties">;
  /** Number of earlier deliveries; undefined if the broker does not count them. */
  readonly redeliveries: number | undefined;
  readonly channel?: DeliveryChannel;
  /** Remove the message permanently. */
  ack(): Promise<void>;
  /**
   * Schedule a redelivery.
   *
   * @returns `kept` if the message stays in the local buffer, with the broker's new redelivery count if available;
   *   `returned` if the broker will redeliver it
   */
  requeue(delayMs: number): Promise<Requeued>;
  /**
   * Return the message to the broker for immediate delivery to another consumer. If it was never dispatched, the
   * delivery is not counted, where the broker allows that.
   */
  release(wasDispatched: boolean): Promise<void>;
}

export type Requeued =
  | { readonly kind: "kept"; readonly redeliveries?: number }
  | { readonly kind: "returned" };

/**
 * Whether reading has passed a marked end. It is called repeatedly, until it passes or throws.
 *
 * @param notePosition - to be called for each part that has not passed, with a value that changes only as it comes closer
 */
export type EndCheck = (notePosition?: (position: number | string) => void) => Promise<boolean>;

/** A topic being consumed. */
export interface BrokerSource {
  /**
   * The lease duration: the broker redelivers a message to other consumers unless its lease is renewed within this
   * time. Undefined if the broker has no leases.
   */
  readonly leaseMs: number | undefined;
  /** Whether a released message counts as a failed delivery, for which the broker may dead-letter it. */
  readonly isReleaseFailure?: boolean;
  /** Renew the leases of these messages. Absent if the broker has no leases. */
  renew?(arrivals: readonly Arrival[]): Promise<void>;
  /**
   * Resolves once the fetch in flight, if any, has pushed its messages or failed. Required for a source that has leases
   * and can hold several messages of one subject, so that those messages keep their order when they are released.
   */
  fetched?(): Promise<void>;
  /** Whether the broker has assigned the whole topic to other consumers, so that this one cannot tell if reading works. */
  isStandby?(): boolean;
  /** Restore the bindings that the broker deletes without notice. A running intake calls it at each inspection. */
  rebind?(): Promise<void>;
  /** Remove a binding key that the input no longer lists. */
  unbind?(key: string): Promise<void>;
  /** The topic's backlog for this source's group, in messages. */
  depth?(): Promise<number>;
  /**
   * Note the topic's current end. Its check passes once the group has acknowledged every earlier message, or, if the broker
   * cannot report that, once it has delivered them. It also passes while newer ones keep arriving. If absent, `isEmpty` is asked.
   */
  markEnd?(): Promise<EndCheck>;
  /** Whether the broker currently has no more messages to deliver. */
  isEmpty(): Promise<boolean>;
  /** Stop fetching. Messages already received can still be settled. */
  pause(): Promise<void>;
  /** Release all resources. Unsettled messages are redelivered. */
  close(): Promise<void>;
}

/**
 * How a driver reaches existing addresses. `input` and `output` do not connect, and throw `InvalidConfigError` for an
 * address that has none of the broker's forms.
 */
export interface ExistingDriver {
  input(
    address: BrokerAddress,
    group: string,
    use?: InputUse,
  ): Omit<BrokerInput, "subscribe"> & {
    /** @param startGroup - must succeed before a stream is read, because reading creates a missing group at the oldest message */
    open(inflow: Inflow, startGroup?: () => Promise<void>): BrokerSource;
  };
  output(address: BrokerAddress): Endpoint & { publish(message: AddressedMessage): Promise<void> };
  /**
   * The existing addresses that a user who names this topic may have meant. Absent if the broker uses topic names
   * unchanged.
   */
  namesakes?(topic: string): readonly BrokerAddress[] | Promise<readonly BrokerAddress[]>;
}

/** A message for an existing address. */
export interface AddressedMessage extends PublishOptions {
  readonly id: string;
  readonly type: string;
  readonly subject: string;
  readonly body: Uint8Array;
  readonly contentType: string | undefined;
  readonly headers: Readonly<Record<string, string>>;
}
